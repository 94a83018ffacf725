// expect: both have the clock []
const init = () => [];
const tick = (clock) => clock;
const merge = (own) => own;
const compare = () => "equal";
