/** What the puzzles and the timelines ask about a run. */

import { anyOf, keyMoment, not, now, run } from '#/course/author';

export const isSaved = run.endsWith('alice-writes', 'ok');
export const hasPizza = (node: string) => now.stores(node, 'log', 'pizza');
export const leaderLacksPizza = run.violates('leader completeness');
export const hasWon = (node: string) => run.has({ type: 'persisted', node, key: 'leaderships' });
export const losesPizza = [isSaved, run.hasFacts({ missingWrite: 'pizza' })];
export const isSushiSaved = run.endsWith('sushi', 'ok');
export const leads = (node: string) => now.node(node, { state: { role: 'leader' } });
export const storesPizza = (node: string) =>
  ({ type: 'persisted', node, key: 'log', contains: 'pizza' }) as const;
export const hasNewLeader = anyOf(hasWon('S2'), hasWon('S3'));
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });
export const isStale = run.violates('linearizable');
export const seesPizza = run.returns('bob-reads', 'pizza');
export const seesNoOrder = run.returns('bob-reads', 0);
export const isBobAnswered = run.endsWith('bob-reads', 'ok');

export const FOLLOWER_PAIRS = [
  ['S2', 'S3'],
  ['S3', 'S2'],
] as const;
export const voteArrives = (from: string, to: string, isGranted: boolean) =>
  ({ type: 'delivered', kind: 'Vote', from, to, contains: isGranted }) as const;

/** The conditions and the key moment of a vote from a server that has the pizza, for one that never had it. */
export function describeVote(voter: string, candidate: string, isGranted: boolean) {
  const vote = voteArrives(voter, candidate, isGranted);
  const verb = isGranted ? 'but votes for' : 'so it refuses';
  return {
    when: [
      run.has(vote),
      run.inOrder(storesPizza(voter), { ...vote, type: 'sent' }),
      not(run.inOrder(storesPizza(candidate), vote)),
    ],
    keyMoment: keyMoment(
      { before: vote },
      `${voter} has the pizza, ${verb} ${candidate}, which lacks it.`,
      hasPizza(voter),
      not(hasPizza(candidate)),
    ),
  };
}

export const answersFromOldLog = keyMoment(
  { before: { type: 'delivered', kind: 'answer', to: 'bob' } },
  'S1 says “no order”, but a newer leader has saved it.',
  isSaved,
  hasNewLeader,
  run.has({ type: 'sent', kind: 'answer', from: 'S1', to: 'bob' }),
);

export const aliceIsUpset = { person: 'Alice', mood: 'upset' } as const;
export const bobIsMisled = { person: 'Bob', mood: 'annoyed' } as const;
