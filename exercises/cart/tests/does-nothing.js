// expect: addition and no removal
const init = () => ({});
function add() {}
function remove() {}
function merge() {}
const items = () => [];
