// A counter that hands out numbers. Its timer does nothing, so that runs have routine steps.
function counterExercise(tests) {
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
      Idle: { shape: "person", init: () => ({}), onMessage() {} },
      counter: {
        init: () => ({ disk: { issued: [] } }),
        onStart: (state, out) => out.setTimer("idle", 5),
        onTimer() {},
        onMessage(state, from, message, out) {
          const number = solution.count(state, out);
          state.disk.issued.push(number);
          out.record({ number });
          out.send(from, { number });
        },
        show: (state) => ({ last: state.last ?? state.disk.last ?? 0, sizes: { issued: state.disk.issued.length, limit: 99 } }),
        entries: (state) => state.disk.issued.map((number) => ({ text: `#${number}`, color: number, isSolid: true })),
      },
    },
    run: [
      ["Ann", "count"],
      ["Ann", "count"],
    ],
    schedules: 30,
    safety: {
      "Numbers are unique"({ history, cite }) {
        const [first, second] = history.filter(({ number }) => number === history.at(-1).number);
        if (second) return `the counter ${cite(first, `issued ${first.number}`)} and ${cite(second, "issued it again")}`;
      },
    },
    tests,
  });
}
