import "../counter.js";

counterExercise([{ name: "Many requests" }]);
