/** The properties of the Raft project. Each stage keeps those of the stages before it. */

import {
  type Exercise,
  findFirst,
  type RunEvent,
  type RunFacts,
  type UserCall,
  withEvidence,
} from '../../../model/author';
import { type Applied, type Operands, SERVERS, type Win } from './cluster';

type Safety = Exercise['safety'];
type Liveness = Exercise['liveness'];

/** How long a leader must last. Every run with faults waits for the shorter time, so it sets a test's cost. */
const STABLE_MS = { afterFaults: 500, withoutFaults: 4000 };
/** An earlier write may still reach a disk during a read or two, but not during this many in a row. */
const READS_IN_A_ROW = 4;

const getWins = (run: RunFacts) => run.getOutputs<Win>('leaders');
const getApplied = (run: RunFacts) => run.getOutputs<Applied>('applied');

/** A vote can arrive late, so the last win need not have the highest term. */
const getLatestLeader = (run: RunFacts) =>
  getWins(run)
    .toSorted((a, b) => a.value.term - b.value.term)
    .at(-1);

/** Returns the call that an entry holds. A client numbers its calls from 1. */
const findCall = (run: RunFacts, { client, seq }: Applied) =>
  run.getCalls<Operands>().filter(({ node }) => node === client)[seq - 1];

function formatCall(run: RunFacts, { node, name, value: { key, value } }: UserCall<Operands>): string {
  return `${run.getName(node)}’s ${name}(${value === undefined ? key : `${key}, '${value}'`})`;
}

function formatEntry(run: RunFacts, entry: Applied): string {
  const call = findCall(run, entry);
  return call ? formatCall(run, call) : `seq ${entry.seq} of '${entry.client}'`;
}

const formatNames = (run: RunFacts, ids: readonly string[]) =>
  ids.length === SERVERS.length ? 'All servers' : ids.map(run.getName).join(' and ');

/** Returns the win of the highest term before an event. */
const findLeaderAt = (run: RunFacts, event: RunEvent<unknown>) =>
  getWins(run).reduce<RunEvent<Win> | undefined>(
    (best, win) => (win.order < event.order && win.value.term >= (best?.value.term ?? 0) ? win : best),
    undefined,
  );

/** Who led which term, and what each server applied at each index. */
export const LOG_COMPARISON: NonNullable<Exercise['comparison']> = {
  label: 'Raft',
  compare: (run) => [
    {
      keyLabel: 'Term',
      entries: getWins(run).map((output) => ({
        output,
        key: output.value.term,
        identity: output.node,
        text: 'leader',
        note: `from ${(output.atMs / 1000).toFixed(3)} s`,
      })),
    },
    {
      keyLabel: 'Index',
      entries: getApplied(run).map((output) => {
        const leader = findLeaderAt(run, output);
        return {
          output,
          key: output.value.index,
          identity: `${output.value.seq} ${output.value.client}`,
          text: formatEntry(run, output.value),
          note: leader ? `applied in term ${leader.value.term}` : '',
        };
      }),
    },
  ],
};

// Stage 1

function findRecentElection(run: RunFacts, stableMs: number) {
  const wins = getWins(run);
  const last = wins.at(-1);
  if (!last || run.nowMs - last.atMs >= stableMs) return null;
  const sentence = `No leader lasts, although the network works. ${run.getName(last.node)} won term ${last.value.term}, after ${wins.length - 1} earlier wins.`;
  return withEvidence(wins.length > 1 ? sentence : 'The first leader came too late.', last);
}

export const ELECTION_SAFETY: Safety = {
  'One leader per term': {
    description: 'No two servers win the same term.',
    findViolation(run) {
      const wins = getWins(run);
      return findFirst(wins, (win) => {
        const first = wins.find(({ value }) => value.term === win.value.term) ?? win;
        const sentence = `${run.getName(first.node)} and ${run.getName(win.node)} both won term ${win.value.term}.`;
        return first.node !== win.node && withEvidence(sentence, first, win);
      });
    },
  },
};

export const ELECTION_LIVENESS: Liveness = {
  'A majority elects a leader': {
    harm: 'stuck',
    requiredIn: 'every-run',
    description:
      'If two servers can talk to each other, and the third is down or cut off, one of the two ends up leading the highest term. Without faults, any server may.',
    findViolation(run) {
      const majority = run.findConnectedMajority();
      const leader = getLatestLeader(run);
      if (!majority || (leader && majority.includes(leader.node))) return null;
      if (!leader)
        return `${formatNames(run, majority)} can talk to each other, but no server called leaders.add({ term }).`;
      return withEvidence(
        `${run.getName(leader.node)} won term ${leader.value.term}, but can’t be reached. ${formatNames(run, majority)} didn’t elect a leader for a later term.`,
        leader,
      );
    },
  },
  'Elections end': {
    harm: 'stuck',
    description: 'Once the faults are over, the servers stop electing new leaders.',
    findViolation: (run) => findRecentElection(run, STABLE_MS.afterFaults),
  },
  'The leader stays': {
    harm: 'stuck',
    requiredIn: 'fault-free',
    description: `Without faults, a leader lasts for at least ${STABLE_MS.withoutFaults / 1000} s.`,
    findViolation: (run) => findRecentElection(run, STABLE_MS.withoutFaults),
  },
};

