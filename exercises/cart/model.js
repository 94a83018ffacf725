const DEVICES = ["phone", "laptop", "tablet"];
// Longer than a message takes, so that only faults make edits concurrent.
const TURN_MS = 40;

function refresh(state) {
  const items = solution.items(state.cart);
  if (!Array.isArray(items)) throw new TypeError("items must return an array");
  state.shows = [...items].sort();
}

// `seen` lists the edits that have reached a device. The properties use it; the reader's code never sees it.
const device = (shape) => ({
  shape,
  requests: ["add milk", "remove milk", "add eggs"],
  init: () => ({ shows: [], cart: solution.init(), queued: [], seen: [] }),
  show: ({ shows, cart }) => (Array.isArray(cart) ? { shows, cart } : { shows, ...cart }),
  showMessage: ({ type, shows }) => ({ type, shows }),
  onStart: (state, out) => out.setTimer("turn", TURN_MS * (DEVICES.indexOf(out.self) + 1)),
  onRequest: (state, { name, number }) => state.queued.push([name, number]),
  onTimer(state, name, out) {
    for (const [edit, id] of state.queued.splice(0)) {
      const [action, item] = edit.split(" ");
      if (action === "remove" && !state.shows.includes(item)) continue;
      out.log(edit);
      solution[action](state.cart, item, out.self);
      out.record({ id, action, item, device: out.self, seen: state.seen });
      state.seen = [...state.seen, id].sort();
      refresh(state);
    }
    const { shows, cart, seen } = state;
    const next = DEVICES[(DEVICES.indexOf(out.self) + 1) % DEVICES.length];
    if (seen.length > 0) out.send(next, { type: "cart", shows, cart, seen });
    out.setTimer(name, TURN_MS * DEVICES.length);
  },
  onMessage(state, from, { cart, seen }) {
    solution.merge(state.cart, cart);
    state.seen = [...new Set([...state.seen, ...seen])].sort();
    refresh(state);
  },
});

// The edits that a device has seen: its removals, and the additions that none of those removals had seen.
function editsAt({ seen }, history) {
  const edits = history.filter(({ id }) => seen.includes(id));
  const removals = edits.filter(({ action }) => action === "remove");
  const isRemoved = ({ id, item }) => removals.some((removal) => removal.item === item && removal.seen.includes(id));
  return { removals, additions: edits.filter((edit) => edit.action === "add" && !isRemoved(edit)) };
}

exercise({
  requires: ["init", "add", "remove", "merge", "items"],
  nodes: { phone: device("phone"), laptop: device("laptop"), tablet: device("phone") },
  run: [
    ["phone", "add milk"],
    ["laptop", "add eggs"],
    ["tablet", "remove milk"],
    ["phone", "add milk"],
  ],
  faults: { loss: true, duplication: true, delay: true, partition: true },
  maxRequests: 7,
  duration: 500,
  settle: 300,
  safety: {
    "Removed items stay removed"({ nodes, history }) {
      for (const name of DEVICES) {
        const { additions, removals } = editsAt(nodes[name], history);
        const extra = nodes[name].shows.find((shown) => !additions.some(({ item }) => item === shown));
        if (extra === undefined) continue;
        const removal = removals.findLast(({ item }) => item === extra);
        if (!removal) return `the ${name} shows ${JSON.stringify(extra)}, an item that was never added`;
        return `the ${name} shows ${extra} after the ${removal.device} removed it, although every addition that it knows of has been canceled`;
      }
    },
    "Replicas converge"({ nodes }) {
      for (const a of DEVICES) {
        const { seen, shows } = nodes[a];
        const b = DEVICES.find((b) => `${nodes[b].seen}` === `${seen}` && `${nodes[b].shows}` !== `${shows}`);
        if (b) return `the ${a} and the ${b} have received the same edits, but show [${shows.join(", ")}] and [${nodes[b].shows.join(", ")}]`;
      }
    },
    "No addition is lost"({ nodes, history }) {
      for (const name of DEVICES) {
        const { additions, removals } = editsAt(nodes[name], history);
        const lost = additions.find(({ item }) => !nodes[name].shows.includes(item));
        if (!lost) continue;
        const removal = removals.findLast(({ item }) => item === lost.item);
        const lacks = `the ${name} shows no ${lost.item}`;
        if (!removal) return `${lacks}, although it has seen the ${lost.device}’s addition and no removal`;
        if (lost.seen.includes(removal.id)) return `${lacks}, although the ${lost.device} added it again after the removal`;
        return `${lacks}, because the ${removal.device}’s removal also canceled an addition on the ${lost.device} that it had not seen`;
      }
    },
    "Each item is listed once"({ nodes }) {
      for (const name of DEVICES) {
        const repeated = nodes[name].shows.find((item, index, items) => items.indexOf(item) < index);
        if (repeated) return `the ${name} lists ${repeated} twice`;
      }
    },
  },
});
