/** Summarizes the transaction's outcome, and which resource managers are blocked. */

import type { Summarizer } from '../summarizer';
import { getResourceStates } from './resource-manager';

export const transactionSummarizer: Summarizer = {
  outcomes: {
    undecided: { text: '{prepared} of {total} are prepared. Nobody has decided.', tone: 'waiting' },
    blocked: { text: '{prepared} prepared, and can’t decide: the manager is down.', tone: 'apart' },
    propagating: { text: 'It is {decision}. {undecided} of {total} don’t know.', tone: 'waiting' },
    committed: { text: '{total|resource manager|resource managers} committed.', tone: 'good' },
    aborted: { text: '{total|resource manager|resource managers} aborted.', tone: 'plain' },
    split: { text: '{committed} committed and {aborted} aborted.', tone: 'bad' },
  },
  summarize({ view }) {
    const states = getResourceStates(view).filter((state) => state !== 'not taking part');
    const countInState = (state: string): number => states.filter((other) => other === state).length;
    const [prepared, committed, aborted] = [
      countInState('prepared'),
      countInState('committed'),
      countInState('aborted'),
    ];
    const manager = view.nodes.find(({ role }) => role === 'manager');
    const decision = manager?.durable.state;
    const undecided = states.length - committed - aborted;
    const values = {
      total: states.length,
      prepared,
      committed,
      aborted,
      undecided,
      decision: String(decision),
    };
    if (committed > 0 && aborted > 0) return { outcome: 'split', values };
    if (committed === states.length) return { outcome: 'committed', values };
    if (aborted === states.length) return { outcome: 'aborted', values };
    if (manager?.status === 'crashed' && prepared > 0) return { outcome: 'blocked', values };
    return { outcome: decision === undefined ? 'undecided' : 'propagating', values };
  },
};
