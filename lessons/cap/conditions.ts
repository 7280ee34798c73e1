/** What the puzzles ask about a run, and the moments that they share. */

import { keyMoment, not, run, say } from '#/course/author';

export const ALICE = { name: 'Alice', node: 'alice', home: 'A' };
export const BOB = { name: 'Bob', node: 'bob', home: 'B' };
export const CUSTOMERS = [ALICE, BOB];
type Customer = typeof ALICE;

export const request = (to: string) => ({ type: 'delivered', kind: 'cas', to }) as const;
export const aliceIsFirst = run.inOrder(request('A'), request('B'));
export const isOverpaid = run.counts('paid', 120);
export const isDebited = (node: string) => run.has({ type: 'persisted', node, contains: 40 });
export const isDeclined = (node: string) => run.returns(`${node}-withdraws`, false);
export const hasEnded = (node: string, observation: 'error' | 'timeout') =>
  run.has({ type: 'completed', node, observation });

export const asksStaleCopy = ({ name, home }: Customer) =>
  keyMoment(
    { before: request(home) },
    `${name} is asking, and ${home}’s copy still says $100.`,
    not(isDebited(home)),
  );

export function getsError({ name, home }: Customer) {
  const error = { type: 'sent', kind: 'rejection', from: home } as const;
  return keyMoment(
    { after: error },
    `Replica ${home} has too few replies, so it sends ${name} an error.`,
    run.has(error),
  );
}

export const declines = keyMoment(
  { after: { type: 'sent', kind: 'answer', contains: false } },
  'The second request finds $40, so the answer is “no”.',
  run.has({ type: 'sent', kind: 'answer', contains: false }),
);

/**
 * Lists the faults that leave a customer without any answer.
 * @param ending Completes each sentence.
 */
export const explainSilence = ({ name, node, home }: Customer, ending: string) => [
  say(
    `Replica ${home} was down when ${name}’s request arrived${ending}`,
    run.has({ type: 'dropped', from: node, reason: 'receiver down' }),
  ),
  say(`${name}’s request was lost on its way to ${home}${ending}`, run.has({ type: 'dropped', from: node })),
  say(`No answer from ${home} reached ${name} in time${ending}`, hasEnded(node, 'timeout')),
  say(
    `${name}’s cash machine was down${ending}`,
    run.has({ type: 'crashed', node }),
    not(run.has({ type: 'completed', node, observation: 'value' })),
    not(hasEnded(node, 'error')),
  ),
];
