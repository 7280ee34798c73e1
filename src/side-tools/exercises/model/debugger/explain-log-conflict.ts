/**
 * Explains why two Raft servers applied different commands at one index, by following the first entry through
 * the servers' logs. It reads the learner's variables, so it is only advice and never affects a verdict.
 */

import type { RunEvent, RunFacts } from '../exercise';
import type { DebugStep, DebugTrace, LogEntry, ValueText } from './debug-trace';
import { formatKind } from './describe-fault';

type Applied = RunEvent<{ index: number; client: string; seq: number }>;
type Log = readonly (LogEntry | undefined)[];

const INPUT_TYPES: readonly DebugStep['type'][] = ['start', 'call', 'receive', 'timeout'];

/** Returns the keys that lead to a list of entries: none for the value itself, or the name of a field. */
function findLogKeys({ items = [] }: ValueText): string[] | null {
  if (items.some(([, item]) => item.entry?.request)) return [];
  const field = items.find(([, item]) => findLogKeys(item));
  return field ? [field[0]] : null;
}

/** Returns every version of the servers' logs, or null if they can't be found or followed. */
function listLogVersions(steps: readonly DebugStep[]) {
  const [[name, key] = []] = steps.flatMap(({ variables = {} }) =>
    Object.entries(variables).flatMap(([variable, value]) => {
      const keys = value && findLogKeys(value);
      return keys ? [[variable, ...keys]] : [];
    }),
  );
  if (name === undefined) return null;
  const versions: { node: string | null; step: number; log: Log }[] = [];
  for (const [step, { type, node, variables }] of steps.entries()) {
    const value = variables?.[name];
    // What a crash has erased shows when the server has read its disk again.
    if (value === undefined || type === 'crash') continue;
    if (value === null) return null;
    const { items = [] } = (key === undefined ? value : value.items?.find(([k]) => k === key)?.[1]) ?? {};
    if (items.some(([position], i) => position !== String(i))) return null;
    versions.push({ node, step, log: items.map(([, item]) => item.entry) });
  }
  return versions;
}

/**
 * Finds a log if it is a list of `{ term, … }` that holds the clients' requests, in a top-level variable or in a
 * field of one.
 * @param getStep Returns the index of an output's step.
 * @returns What happened and the rule that forbids it. Null if there is no conflict, or the logs don't tell.
 */
