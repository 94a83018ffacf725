exercise({
  requires: ["count"],
  nodes: {
    Ann: {
      shape: "person",
      requests: ["count"],
      init: () => ({ numbers: [] }),
      onRequest: (state, request, out) => out.send("counter", { type: "count" }),
      onMessage: (state, from, message) => state.numbers.push(message.number),
    },
    counter: {
      shape: "store",
      init: () => ({ disk: {} }),
      onMessage: (state, from, message, out) => out.send(from, { number: solution.count(state, out) }),
      onTimer: solution.onTimer,
    },
  },
  run: [
    ["Ann", "count"],
    ["Ann", "count"],
  ],
  faults: { crash: ["counter"], pause: ["counter"] },
  schedules: 60,
  safety: {
    "Numbers are unique"({ nodes: { Ann } }) {
      if (new Set(Ann.numbers).size < Ann.numbers.length) return `Ann has ${Ann.numbers.join(" and ")}`;
    },
  },
});
