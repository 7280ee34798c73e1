/** The spec of the replicated register: Raft's safety properties, and what each client was told. */

import { getRoleNodes, getRoleStates, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot, type SpecProperty } from '#/engine/contracts/spec';
import { formatShortfall } from '#/engine/results/format-result';
import type { RequestRecord } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { hasServingLeader } from './cluster-state';
import { getEntryId } from './commit';
import { TERM_AND_VOTE } from './disk';
import { explain, explainOverlap } from './explain';
import { describeProgress, formatRequest, quote } from './progress';
import {
  type Commit,
  findConflictingCommits,
  findConflictingLogs,
  findIncompleteLeader,
  findLostWrites,
  findStaleRead,
  findTwoLeaders,
  getCommits,
  getLeaders,
  type Leader,
} from './safety';
import type { ServerState } from './state';
import type { RaftParams } from './types';

const VALID_REFUSALS = [
  'there is no such server',
  'it is a member already',
  'it is no member',
  'it is the only member',
];

const getClientName = ({ getName }: RunSnapshot, { node }: RequestRecord) => capitalize(getName(node));

/** Explains why requests got no answer, if one sentence can. */
function describeUnanswered(run: RunSnapshot): string | null {
  const { requests, counts, shortfall } = run;
  if (counts.unanswered === 0 || counts.failed > 0) return null;
  // Elections go on after the last client has given up, and must not change the result.
  const endUs = Math.max(...requests.map(({ endedAt }) => endedAt ?? Number.POSITIVE_INFINITY));
  if (!getLeaders(run).some(({ at }) => at <= endUs))
    return 'No leader was elected in time to answer a request.';
  const [request, ...others] = shortfall;
  if (!request) return null;
  const isCommitted =
    request.f !== 'read' &&
    getCommits(run).some(({ at, value }) => value.entry.call === request.id && at <= endUs);
  if (others.length > 0)
    return isCommitted
      ? `${formatRequest(request)} was committed, but ${shortfall.length} requests got no answer.`
      : null;

  const client = getClientName(run, request);
  if (request.id === null) return `${client} never sent the ${request.f} request.`;
  if (request.f !== 'read') {
    if (isCommitted) return `${formatRequest(request)} was committed, but ${client} got no answer.`;
    const read = requests.at(-1);
    if (read?.f === 'read' && read.outcome === 'ok' && read.node !== request.node)
      return `${client} got no answer. ${getClientName(run, read)} read ${quote(read.observation?.value)}.`;
  }
  const [first, ...retries] = getEffects<{ call: string; server: string }>(run, 'request sent').filter(
    ({ value }) => value.call === request.id,
  );
  return first && retries.length === 0
    ? `${client} asked only ${run.getName(first.value.server)}, and got no answer.`
    : `${client}’s ${request.f} request got no answer.`;
}

/** Split votes, and faults that have only just ended, explain fewer failed elections in a row than this. */
const MAX_FAILED_ELECTIONS = 3;

/** Finds a cluster that keeps electing without success, although no fault is left. */
function describeFailedElections({ view, hasEnded }: RunSnapshot, leaders: readonly Leader[]): string | null {
  if (!hasEnded || hasServingLeader(view)) return null;
  const hasFault =
    getRoleNodes(view, 'server').some(({ status, slowdown }) => status !== 'running' || slowdown > 1) ||
    view.links.some(({ cut, rules }) => cut || rules.loss > 0 || rules.delayUs > 0);
  const terms = getRoleStates<ServerState>(view, 'server').map(({ currentTerm }) => currentTerm);
  const count = Math.max(0, ...terms) - Math.max(0, ...leaders.map(({ value }) => value.term));
  return !hasFault && count > MAX_FAILED_ELECTIONS
    ? `${count} elections in a row ended without a leader.`
    : null;
}

