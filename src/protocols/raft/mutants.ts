/**
 * Deliberately broken variants of Raft. Each states a misconception, the property it violates and the faults
 * that expose it; correct Raft tolerates all of these faults. Search for `hasMutation` to find the
 * implementations.
 */

import type { Mutant } from '#/engine/contracts/module';
import type { RaftContext } from './types';

export const mutants = {
  'forgets-vote': {
    misconception:
      'A server doesn’t need to save its vote, because a restart during an election is unlikely.',
    breaks: 'election safety',
    faults: ['crash', 'restart'],
    setup: { scenario: 'raft-row', bounds: { maxCrashes: 1 } },
  },
  'clears-vote-on-following': {
    misconception:
      'A server that hears from a leader steps down, and to step down is to start over: as a follower that has voted for nobody.',
    breaks: 'election safety',
    faults: ['cut', 'heal', 'delay', 'rule'],
    setup: { scenario: 'raft-row-overwrites', bounds: {} },
  },
  'counts-old-terms': {
    misconception: 'An entry is committed as soon as a majority stores it, whatever term it is of.',
    breaks: 'leader completeness',
    faults: ['crash', 'restart', 'cut', 'heal'],
    params: { maxEntries: 1 },
    setup: { scenario: 'raft-row-overwrites', bounds: {} },
  },
  'votes-for-any-log': {
    misconception: 'One vote a term is enough; what is in the candidate’s log will sort itself out.',
    breaks: 'leader completeness',
    faults: ['cut', 'heal'],
    setup: { scenario: 'raft-row', bounds: {} },
  },
  'counts-reachable': {
    misconception: 'Servers that do not answer do not count: a majority of the rest will do.',
    breaks: 'state-machine safety',
    faults: ['cut', 'heal'],
    setup: { scenario: 'raft-row', bounds: {} },
  },
  'does-not-step-down': {
    misconception: 'A leader that learns of a later term takes note of it and goes on leading.',
    breaks: 'election safety',
    faults: ['cut', 'heal'],
    setup: { scenario: 'raft-row', bounds: {} },
  },
  'accepts-old-leaders': {
    misconception: 'What a leader sends is to be stored; terms only matter when voting.',
    breaks: 'leader completeness',
    faults: ['cut', 'heal', 'delay', 'pause', 'resume'],
    setup: { scenario: 'raft-row', bounds: {} },
  },
  'replies-before-persisting': {
    misconception: 'It is quicker to acknowledge an entry first and to write it to disk right after.',
    breaks: 'leader completeness',
    faults: ['crash', 'restart'],
    setup: { scenario: 'raft-row', bounds: { maxCrashes: 1 } },
  },
  'truncates-on-every-append': {
    misconception:
      'After the previous entry fits, the rest of the log can go: the leader has just sent what follows.',
    breaks: 'leader completeness',
    faults: ['delay', 'duplicate', 'rule'],
    setup: {
      scenario: 'raft-row-copies',
      bounds: { states: 2_000_000, workload: [{ at: 0, node: 'alice', op: { f: 'write', value: 3 } }] },
    },
  },
  'counts-votes-twice': {
    misconception: 'A candidate counts the votes that come in; each server sends only one.',
    breaks: 'election safety',
    faults: ['duplicate', 'rule'],
    setup: { scenario: 'raft-halves', bounds: {} },
  },
  'counts-late-votes': {
    misconception: 'A vote is a vote, also when it arrives after the election it was given in.',
    breaks: 'election safety',
    faults: ['delay', 'rule'],
    setup: { scenario: 'raft-row', bounds: {} },
  },
  'never-clears-vote': {
    misconception: 'Having voted for somebody, a server stays with its vote in later terms.',
    breaks: 'a leader serves',
    faults: ['crash'],
    setup: { scenario: 'raft-three' },
  },
  'commits-unmatched-entries': {
    misconception:
      'The commit index that a heartbeat carries holds for every follower whose log is that long.',
    breaks: 'state-machine safety',
    faults: ['cut', 'heal'],
    setup: { scenario: 'raft-row-logs', bounds: {} },
  },
  'reads-without-quorum': {
    misconception: 'The leader has the latest value, so it can answer reads at once.',
    breaks: 'linearizable',
    faults: ['cut', 'heal'],
    setup: {
      scenario: 'raft-row-calls',
      bounds: {
        workload: [
          { at: 0, node: 'alice', op: { f: 'write', value: 2 } },
          { at: 0, node: 'bob', op: { f: 'read' } },
        ],
      },
    },
  },
  'skips-the-no-op': {
    misconception: 'A new leader knows what is committed: everything up to its commit index.',
    breaks: 'linearizable',
    faults: ['crash'],
    setup: { scenario: 'raft-pair', bounds: {} },
  },
  'reapplies-retries': {
    misconception: 'A request that comes a second time was lost the first time.',
    breaks: 'linearizable',
    faults: ['drop', 'duplicate', 'rule'],
    setup: {
      scenario: 'raft-row-copies',
      bounds: {
        workload: [{ at: 0, node: 'alice', op: { f: 'cas', value: [0, 1] } }],
        params: { maxTerm: 1 },
      },
    },
  },
  'lease-without-margin': {
    misconception: 'All clocks run at the same rate, so a lease may last as long as the others keep still.',
    breaks: 'linearizable',
    faults: ['cut', 'heal', 'clock'],
    params: { reads: 'lease' },
    setup: { scenario: 'raft-row-leases' },
  },
  'lease-starts-at-reply': {
    misconception: 'A lease begins when the answers of a majority have come in.',
    breaks: 'linearizable',
    faults: ['cut', 'heal', 'delay', 'rule'],
    params: { reads: 'lease' },
    setup: { scenario: 'raft-row-leases', params: { driftBoundPercent: 1 } },
  },
  'reconfigures-before-commit': {
    misconception: 'One server at a time is safe, so a new leader may change the members right away.',
    breaks: 'leader completeness',
    faults: ['cut', 'heal'],
    setup: { scenario: 'raft-members', bounds: {} },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

export type MutantName = keyof typeof mutants;

export const hasMutation = (ctx: RaftContext, name: MutantName): boolean => ctx.params.mutant === name;
