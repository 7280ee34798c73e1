/**
 * The model checker's invariants for the safety properties of Figure 3.
 *
 * The safety properties range over the whole execution, so nodes record history for them: the terms a server
 * led (on disk), the entries it applied since starting (in memory), and the entry that produced each reply
 * (on clients). Entries applied before a crash and never reported to a client are not checked.
 */

import type { Invariant } from '#/engine/contracts/module';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import type { ClientState } from './client';
import { getLog } from './cluster-state';
import { getEntryId } from './commit';
import { getLeaderships } from './disk';
import type { ServerState } from './state';
import type { LogEntry, RaftDisk } from './types';

function hasOneLeaderPerTerm(view: View): boolean {
  const leaderByTerm = new Map<number, string>();
  for (const node of getRoleNodes(view, 'server')) {
    const state = getNodeState<ServerState>(node);
    const terms = getLeaderships(getNodeDisk<RaftDisk>(node)).map(({ term }) => term);
    if (state?.role === 'leader') terms.push(state.currentTerm);
    for (const term of terms) {
      const leader = leaderByTerm.get(term) ?? node.id;
      if (leader !== node.id) return false;
      leaderByTerm.set(term, leader);
    }
  }
  return true;
}

/** Returns an index at which two logs violate Log Matching, or 0 if there is none. */
function findLogMatchingViolation(a: readonly LogEntry[], b: readonly LogEntry[]): number {
  const first = Math.max(a[0]?.index ?? 1, b[0]?.index ?? 1);
  const last = Math.min(a.at(-1)?.index ?? 0, b.at(-1)?.index ?? 0);
  let hasMatched = false;
  for (let index = last; index >= first; index--) {
    const [entryA, entryB] = [a[index - (a[0] as LogEntry).index], b[index - (b[0] as LogEntry).index]];
    if (entryA === undefined || entryB === undefined) return index;
    const isSameTerm = entryA.term === entryB.term;
    if (isSameTerm && getEntryId(entryA) !== getEntryId(entryB)) return index;
    if (hasMatched && !isSameTerm) return index;
    hasMatched ||= isSameTerm;
  }
  return 0;
}

function doLogsMatch(view: View): boolean {
  const logs = getRoleNodes(view, 'server').map(getLog);
  return logs.every((log, i) =>
    logs.every((other, k) => k <= i || findLogMatchingViolation(log, other) === 0),
  );
}

/** An entry known to have been committed in term `inTerm` or earlier. */
interface CommittedEntry {
  readonly index: number;
  /** As returned by `getEntryId`. */
  readonly entryId: string;
  readonly inTerm: number;
}

function getCommittedEntries(view: View): readonly CommittedEntry[] {
  const entries: CommittedEntry[] = [];
  for (const node of getRoleNodes(view, 'server')) {
    const state = getNodeState<ServerState>(node);
    state?.applied.forEach(([entryId, inTerm], i) => {
      entries.push({ index: state.appliedFrom + i, entryId, inTerm });
    });
  }
  for (const node of getRoleNodes(view, 'client')) {
    for (const [index, term, call, inTerm] of getNodeState<ClientState>(node)?.receipts ?? []) {
      entries.push({ index, entryId: `${term} ${call}`, inTerm });
    }
  }
  return entries;
}

const parseTerm = (entryId: string): number => Number(entryId.slice(0, entryId.indexOf(' ')));

function areLeadersComplete(view: View): boolean {
  const committed = getCommittedEntries(view);
  return getRoleNodes(view, 'server').every((node) =>
    getLeaderships(getNodeDisk<RaftDisk>(node)).every(({ term, base, terms }) =>
      committed.every(
        ({ index, entryId, inTerm }) =>
          inTerm >= term || index <= base || terms[index - base - 1] === parseTerm(entryId),
      ),
    ),
  );
}

function doAppliedEntriesAgree(view: View): boolean {
  const idByIndex = new Map<number, string>();
  for (const { index, entryId } of getCommittedEntries(view)) {
    if ((idByIndex.get(index) ?? entryId) !== entryId) return false;
    idByIndex.set(index, entryId);
  }
  return true;
}

export const invariants: Readonly<Record<string, Invariant>> = {
  'no term is recorded by two leaders': {
    description: 'At most one leader is elected in a given term.',
    property: 'election safety',
    holds: hasOneLeaderPerTerm,
  },
  'stored logs match': {
    description:
      'If two logs contain an entry with the same index and term, then the logs are identical in all entries up through that index.',
    property: 'log matching',
    holds: doLogsMatch,
  },
  'recorded leaders had every applied entry': {
    description:
      'If a log entry is committed in a given term, then that entry is present in the logs of the leaders of all higher-numbered terms.',
    property: 'leader completeness',
    holds: areLeadersComplete,
  },
  'applied entries agree': {
    description: 'No two servers apply different entries at the same index.',
    property: 'state-machine safety',
    holds: doAppliedEntriesAgree,
  },
};
