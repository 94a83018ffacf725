// expect: the phone adds milk, but the phone shows no milk
const init = () => ({});
function add() {}
function remove() {}
function merge() {}
const items = () => [];
