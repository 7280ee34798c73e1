/** Summarizes which value is chosen, who has learned it, and whether it ever changed. */

import type { Json } from '#/sim';
import { getNodeState } from '../selectors';
import type { RunSnapshot, Summarizer } from '../summarizer';
import { getFirstAndConflicting } from './properties';
import type { ProposerState } from './proposer';

/** Returns the proposed value and the result of each operation. Each caller proposes their own name. */
function getCallers({
  operations,
}: RunSnapshot): { readonly proposed: string; readonly result: Json | undefined }[] {
  return operations.map(({ outcome, observation, value }) => ({
    proposed: String(value),
    result: outcome === 'ok' && observation?.as === 'value' ? observation.value : undefined,
  }));
}

/** Estimates the number of proposals by the highest ballot of a running proposer. */
const countProposals = ({ view }: RunSnapshot): number =>
  Math.max(0, ...view.nodes.map((node) => getNodeState<ProposerState>(node)?.ballot ?? 0));

export const decisionSummary: Summarizer = {
  outcomes: {
    'nothing chosen': { text: 'Nothing is chosen yet.', tone: 'waiting' },
    livelock: { text: '{proposals} proposals, and nothing is chosen.', tone: 'apart' },
    'learned by none': { text: '“{value}” is chosen. Nobody knows it yet.', tone: 'waiting' },
    'learned by some': { text: '“{value}” is chosen. Only {informed} knows it.', tone: 'good' },
    'learned by all': { text: '“{value}” is chosen, and everybody knows it.', tone: 'good' },
    overwritten: { text: '“{value}” was chosen, and then “{laterValue}”.', tone: 'bad' },
    'conflicting results': { text: '“{value}” was chosen and told, and then “{laterValue}”.', tone: 'bad' },
  },
  summarize(snapshot) {
    const [first, conflicting] = getFirstAndConflicting(snapshot.view);
    const callers = getCallers(snapshot);
    const informed = callers.filter(({ result }) => result !== undefined);
    const formatNames = (group: typeof callers) =>
      group.map(({ proposed }) => proposed).join(' and ') || 'nobody';
    const values = {
      proposals: countProposals(snapshot),
      value: first?.value ?? 'nothing',
      laterValue: conflicting?.value ?? 'nothing',
      informed: formatNames(informed),
      uninformed: formatNames(callers.filter(({ result }) => result === undefined)),
    };
    const getOutcome = () => {
      if (!first) return values.proposals > callers.length + 2 ? 'livelock' : 'nothing chosen';
      if (conflicting)
        return new Set(informed.map(({ result }) => result)).size > 1 ? 'conflicting results' : 'overwritten';
      if (informed.length === 0) return 'learned by none';
      return informed.length < callers.length ? 'learned by some' : 'learned by all';
    };
    return { outcome: getOutcome(), values };
  },
};
