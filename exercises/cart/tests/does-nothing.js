// expect: shows no milk, which violates “No addition is lost”
const init = () => ({});
function add() {}
function remove() {}
function merge() {}
const items = () => [];
