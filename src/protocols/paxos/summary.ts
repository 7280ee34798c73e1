/** Summarizes which value is chosen, who has learned it, and whether it ever changed. */

import type { Json } from '#/sim';
import { stateOf } from '../selectors';
import type { RunSnapshot, Summarizer } from '../summarizer';
import { findConflict } from './acceptor';
import type { ProposerState } from './proposer';

/** Returns each operation's proposed value, which also names its caller, and its result. */
function getCallers({
  operations,
}: RunSnapshot): { readonly proposed: string; readonly result: Json | undefined }[] {
  return operations.map(({ outcome, seen, value }) => ({
    proposed: String(value),
    result: outcome === 'ok' && seen?.as === 'value' ? seen.value : undefined,
  }));
}

/** Estimates the number of proposals by the highest ballot of a running proposer. */
const countProposals = ({ view }: RunSnapshot): number =>
  Math.max(0, ...view.nodes.map((node) => stateOf<ProposerState>(node)?.ballot ?? 0));

export const decisionSummary: Summarizer = {
  outcomes: {
    'nothing chosen': { text: 'Nothing is chosen yet.', tone: 'waiting' },
    'going round': { text: '{proposals} proposals, and nothing is chosen.', tone: 'apart' },
    'nobody knows': { text: '“{value}” is chosen. Nobody knows it yet.', tone: 'waiting' },
    'some know': { text: '“{value}” is chosen. Only {informed} knows it.', tone: 'good' },
    'all know': { text: '“{value}” is chosen, and everybody knows it.', tone: 'good' },
    overwritten: { text: '“{value}” was chosen, and then “{later}”.', tone: 'bad' },
    'told differently': { text: '“{value}” was chosen and told, and then “{later}”.', tone: 'bad' },
  },
  summarize(snapshot) {
    const [first, other] = findConflict(snapshot.view);
    const callers = getCallers(snapshot);
    const informed = callers.filter(({ result }) => result !== undefined);
    const formatNames = (list: typeof callers) =>
      list.map(({ proposed }) => proposed).join(' and ') || 'nobody';
    const numbers = {
      proposals: countProposals(snapshot),
      value: first?.value ?? 'nothing',
      later: other?.value ?? 'nothing',
      informed: formatNames(informed),
      others: formatNames(callers.filter(({ result }) => result === undefined)),
    };
    const outcome = () => {
      if (!first) return numbers.proposals > callers.length + 2 ? 'going round' : 'nothing chosen';
      if (other)
        return new Set(informed.map(({ result }) => result)).size > 1 ? 'told differently' : 'overwritten';
      if (informed.length === 0) return 'nobody knows';
      return informed.length < callers.length ? 'some know' : 'all know';
    };
    return { outcome: outcome(), numbers };
  },
};
