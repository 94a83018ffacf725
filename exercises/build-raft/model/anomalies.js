// Explains a linearizability violation. It finds a reply that doesn't fit the committed log, and names a cause only with evidence:
// the reply breaks a rule, the cause predicts the wrong value, or a replay without the cause gets the right one.

/** A write that was acknowledged too early breaks the rule of stage 4, whatever else happened. */
function explainEarlyReply(run, reply) {
  const entry = uncommittedEntries(run, reply).findLast(({ command }) => command && commandText(command) === commandText(reply.call));
  if (!entry) return " before any server had committed that command, and without having it in its log";
  return ` before any server had committed that command${entry.overwrite ? `, although its entry ${run.cite(entry.overwrite, "had been overwritten")}` : ""}`;
}

/** The record of the election that a server had won, if it had neither restarted nor seen a higher term before it replied. */
function electionOf(run, { server, at }) {
  const election = run.recordsUpTo(at).findLast((record) => record.type === "elected" && record.server === server);
  const isEnd = ({ node, marks, records }) => node === server && (marks.includes("term") || records.some(({ type }) => type === "start"));
  return election && !run.steps.slice(run.positions.get(election) + 1, at).some(isEnd) ? election : undefined;
}

/** Says why the responses that a server got between the request and its reply can't have confirmed that it leads. */
function missingConfirmation({ steps, nodes }, { server, arrivals: [arrival], at }) {
  if (arrival === undefined) return;
  const heard = steps.slice(arrival, at + 1).filter((step) => step.node === server && step.from && isServer(step.from));
  if (heard.length === 0) return "it heard from no other server between the request and the reply";
  const isStale = ({ sentIn }) => sentIn < arrival || (steps[sentIn].from === server && steps[sentIn].sentIn < arrival);
  const fresh = [...new Set(heard.filter((step) => !isStale(step)).map(({ from }) => from))];
  if (fresh.length === 0) return "it had received no response to any message that it sent after the request arrived";
  const isMinority = 2 * (fresh.length + 1) < Object.keys(nodes).filter(isServer).length;
  if (isMinority) return `no server but ${fresh[0]} had responded to a message that it sent after the request arrived`;
}

/** Quotes the least routine message that a follower got while a read waited, which is usually the leader's answer about that read. */
function unusualMessage(run, { server, arrivals: [arrival = 0], at, began }) {
  const { steps, cite } = run;
  const count = ({ type }) => steps.filter((step) => step.type === type).length;
  const heard = steps.slice(arrival, at + 1).filter(({ node, from }) => node === server && from && isServer(from));
  const [step] = heard.reverse().sort((one, other) => count(one) - count(other));
  if (!step) return "it heard from no other server between the request and the reply";
  const when = `${step.sentIn < began ? "before the read began, " : ""}while its own commitIndex was ${commitIndexAt(run, step.from, step.sentIn)}`;
  return `it had received ${quote(step.message)}, which ${step.from} ${cite(steps[step.sentIn], "sent")} ${when}`;
}

/** Explains a read whose value is right for the entries that its server had committed, which were too few. */
function explainStaleRead(run, reply, commitIndex) {
  const { writer } = applyAll(run.committedBy(reply.began), reply.call);
  const missed = `${writer.record.server} ${run.cite(writer.record, `had committed ${commandText(writer.command)} at index ${writer.index}`)}`;
  const fact = ` while its commitIndex was ${commitIndex}, although ${missed} before the read began`;
  const { from, message } = run.steps[reply.at];
  const trigger = from && isServer(from) ? `it replied on receiving ${quote(message)} from ${from}` : undefined;
  const election = electionOf(run, reply);
  if (!election) return `${fact}. ${reply.server} was not the leader, and ${unusualMessage(run, reply)}`;
  if (writer.record.term < election.term) return `${fact}. ${reply.server} had not yet committed an entry of term ${election.term}, in which it became leader`;
  const detail = missingConfirmation(run, reply) ?? trigger;
  return `${fact}. ${reply.server} had been deposed${detail ? `, and ${detail}` : ""}`;
}

function describeRepeat({ committed }, { command, entry }) {
  if (!entry) return "the repeat of the request after it was committed";
  const first = committed.find((other) => isSameCommand(other.command, command));
  return `the repeat of ${commandText(command)} (the log has it at indexes ${first.index} and ${entry.index})`;
}

/** Names the commands that were repeated, in the order of their first repeats. */
function describeRepeats(run, repeats) {
  const firsts = repeats.filter((event) => event === repeats.find(({ command }) => isSameCommand(command, event.command)));
  if (firsts.length === 1) return describeRepeat(run, firsts[0]);
  return `the repetition of commands (${firsts.map(({ command }) => commandText(command)).join(", then ")})`;
}

