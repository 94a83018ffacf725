const peer = {
  init: solution.init,
  onStart: solution.onStart,
  onMessage: solution.onMessage,
  onTimer: solution.onTimer,
  requests: ["broadcast"],
  onRequest(state, request, out) {
    out.record(request.number);
    solution.onBroadcast(state, request.number, out);
  },
};

exercise({
  requires: ["init", "onBroadcast", "onMessage"],
  nodes: { S1: peer, S2: peer, S3: peer, S4: peer },
  run: [
    ["S1", "broadcast"],
    ["S4", "broadcast"],
  ],
  faults: { loss: true, duplication: true, delay: true, partition: true },
  maxRequests: 3,
  maxMessages: 600,
  safety: {
    "Each value is learned once"({ nodes }) {
      for (const name in nodes) {
        const { values } = nodes[name];
        if (!Array.isArray(values)) return `${name} has no array state.values`;
        const repeated = values.find((value, index) => values.indexOf(value) < index);
        if (repeated !== undefined) return `${name} has the value ${repeated} twice`;
      }
    },
    "Only broadcast values are learned"({ nodes, history }) {
      for (const name in nodes) {
        const { values } = nodes[name];
        const invented = Array.isArray(values) ? values.find((value) => !history.includes(value)) : undefined;
        if (invented !== undefined) return `${name} has the value ${JSON.stringify(invented)} that nobody broadcast`;
      }
    },
  },
  liveness: {
    "Every value reaches every node"({ nodes, history }) {
      for (const name in nodes) {
        const missing = history.find((value) => !nodes[name].values.includes(value));
        if (missing !== undefined) return `${name} never learns the value ${missing}`;
      }
    },
  },
});
