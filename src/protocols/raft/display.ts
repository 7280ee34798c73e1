/** The cards of a Raft cluster: each server's role, term, log and election timer, and each client's last call. */

import {
  type Card,
  cells,
  type Display,
  type DisplayRun,
  type Field,
  fields,
  meter,
} from '#/engine/contracts/display';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatCount, formatDuration, formatValue } from '#/engine/text';
import { formatCommand } from './describe';
import { getLiveEntries, getTermAndVote, LOG } from './disk';
import { type Commit, findLostWrites, findStaleRead } from './safety';
import type { ServerState } from './state';
import { ELECTION_TIMER } from './term-and-timers';
import type { LogEntry, RaftDisk, RaftMessages } from './types';

function formatVotes(state: ServerState | null, votedFor: string): string {
  if (state?.role === 'candidate' || state?.role === 'pre-candidate')
    return `${state.votes.length} of ${state.members.length} votes`;
  return votedFor ? `voted ${votedFor}` : 'no vote';
}

/** A narrow card has room only for the last part, so a candidate's ends with its votes. */
function formatRole(state: ServerState | null, term: number): string {
  if (state?.role === 'candidate') return `term ${term} · ${formatCount(state.votes.length, 'vote')}`;
  return state ? `${state.role} · term ${term}` : `term ${term}`;
}

/** Returns the status of each entry in a server's log, and of the server itself. */
function getStatuses(node: NodeView, { history, mark }: DisplayRun) {
  const state = getNodeState<ServerState>(node);
  const harmed = history.effects.filter((effect) => effect.node === node.id && mark(effect, false));
  const entries = getLiveEntries(getNodeDisk<RaftDisk>(node)).map(({ index, term }) => {
    const effects = harmed.filter(({ name, value }) => {
      const affected =
        name === LOG
          ? ([value].flat() as LogEntry[])
          : name === 'applied'
            ? [(value as Commit['value']).entry]
            : [];
      return affected.some((entry) => entry.index === index && entry.term === term);
    });
    // The commit index is not on disk, so a crashed server doesn't know it.
    return {
      effects,
      status: mark(
        effects,
        !state ? ('plain' as const) : index <= state.commitIndex ? ('ok' as const) : ('waiting' as const),
      ),
    };
  });
  // Harm that no entry shows: a leadership, a failed election, or an entry that is gone.
  const others = harmed.filter((effect) => !entries.some(({ effects }) => effects.includes(effect)));
  return { entries: entries.map(({ status }) => status), server: mark(others, 'waiting' as const) };
}

function getServerCard(node: NodeView, run: DisplayRun, statuses = getStatuses(node, run)): Card {
  const { now } = run;
  const state = getNodeState<ServerState>(node);
  const disk = getNodeDisk<RaftDisk>(node);
  const { currentTerm, votedFor } = getTermAndVote(disk);
  const timer = node.timers.find(({ name }) => name === ELECTION_TIMER);
  const entries = getLiveEntries(disk).map((entry, i) => ({
    text: formatCommand(entry),
    note: `term ${entry.term}`,
    compactText: entry.f === 'no-op' ? `${entry.term}` : `${entry.term} ${formatCommand(entry)}`,
    status: statuses.entries[i],
  })) satisfies Parameters<typeof cells>[0]['items'];
  const snapshot = disk.snapshot ? [{ text: 'snapshot', compactText: 'snap', status: 'ok' as const }] : [];
  return {
    icon: 'server',
    role: formatRole(state, currentTerm),
    isLeader: state?.role === 'leader',
    width: 176,
    narrowWidth: 122,
    views: [
      cells({ items: [...snapshot, ...entries], minCells: 3, hasNotes: true }),
      meter({
        label: formatVotes(state, votedFor),
        text: timer ? formatDuration(Math.max(0, timer.dueAt - now)) : '',
        hasCompactText: false,
        value: timer ? timer.dueAt - now : 0,
        max: timer ? timer.dueAt - timer.setAt : 1,
        status: statuses.server,
      }),
    ],
  };
}