export function explainLogConflict(
  run: RunFacts,
  servers: readonly string[],
  { steps, messages, isTruncated }: DebugTrace,
  getStep: (output: RunEvent<unknown>) => number,
): string | null {
  const { getName } = run;
  const applied = run.getOutputs<Applied['value']>('applied');
  const getRequest = ({ value }: Applied) => `${value.client} seq ${value.seq}`;
  const firstByIndex = new Map(applied.toReversed().map((output) => [output.value.index, output]));
  const getFirst = (output: Applied) => firstByIndex.get(output.value.index) ?? output;
  const second = applied.find((output) => getRequest(output) !== getRequest(getFirst(output)));
  if (!second || isTruncated) return null;
  const first = getFirst(second);
  const [firstStep, secondStep, { index }] = [getStep(first), getStep(second), first.value];
  const versions = listLogVersions(steps.slice(0, secondStep + 1));
  if (!versions) return null;

  const getLog = (node: string, step: number): Log =>
    versions.findLast((version) => version.node === node && version.step <= step)?.log ?? [];
  // A log may or may not start with a placeholder.
  const position = [index, index - 1].find(
    (i) =>
      getLog(first.node, firstStep)[i]?.request === getRequest(first) &&
      getLog(second.node, secondStep)[i]?.request === getRequest(second),
  );
  if (position === undefined) return null;
  const entry = getLog(first.node, firstStep)[position] as LogEntry;
  const otherEntry = getLog(second.node, secondStep)[position] as LogEntry;
  const has = (log: Log, { term, request } = entry) =>
    log[position]?.term === term && log[position]?.request === request;

  const wins = run.getOutputs<{ term: number }>('leaders');
  const findLeader = ({ order }: RunEvent<unknown>) =>
    wins.filter((win) => win.order < order).sort((a, b) => b.value.term - a.value.term)[0];
  const [oldLeader, newLeader] = [findLeader(first), findLeader(second)];
  if (!oldLeader || !newLeader) return null;
  const findInput = (node: string | null, step: number) =>
    steps.findLast((other, i) => i <= step && other.node === node && INPUT_TYPES.includes(other.type));
  const findMessage = (node: string | null, step: number) => messages[findInput(node, step)?.message ?? -1];
  /** Returns the last term that a server had won by a step. */
  const findTerm = (node: string, step: number) =>
    wins.findLast((win) => win.node === node && getStep(win) <= step)?.value.term;
  const formatNames = (nodes: readonly string[]) => nodes.map(getName).join(' and ');
  const subject = `the entry of term ${entry.term} at index ${index}`;
  const applier = getName(first.node);

  for (const candidate of [entry, otherEntry]) {
    const author = versions.find(({ log }) => has(log, candidate))?.node;
    const winner = wins.find(({ value }) => value.term === candidate.term)?.node;
    if (author && winner && author !== winner)
      return `${getName(author)} created an entry of term ${candidate.term} at index ${index}, but ${getName(winner)} won that term. A server must stop leading when it sees a higher term.`;
  }

  const holders = servers.filter((node) =>
    versions.some((v) => v.node === node && v.step <= firstStep && has(v.log)),
  );
  if (first.node === oldLeader.node && 2 * holders.length <= servers.length) {
    const fact = `${applier} applied ${subject}, although only ${formatNames(holders)} had it.`;
    const reply = findMessage(first.node, firstStep);
    if (!reply || !servers.includes(reply.from))
      return `${fact} It wasn’t handling a follower’s reply. A leader may commit an entry only once a majority has it.`;
    const source = `It acted on ${formatKind(reply.kind)} from ${getName(reply.from)}`;
    if (reply.sentIn < getStep(oldLeader))
      return `${fact} ${source}, which was sent before ${applier} won term ${oldLeader.value.term}. A leader must ignore replies from an earlier term.`;
    const held = getLog(reply.from, reply.sentIn)[position];
    return held
      ? `${fact} ${source}, which had an entry of term ${held.term} there. A follower may confirm only entries that it has checked against the leader’s log.`
      : `${fact} ${source}, whose log was shorter. A leader may count only what a follower has confirmed in this term.`;
  }

  for (const [output, step, own, leader] of [
    [first, firstStep, entry, oldLeader],
    [second, secondStep, otherEntry, newLeader],
  ] as const) {
    if (own.term >= leader.value.term || has(getLog(leader.node, step), own)) continue;
    const message = findMessage(output.node, step);
    const cause = message ? ` on ${formatKind(message.kind)} from ${getName(message.from)}` : '';
    const fact = `${getName(output.node)} applied its old entry of term ${own.term} at index ${index}${cause}. ${getName(leader.node)}, the leader of term ${leader.value.term}, doesn’t have that entry.`;
    const isLeadersInput =
      first.node === oldLeader.node &&
      output !== first &&
      message?.kind === findMessage(first.node, firstStep)?.kind;
    return isLeadersInput
      ? `${fact} ${getName(output.node)} still acted as a leader. A leader must step down when it sees a higher term, and a follower’s reply may confirm only entries that it has checked.`
      : `${fact} A follower may confirm and commit only entries that are known to match the leader’s. Check the previous entry’s term, the index in the reply, and how far the follower commits.`;
  }

  // Once a leader without the entry is elected, the others are right to delete it.
  const successor = wins.find(
    (win) => win.value.term > oldLeader.value.term && !has(getLog(win.node, getStep(win))),
  );
  const endStep = getStep(successor ?? newLeader);
  const loss = versions.find(
    ({ node, step, log }) =>
      node !== null &&
      !has(log) &&
      has(getLog(node, step - 1)) &&
      (step < endStep || findInput(node, step)?.type === 'start') &&
      // A copy that was replaced before the commit, and that came back, is no loss.
      (step > firstStep || !has(getLog(node, firstStep))),
  );
  if (loss?.node) {
    const name = getName(loss.node);
    const message = findMessage(loss.node, loss.step);
    if (findInput(loss.node, loss.step)?.type === 'start')
      return versions.find(({ log }) => has(log))?.node === loss.node
        ? `${name} created ${subject} as the leader, but restarted without it. A leader must save an entry before it counts its own copy.`
        : `${name} received ${subject}, but restarted without it. A follower must save every change to its log before it confirms the entries.`;
    if (message) {
      const fact = `${name} had ${subject}, but deleted it on ${formatKind(message.kind)} from ${getName(message.from)}.`;
      const term = findTerm(message.from, message.sentIn);
      if (term !== undefined && term < oldLeader.value.term)
        return `${fact} ${getName(message.from)} sent that as the leader of term ${term}. A follower must refuse entries from an earlier term.`;
      if (!loss.log[position])
        return `${fact} Nothing in that message conflicted with it. A late message with fewer entries must not shorten the log.`;
    }
  }

  if (!successor) return null;
  const election = `${getName(successor.node)} won term ${successor.value.term} without`;
  const candidateLog = getLog(successor.node, endStep);
  const getLastTerm = (log: Log) => log.at(-1)?.term ?? 0;
  const voters = servers.filter((node) => node !== successor.node);
  if (!voters.every((node) => has(getLog(node, endStep)))) return null;
  const voterLogs = voters.map((node) => getLog(node, endStep));
  const lastTerm = getLastTerm(candidateLog);
  const voterTerm = Math.min(...voterLogs.map(getLastTerm));
  if (entry.term < oldLeader.value.term && lastTerm > voterTerm)
    return `${applier} committed ${subject} in term ${oldLeader.value.term}. ${election} it, because its log ended in term ${lastTerm}. A leader may count copies only of entries of its own term.`;
  const fact = `${election} ${subject}, although ${formatNames(voters)} had it.`;
  if (lastTerm === voterTerm)
    return `${fact} Its log ended in the same term as a voter’s, but was shorter. With equal last terms, a voter must refuse a shorter log.`;
  if (lastTerm > voterTerm) return null;
  return voterLogs.some((log) => log.length <= candidateLog.length)
    ? `${fact} Its log was long enough, but ended in term ${lastTerm}. A voter must compare the last terms before the lengths.`
    : `${fact} Its log was both older and shorter than theirs. A voter must refuse a candidate whose log is less up to date than its own.`;
}
