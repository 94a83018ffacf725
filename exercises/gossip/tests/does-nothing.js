// expect: Even without faults, S1 never learns the value 1
function init() {
  return { values: [] };
}

function onBroadcast() {}

function onMessage() {}