/** Draws each entry as just its term, so that a long log fits, and names the last write below. */
function getLogCard(node: NodeView, run: DisplayRun): Card {
  const statuses = getStatuses(node, run);
  const card = getServerCard(node, run, statuses);
  const disk = getNodeDisk<RaftDisk>(node);
  const entries = getLiveEntries(disk);
  const items = entries.map(({ term }, i) => ({ text: `${term}`, status: statuses.entries[i] }));
  const snapshot = disk.snapshot ? [{ text: 'snap', status: 'ok' as const }] : [];
  const write = entries.findLast(({ f }) => f === 'write');
  const lastWrite = write ? formatCommand(write) : disk.snapshot ? 'in snapshot' : '–';
  return {
    ...card,
    // Seven servers and two clients only fit with the narrower card.
    width: run.view.nodes.length > 7 ? card.width : 190,
    views: [
      cells({ items: [...snapshot, ...items], minCells: 8 }),
      fields([{ label: 'last write', shortLabel: 'last', value: lastWrite }]),
      ...card.views.slice(1),
    ],
  };
}

function getClientCard(node: NodeView, { history, mark }: DisplayRun): Card {
  const requests = history.requests.filter((candidate) => candidate.node === node.id);
  // A later call must not hide the harm.
  const request = requests.findLast((candidate) => mark(candidate, false)) ?? requests.at(-1);
  const field = ((): Field => {
    if (!request) return { label: 'no call yet', value: '' };
    const { f, value, outcome, observation } = request;
    const operand =
      f === 'read' ? '…' : formatValue(f === 'cas' && Array.isArray(value) ? (value[1] ?? null) : value);
    if (outcome === 'open') return { label: f, value: operand, status: 'waiting' };
    if (outcome === 'failed') return { label: f, value: 'failed', status: 'waiting' };
    if (outcome === 'unknown') return { label: f, value: 'no reply', status: 'waiting' };
    if (observation?.value === false) return { label: f, value: 'refused' };
    if (findLostWrites(history).includes(request))
      return { label: f, shortLabel: '', value: `${operand} lost` };
    if (f === 'read' && findStaleRead(history.requests)?.[0] === request)
      return { label: f, shortLabel: '', value: `stale ${formatValue(observation?.value ?? null)}` };
    return {
      label: f,
      value: f === 'read' ? formatValue(observation?.value ?? null) : operand,
      status: 'ok',
    };
  })();
  return {
    icon: 'user',
    width: 124,
    narrowWidth: 116,
    views: [fields([{ ...field, status: mark(request, field.status) }])],
  };
}

export const clusterDisplay: Display = {
  cards: { server: getServerCard, client: getClientCard },
  formatMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    switch (kind) {
      case 'RequestVote':
        return 'vote?';
      case 'PreVote':
        return 'pre-vote?';
      case 'Vote':
      case 'PreVoted':
        return body.voteGranted ? 'yes' : 'no';
      case 'AppendEntries': {
        const [first, ...rest] = body.entries;
        if (!first) return 'heartbeat';
        return rest.length === 0 && first.f !== 'members'
          ? `append ${formatCommand(first)}`
          : `append ${rest.length + 1} entries`;
      }
      case 'Appended':
        return body.success ? 'stored' : 'rejected';
      case 'InstallSnapshot':
        return 'snapshot';
      case 'Installed':
        return 'installed';
      case 'request':
        return body.f === 'read' || body.f === 'cas'
          ? formatCommand(body)
          : `${body.f} ${formatValue(body.value)}`;
      case 'answer':
        return typeof body.value === 'boolean'
          ? body.value
            ? 'done'
            : 'refused'
          : `value ${formatValue(body.value)}`;
      case 'redirect':
        return body.leader ? `ask ${body.leader}` : 'no leader';
      case 'rejection':
        return 'error';
    }
  },
  isRefusal(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'Vote' || kind === 'PreVoted') return !body.voteGranted;
    return kind === 'Appended' ? !body.success : kind === 'rejection' || kind === 'redirect';
  },
};

/** Words messages for a reader who knows only the election. */
export const electionDisplay: Display = {
  ...clusterDisplay,
  formatMessage(message, context) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'RequestVote') return 'vote for me?';
    if (kind === 'AppendEntries') return 'heartbeat';
    if (kind === 'Appended') return body.success ? 'ok' : `no, term ${body.term}`;
    return clusterDisplay.formatMessage?.(message, context) ?? null;
  },
};

export const logDisplay: Display = {
  ...clusterDisplay,
  cards: { ...clusterDisplay.cards, server: getLogCard },
};
