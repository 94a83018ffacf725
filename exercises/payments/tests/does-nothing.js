// expect: is neither charged nor answered
function init() {
  return {};
}

function onPay() {}
