const SHAPES = { phone: "phone", laptop: "laptop", tablet: "phone", tv: "laptop", pc: "laptop" };
// Some names are prefixes or suffixes of others.
const FOODS = ["egg", "eggs", "eggplant", "milk", "buttermilk", "butter", "pea", "pear", "apple", "pineapple"];
// Pairs with the same letters, or that differ in one letter at the start, in the middle, or at the end.
const LOOKALIKES = ["lemon", "melon", "ham", "jam", "beef", "beet", "bean", "bran"];
const KINDS = ["", "red", "green", "white", "fresh", "dried", "frozen", "baby", "wild", "sweet", "smoked", "canned"];
const BATCH = 10;

const itemAt = (index) => KINDS[Math.floor(index / BATCH) % KINDS.length] + FOODS[index % BATCH];
const listOf = (items) => (items.length > 3 ? `${items.length} items` : items.map(String).join(", ") || "empty");
const repeated = (edits) => Array(BATCH).fill(edits).flat();

// Returns the edits of a request, each as an action and an item.
function editsOf(name, state) {
  if (name === "sync") return [];
  if (name === "add 10 items") return Array.from({ length: BATCH }, () => ["add", itemAt(state.added++)]);
  if (name === "remove 10 items") return state.shows.slice(0, BATCH).map((item) => ["remove", item]);
  if (name === "add 10 milk") return repeated([["add", "milk"]]);
  if (name === "swap 10 milk") return repeated([["remove", "milk"], ["add", "milk"]]).slice(state.shows.includes("milk") ? 0 : 1);
  const [action, item] = name.split(" ");
  return action === "add" || state.shows.includes(item) ? [[action, item]] : [];
}

function itemsOf(cart) {
  const items = solution.items(JSON.parse(JSON.stringify(cart)));
  if (!Array.isArray(items)) throw new TypeError("items must return an array");
  return [...items].sort();
}

// Makes the edits, and returns what the device shows. It stops at the first wrong result, which the properties then report.
function applyEdits(state, edits, self) {
  let { shows } = state;
  for (const [index, { action, item }] of edits.entries()) {
    const others = shows.filter((other) => other !== item);
    // Between edits, a cart passes through JSON, as it does between steps.
    if (index > 0) state.cart = JSON.parse(JSON.stringify(state.cart));
    solution[action](state.cart, item, self);
    shows = itemsOf(state.cart);
    if (`${shows}` !== `${action === "add" ? [...others, item].sort() : others}`) edits.length = index + 1;
  }
  return shows;
}

// Records what the device shows, if anything has changed.
function refresh(state, shows, seen, details, out) {
  if (JSON.stringify([shows, seen]) === JSON.stringify([state.shows, state.seen])) return;
  Object.assign(state, { shows, seen });
  out.record({ device: out.self, shows, seen, edits: [], ...details });
}

// `seen` counts the edits of each device that have reached this one. The reader's code gets only `cart`.
const device = (shape, requests) => ({
  shape,
  requests,
  init: () => ({ cart: null, shows: [], seen: {}, added: 0 }),
  show: ({ shows, cart }) => ({ shows, cart }),
  inspect: ({ shows, cart }) => ({ shows, cart }),
  showMessage: ({ type, shows }) => ({ type, shows }),
  label: ({ shows }) => listOf(shows),
  onStart(state, out) {
    state.cart = solution.init();
    if (typeof state.cart !== "object" || state.cart === null) throw new TypeError("init must return an object");
    refresh(state, itemsOf(state.cart), {}, {}, out);
  },
  onRequest(state, { name }, out) {
    let number = state.seen[out.self] ?? 0;
    const edits = editsOf(name, state).map(([action, item]) => ({ action, item, number: ++number }));
    if (edits.length === 0 && name !== "sync") return;
    const shows = applyEdits(state, edits, out.self);
    if (edits.length > 0) refresh(state, shows, { ...state.seen, [out.self]: edits.at(-1).number }, { edits }, out);
    for (const peer of out.peers) out.send(peer, { type: "cart", cart: state.cart, shows: state.shows, seen: state.seen });
  },
  onMessage(state, from, message, out) {
    solution.merge(state.cart, message.cart);
    const seen = { ...state.seen };
    for (const name in message.seen) seen[name] = Math.max(seen[name] ?? 0, message.seen[name]);
    refresh(state, itemsOf(state.cart), seen, { from }, out);
  },
});

