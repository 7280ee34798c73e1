/** Summarizes the transaction's outcome, and which resource managers are blocked. */

import type { Summarizer } from '../summarizer';
import { getResourceStates } from './resource-manager';

export const transactionSummary: Summarizer = {
  outcomes: {
    undecided: { text: '{prepared} of {all} are prepared. Nobody has decided.', tone: 'waiting' },
    blocked: { text: '{prepared} prepared, and can’t decide: the manager is down.', tone: 'apart' },
    spreading: { text: 'It is {decision}. {left} of {all} don’t know.', tone: 'waiting' },
    committed: { text: '{all|resource manager|resource managers} committed.', tone: 'good' },
    aborted: { text: '{all|resource manager|resource managers} aborted.', tone: 'plain' },
    split: { text: '{committed} committed and {aborted} aborted.', tone: 'bad' },
  },
  summarize({ view }) {
    const states = getResourceStates(view).filter((state) => state !== 'not taking part');
    const count = (state: string): number => states.filter((each) => each === state).length;
    const [prepared, committed, aborted] = [count('prepared'), count('committed'), count('aborted')];
    const manager = view.nodes.find(({ role }) => role === 'manager');
    const decision = manager?.durable.state;
    const undecided = states.length - committed - aborted;
    const numbers = {
      all: states.length,
      prepared,
      committed,
      aborted,
      left: undecided,
      decision: String(decision),
    };
    if (committed > 0 && aborted > 0) return { outcome: 'split', numbers };
    if (committed === states.length) return { outcome: 'committed', numbers };
    if (aborted === states.length) return { outcome: 'aborted', numbers };
    if (manager?.status === 'crashed' && prepared > 0) return { outcome: 'blocked', numbers };
    return { outcome: decision === undefined ? 'undecided' : 'spreading', numbers };
  },
};
