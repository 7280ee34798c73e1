/** What is chosen, as nobody in the system can see it: proposals that a majority of the acceptors has accepted. */

import type { View } from '#/sim';
import { acceptedBy, type Proposal } from './acceptor';

/** In the order of their numbers. */
export function chosenIn({ nodes }: View): readonly Proposal[] {
  const acceptors = nodes.filter(({ role }) => role === 'acceptor');
  const count = new Map<number, Proposal & { by: number }>();
  for (const { durable } of acceptors)
    for (const { n, value } of acceptedBy(durable))
      count.set(n, { n, value, by: (count.get(n)?.by ?? 0) + 1 });
  return [...count.values()].filter(({ by }) => by * 2 > acceptors.length).sort((a, b) => a.n - b.n);
}

/** The first proposal that was chosen, and the first with another value, if there is one. */
export function partedIn(view: View): readonly [Proposal | undefined, Proposal | undefined] {
  const [first, ...later] = chosenIn(view);
  return [first, later.find(({ value }) => value !== first?.value)];
}