// Stage 2

/** Returns each entry with the one that the same process applied before it. */
function listConsecutiveEntries(run: RunFacts) {
  const previousByNode = new Map<string, RunEvent<Applied>>();
  return getApplied(run).flatMap((entry) => {
    const previous = previousByNode.get(entry.node);
    previousByNode.set(entry.node, entry);
    return previous && !run.hasCrashedBetween(previous, entry) ? [{ previous, entry }] : [];
  });
}

/** Says who led when a server applied an entry. */
function formatRole(run: RunFacts, entry: RunEvent<Applied>): string {
  const leader = findLeaderAt(run, entry);
  if (!leader) return 'before any election';
  const { term } = leader.value;
  if (leader.node !== entry.node) return `while ${run.getName(leader.node)} led term ${term}`;
  return run.hasCrashedBetween(leader, entry)
    ? `after a restart in term ${term}`
    : `as the leader of term ${term}`;
}

function findDisagreement(run: RunFacts) {
  const entries = getApplied(run);
  const firstByIndex = new Map(entries.toReversed().map((entry) => [entry.value.index, entry]));
  const format = ({ node, value }: RunEvent<Applied>) =>
    `${run.getName(node)} applied ${formatEntry(run, value)}`;
  return (
    findFirst(entries, (entry) => {
      const { index, client, seq } = entry.value;
      const first = firstByIndex.get(index) ?? entry;
      return (
        (first.value.client !== client || first.value.seq !== seq) &&
        withEvidence(
          `At index ${index}, ${format(first)} ${formatRole(run, first)}, but ${format(entry)} ${formatRole(run, entry)}.`,
          first,
          entry,
        )
      );
    }) ??
    findFirst(listConsecutiveEntries(run), ({ previous, entry }) => {
      const [from, to] = [previous.value.index, entry.value.index];
      const name = run.getName(entry.node);
      if (to <= from)
        return withEvidence(`${name} applied index ${to} after index ${from}.`, previous, entry);
      const skipped = to > from + 1 && entries.find(({ value }) => from < value.index && value.index < to);
      return (
        skipped &&
        withEvidence(
          `At index ${skipped.value.index}, ${format(skipped)}, but ${name} went from index ${from} to ${to}.`,
          skipped,
          entry,
        )
      );
    })
  );
}

function findUnappliedWrite(run: RunFacts) {
  const entries = getApplied(run);
  const counts = new Map<string, number>();
  return findFirst(run.getCalls<Operands>(), (call) => {
    const { node, name, answer } = call;
    const seq = (counts.get(node) ?? 0) + 1;
    counts.set(node, seq);
    if (name === 'get' || !answer) return null;
    return (
      !entries.some(
        ({ value, order }) => value.client === node && value.seq === seq && order < answer.order,
      ) && `${formatCall(run, call)} got its answer before any server had reported it with applied.add.`
    );
  });
}

function findNonLinearizableRead(run: RunFacts) {
  const formatAnswer = (call: UserCall<Operands>) =>
    `${formatCall(run, call)} returned ${typeof call.answer?.value === 'string' ? `'${call.answer.value}'` : JSON.stringify(call.answer?.value)}`;
  const malformed = run
    .getCalls<Operands>('get')
    .find(({ answer }) => answer && typeof answer.value !== 'string');
  if (malformed)
    return withEvidence(
      `${formatAnswer(malformed)}. Its value must be a string, and '' for a key that was never written.`,
      malformed,
    );

  const calls = run.findNonLinearizableCalls() as readonly UserCall<Operands>[];
  const read = calls.findLast(({ name }) => name === 'get');
  if (!read) return null;
  const missed = run
    .getCalls<Operands>()
    .findLast(
      ({ name, value, answer }) =>
        name !== 'get' && value.key === read.value.key && answer && answer.order < read.order,
    );
  if (missed && !String(read.answer?.value).includes(missed.value.value ?? ''))
    return withEvidence(
      `${formatAnswer(read)}, although ${formatCall(run, missed)} had finished before it began.`,
      missed,
      read,
    );
  const others = calls
    .filter((call) => call !== read)
    .map((call) => (call.name === 'get' ? formatAnswer(call) : `there was ${formatCall(run, call)}`));
  const context = others.length > 0 ? `, and ${others.join(', and ')}` : '';
  return withEvidence(`${formatAnswer(read)}${context}. No order of the calls explains that.`, ...calls);
}

