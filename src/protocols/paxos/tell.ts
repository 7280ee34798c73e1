/** What a run has come to: which value is chosen, who has been told, and whether it was ever another one. */

import type { Json } from '#/sim';
import type { Moment, Teller } from '../telling';
import { partedIn } from './chosen';
import type { ProposerState } from './proposer';

/** Who asked, by the value they asked for: it is their name, or what they stand for. */
function callersIn({ operations }: Moment): { readonly wants: string; readonly told: Json | undefined }[] {
  return operations.map(({ outcome, seen, value }) => ({
    wants: String(value),
    told: outcome === 'ok' && seen?.as === 'value' ? seen.value : undefined,
  }));
}

/** How many proposals there have been, as far as running proposers remember. */
const proposalsIn = ({ view }: Moment): number =>
  Math.max(0, ...view.nodes.map(({ state }) => (state as unknown as ProposerState | null)?.n ?? 0));

export const decision: Teller = {
  outcomes: {
    'nothing chosen': { says: 'Nothing is chosen yet.', tone: 'waiting' },
    'going round': { says: '{proposals} proposals, and nothing is chosen.', tone: 'apart' },
    'nobody knows': { says: '“{value}” is chosen. Nobody knows it yet.', tone: 'waiting' },
    'some know': { says: '“{value}” is chosen. Only {informed} knows it.', tone: 'good' },
    'all know': { says: '“{value}” is chosen, and everybody knows it.', tone: 'good' },
    overwritten: { says: '“{value}” was chosen, and then “{later}”.', tone: 'bad' },
    'told differently': { says: '“{value}” was chosen and told, and then “{later}”.', tone: 'bad' },
  },
  read(moment) {
    const [first, other] = partedIn(moment.view);
    const callers = callersIn(moment);
    const informed = callers.filter(({ told }) => told !== undefined);
    const names = (list: typeof callers) => list.map(({ wants }) => wants).join(' and ') || 'nobody';
    const numbers = {
      proposals: proposalsIn(moment),
      value: first?.value ?? 'nothing',
      later: other?.value ?? 'nothing',
      informed: names(informed),
      others: names(callers.filter(({ told }) => told === undefined)),
    };
    const outcome = () => {
      if (!first) return numbers.proposals > callers.length + 2 ? 'going round' : 'nothing chosen';
      if (other)
        return new Set(informed.map(({ told }) => told)).size > 1 ? 'told differently' : 'overwritten';
      if (informed.length === 0) return 'nobody knows';
      return informed.length < callers.length ? 'some know' : 'all know';
    };
    return { outcome: outcome(), numbers };
  },
};
