/** Display of Raft servers and messages: node details, log cells and routine messages. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { asMessage } from '#/engine/contracts/selectors';
import type { Description, Json } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { getLiveEntries, getTermAndVote } from './disk';
import type { ServerState } from './state';
import type { RaftDisk, RaftMessages } from './types';

/** Formats a command to fit in a log cell. */
export function formatCommand({ f, value }: { readonly f: string; readonly value: Json }): string {
  if (f === 'write') return formatValue(value);
  if (f === 'cas' && Array.isArray(value))
    return `${formatValue(value[0] ?? null)} to ${formatValue(value[1] ?? null)}`;
  if (f === 'members' && Array.isArray(value)) return value.join(' ');
  return f;
}

function getLeaderFacts(state: ServerState): Description['facts'] {
  if (state.role !== 'leader') return [];
  const peers = Object.keys(state.matchIndex).filter((peer) => state.members.includes(peer));
  const matchIndexes = peers.map((peer) => `${peer} ${state.matchIndex[peer]}`);
  const nextIndexes = peers.map((peer) => `${peer} ${state.nextIndex[peer]}`);
  return [
    { name: 'matchIndex', value: matchIndexes.join(', ') },
    { name: 'nextIndex', value: nextIndexes.join(', ') },
    ...(state.pendingReads.length > 0
      ? [{ name: 'pending reads', value: state.pendingReads.map(({ call }) => call).join(', ') }]
      : []),
  ];
}

function describeLog(
  disk: Partial<RaftDisk>,
  { commitIndex, currentTerm, votedFor }: Pick<ServerState, 'commitIndex' | 'currentTerm' | 'votedFor'>,
): NonNullable<Description['log']> {
  return {
    from: (disk.snapshot?.lastIncludedIndex ?? 0) + 1,
    cells: getLiveEntries(disk).map((entry) => ({
      term: entry.term,
      label: formatCommand(entry),
      committed: entry.index <= commitIndex,
    })),
    metadata: [
      { name: 'term', value: String(currentTerm) },
      { name: 'vote', value: votedFor || 'none' },
    ],
  };
}

export const describeDisk = (disk: Partial<RaftDisk>): Pick<Description, 'log'> => ({
  log: describeLog(disk, { ...getTermAndVote(disk), commitIndex: 0 }),
});

const isCampaigning = ({ role }: ServerState): boolean => role === 'candidate' || role === 'pre-candidate';

export function describe(state: ServerState, durable: Partial<RaftDisk>): Description {
  const snapshot = durable.snapshot;
  const isCandidate = isCampaigning(state);
  return {
    label: `${state.role}, term ${state.currentTerm}`,
    facts: [
      { name: 'role', value: state.role },
      { name: 'currentTerm', value: String(state.currentTerm) },
      { name: 'votedFor', value: state.votedFor || 'nobody' },
      ...(isCandidate
        ? [{ name: 'votes', value: `${state.votes.length} of ${state.members.length}` }]
        : [{ name: 'leader', value: state.leader || 'not known' }]),
      { name: 'commitIndex', value: String(state.commitIndex) },
      { name: 'lastApplied', value: String(state.lastApplied) },
      { name: 'value', value: formatValue(state.machine.value) },
      { name: 'members', value: state.members.join(', ') },
      ...(snapshot ? [{ name: 'snapshot', value: `up to entry ${snapshot.lastIncludedIndex}` }] : []),
      ...getLeaderFacts(state),
    ],
    log: describeLog(durable, state),
  };
}

/**
 * True for empty heartbeats and AppendEntries replies. The timeline collapses periods that contain only such
 * messages.
 */
export const isRoutine: NonNullable<ProtocolModule['isRoutine']> = (message) => {
  const { kind, body } = asMessage<RaftMessages>(message);
  return kind === 'Appended' || (kind === 'AppendEntries' && body.entries.length === 0);
};