function replayedCause(run, reply) {
  const { kinds, events } = findDependencies(run, reply) ?? {};
  if (!kinds) return;
  if (kinds.length === 0) return "The same commands get the same reply when they are replayed one at a time, without faults or retries";
  const last = (key) => events.findLast((event) => event[key] && event[key] === reply.server) ?? events.findLast((event) => event[key]);
  const describe = {
    restart: () => run.cite(last("restarted").record, `the restart of ${last("restarted").restarted}`),
    change: () => `a change of leader, ${run.cite(last("leader").record, `to ${last("leader").leader}`)}`,
    repeat: () => describeRepeats(run, events.filter(({ isRepeat }) => isRepeat)),
  };
  const causes = kinds.map((kind) => describe[kind]()).join(", and on ");
  return `The mistake depends on ${causes}: a replay of the same commands gets the right reply without ${kinds.length > 1 ? "any one of these" : "that"}`;
}

/** Looks for a common mistake that would give exactly the wrong value. `entries` are those that the server had committed. */
function predictedCause(run, reply, entries) {
  const predicts = (others) => applyAll(others, reply.call).results.includes(reply.value);
  const repeat = entries.find((entry) => predicts(entries.map((other) => ({ ...other, isForced: other === entry }))));
  const findStray = (isForced) => uncommittedEntries(run, reply).find((entry) => predicts(entries.toSpliced(entry.index - 1, 0, { ...entry, isForced })));
  const stray = findStray(false);
  const arrival = reply.arrivals.find((position) => predicts(entries.slice(0, commitIndexAt(run, reply.server, position))));

  // If several mistakes predict the value, it is not evidence that an extra entry was applied. The server may instead have
  // used an uncommitted entry without checking its session, or failed to reapply its first entries after a restart.
  const starts = run.recordsUpTo(reply.at).filter(({ type, server }) => type === "start" && server === reply.server);
  const mayHaveLostEntries = starts.length > 1 && entries.some(({ index }) => predicts(entries.slice(index)));
  const mistakes = [repeat, findStray(true), arrival !== undefined, mayHaveLostEntries].filter(Boolean);
  if ((repeat || stray) && mistakes.length > 1) return;

  if (repeat) return `Applying ${describeRepeat(run, { command: repeat.command, entry: repeat })} would give that reply`;
  if (stray) return `Applying ${stray.name} would give that reply, but that entry ${stray.overwrite ? run.cite(stray.overwrite, "had been overwritten") : "was not committed"}`;
  if (arrival === undefined) return;
  const arrived = `${run.cite(run.steps[arrival], "The request arrived")} while its commitIndex was ${commitIndexAt(run, reply.server, arrival)}`;
  return `${arrived}, and the reply reflects nothing that it committed afterward`;
}

/** Returns the end of a sentence that starts with "S1 replied". */
function explainReply(run, reply) {
  const { call, server, at } = reply;
  const own = run.committedBy(at).find(({ command }) => isSameCommand(command, call));
  if (call.op !== "get" && !own) return explainEarlyReply(run, reply);
  const commitIndex = commitIndexAt(run, server, at);
  const entries = run.committed.slice(0, Math.max(commitIndex, own?.index ?? 0));
  const { value, writer } = applyAll(call.op === "get" ? entries : entries.slice(0, own.index - 1), call);
  if (call.op === "get" && value === reply.value && applyAll(run.committedBy(reply.began), call).writer) return explainStaleRead(run, reply, commitIndex);
  const state = writer ? `${call.key} is ${value}, from index ${writer.index}` : `${call.key} is unset`;
  const fact = call.op === "get" ? `by the entries that it had committed, ${state}` : `when the log reaches that command, at index ${own.index}, ${state}`;
  const cause = replayedCause(run, reply) ?? predictedCause(run, reply, entries);
  return `, but ${fact}${cause ? `. ${cause}` : ""}`;
}

function explainAnomaly(world) {
  // Most tests of the store don't check the logs, but no store can be right without them.
  const violation = oneLeaderPerTerm(world) ?? logsMatch(world) ?? commitsAreFinal(world);
  if (violation) return `Earlier, ${violation}`;
  const run = readRun(world);
  const returns = world.history.filter(({ type }) => type === "return");
  const wrong = run && returns.findLast((record) => !fitsLog(run, replyOf(run, record)));
  const lastReply = world.steps[world.steps.at(-1).sentIn];
  if (!wrong) return `${lastReply.node} ${world.cite(lastReply, "replied")}`;
  const reply = replyOf(run, wrong);
  const answer = reply.call.op === "put" ? "acknowledged" : `replied ${JSON.stringify(reply.value)} to`;
  const action = `${reply.server} ${run.cite(run.steps[reply.at], `${answer} ${commandText(reply.call)}`)}`;
  return `${wrong === returns.at(-1) ? "" : "Earlier, "}${action}${explainReply(run, reply)}`;
}
