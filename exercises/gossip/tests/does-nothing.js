// expect: Even without faults, S4 broadcasts the value 12, but S1 hasn’t learned it
function init() {
  return { values: [] };
}

function onBroadcast() {}

function onMessage() {}