/** Whether the settings rule out a win: every vote arrives too late, or all servers time out in step. */
function areElectionsHopeless({ view }: RunSnapshot): boolean {
  const { electionMinUs, electionMaxUs } = getRunParams<RaftParams>(view);
  const servers = getRoleNodes(view, 'server');
  const latencies = view.links
    .filter(({ from, to }) => [from, to].every((end) => servers.some(({ id }) => id === end)))
    .map(({ rules }) => rules.latency);
  if (electionMinUs >= electionMaxUs && latencies.every(({ profile }) => profile === 'constant')) return true;
  const minLatencyUs = Math.min(
    ...latencies.map((latency) => {
      if ('us' in latency) return latency.us;
      if ('minUs' in latency) return latency.minUs;
      return 0;
    }),
  );
  return 2 * minLatencyUs >= Math.max(electionMinUs, electionMaxUs);
}

/** The safety properties of Figure 3. */
export const figure3Safety: Readonly<
  Record<string, SpecProperty<{ run: RunSnapshot; leaders: readonly Leader[]; commits: readonly Commit[] }>>
> = {
  'election safety': {
    label: 'each term has at most one leader',
    findViolation({ run: { getName }, leaders }) {
      const [first, second] = findTwoLeaders(leaders) ?? [];
      if (!first || !second) return null;
      const { term } = first.value;
      return {
        text: `Term ${term} had two leaders: ${getName(first.node)} and ${getName(second.node)}.`,
        involved: leaders.filter(({ value }) => value.term === term),
      };
    },
    isExercised: ({ leaders }) => leaders.length > 0,
  },
  'leader completeness': {
    label: 'a new leader has every committed entry',
    findViolation({ run, leaders, commits }) {
      const violation = findIncompleteLeader(leaders, commits);
      if (!violation) return null;
      const { leader, entry } = violation;
      const entryCommits = commits.filter(({ value }) => getEntryId(value.entry) === getEntryId(entry));
      const involved = [leader, ...entryCommits, ...run.requests.filter(({ id }) => id === entry.call)];
      const leaderText = `${capitalize(run.getName(leader.node))} led term ${leader.value.term}`;
      if (!entryCommits.some(({ event }) => event < leader.event))
        return { text: `${leaderText} without entry ${entry.index}, which was committed later.`, involved };
      const name = entry.f === 'write' ? `write of ${quote(entry.value)}` : `entry ${entry.index}`;
      return { text: `${leaderText} without the committed ${name}.`, involved };
    },
    isExercised: ({ commits }) => commits.length > 0,
  },
  'state-machine safety': {
    label: 'servers apply the same entry at each index',
    findViolation({ commits }) {
      const involved = findConflictingCommits(commits);
      const entry = involved[0]?.value.entry;
      return entry ? { text: `Two different entries were applied as entry ${entry.index}.`, involved } : null;
    },
    isExercised: ({ commits }) => commits.length > 0,
  },
  'log matching': {
    label: 'logs that share an entry agree up to it',
    findViolation({ run }) {
      const conflict = findConflictingLogs(run);
      if (!conflict) return null;
      const { index, term } = conflict.entry;
      return {
        text: `Two logs conflicted up to entry ${index}, both in term ${term}.`,
        involved: conflict.writes,
      };
    },
    isExercised: ({ leaders }) => leaders.length > 0,
  },
};

const countLostDisks = ({ outages, view }: RunSnapshot): number =>
  outages.filter(
    ({ node, isDiskLost }) => isDiskLost && getRoleNodes(view, 'server').some(({ id }) => id === node),
  ).length;

