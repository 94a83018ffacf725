// expect: read with token 1, although it has seen no higher token
const init = () => ({});
function allowRead() {}
function allowWrite() {}
