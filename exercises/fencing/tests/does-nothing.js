// expect: reads, even with the newest token
const init = () => ({});
function allowRead() {}
function allowWrite() {}
