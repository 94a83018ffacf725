import "../counter.js";

counterExercise([
  { group: "Stage 1", name: "Many requests" },
  { group: "Stage 1", name: "Lost messages", faults: { loss: true } },
  { name: "Restarts", faults: { crash: ["counter"] } },
  { name: "Pauses", faults: { pause: ["counter"] } },
]);