const devices = (count, requests) =>
  Object.fromEntries(Object.entries(SHAPES).slice(0, count).map(([name, shape]) => [name, device(shape, requests)]));

const hasSeen = (a, b) => (a.record.device === b.record.device ? a.number > b.number : a.record.seen[b.record.device] >= b.number);

// Groups the edits that have reached the device of the latest record by their item, newest first.
function knownEdits(history) {
  const [{ seen }, byItem] = [history.at(-1), new Map()];
  for (const record of history) {
    for (const edit of record.edits) {
      if (!(edit.number <= seen[record.device])) continue;
      if (!byItem.has(edit.item)) byItem.set(edit.item, { add: [], remove: [] });
      byItem.get(edit.item)[edit.action].unshift({ ...edit, record });
    }
  }
  return byItem;
}

const liveAddition = ({ add, remove }) => add.find((addition) => !remove.some((removal) => hasSeen(removal, addition)));
const citeEdit = (cite, { record, action, item }) => `the ${record.device} ${cite(record, `${action}s ${item}`)}`;

// Cites what a device shows, and the merge or the edit of another item that led to it.
function citeResult(cite, record, item, text) {
  const edit = record.edits.at(-1);
  const editing = edit && edit.item !== item ? ` after ${edit.action === "add" ? "adding" : "removing"} ${edit.item}` : "";
  const cause = record.from ? ` after merging the ${record.from}’s cart` : editing;
  return `the ${record.device} ${cite(record, text + cause)}`;
}

const BASIC = ["add milk", "remove milk", "add eggs", "remove eggs", "sync"];
const BULK = [...BASIC, "add 10 items", "remove 10 items", "add 10 milk", "swap 10 milk"];
const FIVE_DEVICES = devices(5, BASIC);
const BULK_DEVICES = devices(3, BULK);
const online = (...requests) => ({ requests });
// The tablet is offline, so the carts that are sent to it wait.
const withoutTablet = (...requests) => ({ requests, groups: [["phone", "laptop"]] });
const onPhone = (count, ...names) => Array(count).fill(names.map((name) => withoutTablet(["phone", name]))).flat();
// The tablet gets the phone's newest cart, and none of those before it.
const tabletCatchesUp = { lose: true, requests: [["phone", "sync"]] };
// The tablet returns with its old cart, and then receives everything that it missed, in any order.
const tabletReturns = [
  { requests: [["tablet", "sync"]], block: [["phone", "tablet"], ["laptop", "tablet"]] },
  { steps: 400 },
  online(["tablet", "sync"], ["laptop", "sync"], ["phone", "sync"]),
];
// The model is evaluated for every call, so long scripts are built only when they are read.
const longAbsence = (name, script) => ({
  name,
  group: "Long runs",
  nodes: BULK_DEVICES,
  get script() {
    return [...script(), ...tabletReturns];
  },
  steps: 0,
  schedules: 2,
});

// Every device edits and hears from all the others twice, except that the phone's carts for the pc wait until the end.
function everyoneSeesTheRemoval() {
  const allButOneLink = (...requests) => ({ requests, block: [["phone", "pc"]], steps: 200 });
  const round = (request) => allButOneLink(...Object.keys(SHAPES).map((name) => [name, request]));
  const edits = [allButOneLink(["phone", "add milk"]), allButOneLink(["laptop", "remove milk"])];
  return [round("add eggs"), ...edits, round("add eggs"), round("sync"), round("sync"), online()];
}

// The phone adds every item, and the laptop removes them one at a time.
const lookalikes = (action, name) => LOOKALIKES.map((item) => online([name, `${action} ${item}`]));