const LOG_SAFETY: Safety = {
  ...ELECTION_SAFETY,
  'Applied entries agree': {
    description: 'All servers apply the same command at the same index, in order, and skip none.',
    findViolation: findDisagreement,
  },
  'Apply, then answer': {
    description: 'A write gets `ok: true` only after a server has applied it.',
    findViolation: findUnappliedWrite,
  },
};

const LINEARIZABLE: Safety = {
  Linearizable: {
    description:
      'Each call seems to take effect at one moment between its start and its end. For example, a `get` sees every write that finished before it began.',
    findViolation: findNonLinearizableRead,
  },
};

export const REPLICATION_SAFETY: Safety = { ...LOG_SAFETY, ...LINEARIZABLE };

export const REPLICATION_LIVENESS: Liveness = {
  ...ELECTION_LIVENESS,
  'A majority is enough': {
    harm: 'stuck',
    requiredIn: 'every-run',
    description: 'Calls return even if one server stays down or cut off.',
    findViolation(run) {
      const majority = run.findConnectedMajority();
      return findFirst(run.waiting, ({ node, running: [call] }) => {
        if (!call || !majority?.every((server) => run.areConnected(node, server))) return null;
        const sentence = `${formatNames(run, majority)} can talk to each other, but ${formatCall(run, call as UserCall<Operands>)} never succeeded.`;
        return withEvidence(sentence, call);
      });
    },
  },
  'Followers catch up': {
    harm: 'stuck',
    description: 'Once the faults are over, every server applies what the leader has applied in its term.',
    findViolation(run) {
      const leader = getLatestLeader(run);
      const entries = getApplied(run);
      // A new leader without a no-op can't commit older entries until a client sends a command.
      const last = entries.findLast(({ node, order }) => node === leader?.node && order > leader.order);
      if (!last) return null;
      return findFirst(
        SERVERS,
        (server) =>
          !entries.some(({ node, value }) => node === server && value.index >= last.value.index) &&
          withEvidence(
            `${run.getName(last.node)} applied index ${last.value.index}, but ${run.getName(server)} never did.`,
            last,
          ),
      );
    },
  },
};

// Stage 4

export const RETRY_SAFETY: Safety = {
  ...LOG_SAFETY,
  'Retries take effect once': {
    description: 'An `append` adds its value once, however often the client sends it.',
    findViolation: (run) =>
      findFirst(run.getCalls<Operands>('get'), (read) => {
        const text = read.answer?.value;
        if (typeof text !== 'string') return null;
        return findFirst(run.getCalls<Operands>('append'), (append) => {
          const { key, value = '' } = append.value;
          if (key !== read.value.key || text.split(value).length <= 2) return null;
          const sentence = `${formatCall(run, append)} took effect more than once: ${formatCall(run, read)} returned '${text}'.`;
          return withEvidence(sentence, append, read);
        });
      }),
  },
  ...LINEARIZABLE,
};

// Stage 5

export const READ_SAFETY: Safety = {
  ...RETRY_SAFETY,
  'Reads add no log entry': {
    description: 'No server applies a `get` from its log.',
    findViolation: (run) =>
      findFirst(
        getApplied(run),
        ({ node, value }) =>
          findCall(run, value)?.name === 'get' &&
          `${formatEntry(run, value)} went through the log: ${run.getName(node)} applied it at index ${value.index}.`,
      ),
  },
};

export const READ_LIVENESS: Liveness = {
  ...REPLICATION_LIVENESS,
  'Reads leave the disks alone': {
    harm: 'stuck',
    requiredIn: 'fault-free',
    description: 'Without faults, a series of reads changes nothing on any disk.',
    findViolation(run) {
      const calls = run.getCalls<Operands>();
      const lastWrite = calls.findLast(({ name }) => name !== 'get');
      const changes = run.getDiskChanges();
      const reads = calls
        .filter(({ node, order }) => node === calls.at(-1)?.node && order > (lastWrite?.answer?.order ?? 0))
        .slice(-READS_IN_A_ROW);
      const changesDisk = ({ name, order, answer }: UserCall<Operands>) =>
        name === 'get' &&
        answer &&
        changes.some((change) => order < change.order && change.order < answer.order);
      return reads.length === READS_IN_A_ROW && reads.every(changesDisk)
        ? withEvidence(
            `A disk changed during each of ${READS_IN_A_ROW} reads in a row, with no write among them.`,
            ...reads,
          )
        : null;
    },
  },
};