export const clusterSpec = defineSpec({
  requests: { noun: ['request', 'requests'], validRefusals: VALID_REFUSALS },
  dependsOnRoutineTimers: (history) =>
    (history.requests.length === 0 && getLeaders(history).length === 0) ||
    // Lost heartbeats can start an election at any time.
    history.faults.some(({ kind, to }) => (kind === 'loss' || kind === 'cut') && to === null),
  measure: (run) => ({
    run,
    leaders: getLeaders(run),
    commits: getCommits(run),
    'server disks lost': countLostDisks(run),
    /** The value of the first committed entry that a later leader lacked. */
    get missingWrite() {
      return findIncompleteLeader(getLeaders(run), getCommits(run))?.entry.value ?? null;
    },
  }),
  safety: {
    'an acknowledged write is kept': {
      findViolation({ run, leaders }) {
        const writes = findLostWrites(run);
        const [write] = writes;
        if (!write) return null;
        const term = findTwoLeaders(leaders)?.[0].value.term;
        const text =
          term === undefined
            ? `${formatRequest(write)} was acknowledged, and is now lost.`
            : `Acknowledged ${formatRequest(write)} is lost. Term ${term} had two leaders.`;
        return { text, involved: writes };
      },
    },
    ...figure3Safety,
    linearizable: {
      label: 'the replicas act like a single copy',
      findViolation({ run }) {
        const operations = run.findInconsistency('linearizable');
        if (!operations) return null;
        const [read, write] = findStaleRead(run.requests) ?? [];
        if (!read || !write)
          return { text: 'The clients got answers that are not linearizable.', involved: operations };
        return {
          text: `${getClientName(run, read)} read ${quote(read.observation?.value)} after the write of ${quote(write.value)} was acknowledged.`,
          involved: [read, write, ...operations],
        };
      },
    },
  },
  liveness: {
    'every request is answered': {
      findViolation({ run }) {
        const text = describeUnanswered(run) ?? formatShortfall(run, ['request', 'requests']);
        return text === null ? null : { text, involved: run.shortfall };
      },
    },
    'a leader is elected': {
      findViolation: ({ run, leaders }) =>
        leaders.length === 0 && run.requests.length === 0
          ? { text: 'No leader was elected.', involved: getEffects(run, TERM_AND_VOTE) }
          : null,
    },
    'a leader serves': {
      label: 'elections don’t keep failing',
      harm: 'stuck',
      findViolation({ run, leaders }, isPermanent) {
        const text = describeFailedElections(run, leaders);
        // With random timeouts that leave time for a vote, some election succeeds in the end.
        if (text === null || (isPermanent && !areElectionsHopeless(run))) return null;
        return {
          text: isPermanent ? 'Every election fails, so no server will lead.' : text,
          involved: getEffects(run, TERM_AND_VOTE).filter(
            ({ event }) => event > (leaders.at(-1)?.event ?? -1),
          ),
        };
      },
      mayRecover: () => false,
    },
  },
  describeProgress: ({ run, leaders, commits }) => describeProgress(run, leaders, commits),
  findCaveat: ({ run }) =>
    run.requests.length > 0 && !hasServingLeader(run.view)
      ? 'But at the end, no leader has a majority.'
      : null,
  explain: ({ run, leaders, commits }, property) =>
    (property === null ? explainOverlap(run, commits) : null) ??
    (run.hasEnded ? explain(run, leaders, commits) : null),
  explainsProgress: true,
  describeSuccess({ run, leaders: [leader] }) {
    const [write, read, ...others] = run.requests;
    if (!write && leader)
      return `The election for term ${leader.value.term} was won by ${run.getName(leader.node)}.`;
    if (write?.f !== 'write' || read?.f !== 'read' || others.length > 0) return null;
    if (run.abandoned.includes(write))
      return `${getClientName(run, write)} crashed while writing ${quote(write.value)}.`;
    if (run.abandoned.includes(read))
      return `${getClientName(run, read)} crashed, but ${getClientName(run, write)}’s ${quote(write.value)} is committed.`;
    const [reader, value] = [getClientName(run, read), quote(read.observation?.value)];
    return value === quote(write.value)
      ? `${getClientName(run, write)}’s ${value} is committed, and ${reader} read it.`
      : `${reader} asked before ${quote(write.value)} was acknowledged, and read ${value}.`;
  },
});