exercise({
  requires: ["init", "add", "remove", "merge", "items"],
  nodes: devices(3, BASIC),
  run: [
    ["phone", "add milk"],
    ["laptop", "add eggs"],
    ["tablet", "remove milk"],
    ["phone", "remove eggs"],
    ["laptop", "add milk"],
  ],
  faults: { loss: true, duplication: true, delay: true, partition: true },
  untimed: true,
  settle: 100,
  maxMessages: 5000,
  maxInFlight: 2000,
  maxStateBytes: 262144,
  // A step changes one device and makes at most one record, so the properties examine only the latest.
  safety: {
    "Each item is listed once"({ history, cite }) {
      const latest = history.at(-1);
      const twice = latest?.shows.find((item, index, items) => item === items[index - 1]);
      if (twice !== undefined) return citeResult(cite, latest, twice, `lists ${twice} twice`);
    },
    "No addition is lost"({ history, cite }) {
      const latest = history.at(-1);
      for (const [item, edits] of latest ? knownEdits(history) : []) {
        const addition = !latest.shows.includes(item) && liveAddition(edits);
        if (!addition) continue;
        const loss = `${citeEdit(cite, addition)}, but ${citeResult(cite, latest, item, `shows no ${item}`)}`;
        const concurrent = edits.remove.find((removal) => !hasSeen(addition, removal));
        if (concurrent) return `${loss}, although ${cite(concurrent.record, `the ${concurrent.record.device}’s removal`)} had not seen that addition`;
        return edits.remove.length > 0 ? `${citeEdit(cite, edits.remove[0])} and then ${loss}` : loss;
      }
    },
    "Removed items stay removed"({ history, cite }) {
      const latest = history.at(-1);
      const byItem = latest && knownEdits(history);
      for (const item of latest?.shows ?? []) {
        const edits = byItem.get(item);
        if (!edits) return `${citeResult(cite, latest, item, `shows ${JSON.stringify(item)}`)}, although it knows of no such addition`;
        if (liveAddition(edits)) continue;
        const shows = citeResult(cite, latest, item, `shows ${item}`);
        return `${citeEdit(cite, edits.remove[0])}, but ${shows}, although every addition that it knows of has been canceled`;
      }
    },
  },
  tests: [
    { name: "Two devices add at the same time", script: [online(["phone", "add milk"], ["laptop", "add eggs"])], steps: 0, schedules: 2 },
    {
      name: "An addition races with a removal",
      script: [online(["phone", "add milk"]), online(["phone", "remove milk"], ["laptop", "add milk"])],
      steps: 0,
      schedules: 2,
    },
    { name: "Random faults with one item", nodes: devices(3, ["add milk", "remove milk"]), minRequests: 4, maxRequests: 12, steps: 45, schedules: 140 },
    { name: "Random faults with two items", minRequests: 6, maxRequests: 16, steps: 60, schedules: 60 },
    {
      name: "Five devices and similar names",
      nodes: devices(5, ["pea", "pear", "chickpea"].flatMap((item) => [`add ${item}`, `remove ${item}`])),
      minRequests: 20,
      maxRequests: 30,
      steps: 130,
      schedules: 16,
    },
    {
      name: "Names differ in one letter or in order",
      get nodes() {
        return devices(2, LOOKALIKES.flatMap((item) => [`add ${item}`, `remove ${item}`]));
      },
      get script() {
        return [...lookalikes("add", "phone"), ...lookalikes("remove", "laptop")];
      },
      steps: 0,
      schedules: 1,
    },
    {
      name: "Five devices add the same item",
      nodes: FIVE_DEVICES,
      script: [online(...Object.keys(SHAPES).map((name) => [name, "add milk"])), online(["tv", "remove milk"])],
      steps: 0,
      schedules: 2,
    },
    { name: "Five devices and one item", nodes: devices(5, ["add milk", "remove milk"]), minRequests: 10, maxRequests: 16, steps: 70, schedules: 24 },
    {
      name: "An old cart arrives after everyone has synced",
      nodes: FIVE_DEVICES,
      get script() {
        return everyoneSeesTheRemoval();
      },
      steps: 0,
      schedules: 4,
    },
    { name: "Counters pass 9", nodes: BULK_DEVICES, minRequests: 8, maxRequests: 12, steps: 45, schedules: 30 },
    longAbsence("An old cart arrives after 120 removals", () => [online(["phone", "add 10 items"]), ...onPhone(11, "remove 10 items", "add 10 items"), ...onPhone(1, "remove 10 items")]),
    longAbsence("An old cart arrives after 120 merges", () => [online(["phone", "add milk"]), ...onPhone(1, "remove milk"), ...Array(120).fill(withoutTablet(["phone", "sync"], ["laptop", "sync"]))]),
    longAbsence("One item is added and removed 120 times", () => [online(["phone", "add milk"]), ...onPhone(12, "swap 10 milk"), ...onPhone(1, "remove milk")]),
    longAbsence("One removal cancels 120 additions", () => [...Array(12).fill(online(["phone", "add 10 milk"])), ...onPhone(1, "remove milk")]),
    longAbsence("A cart holds 120 items", () => [...onPhone(12, "add 10 items"), tabletCatchesUp, ...onPhone(12, "remove 10 items"), tabletCatchesUp]),
  ],
});
