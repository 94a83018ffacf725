// expect: tick returns a clock with NaN
const init = () => [];
const tick = (clock, index) => Object.assign(clock, { [index]: clock[index] + 1 });
const merge = (own) => own;
const compare = () => "equal";
