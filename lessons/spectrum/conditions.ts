/** What the puzzles and the timeline ask about a run. */

import { anyOf, keyMoment, not, run, say } from '#/course/author';

export const FRIENDS = ['Ann', 'Bob', 'Cem'] as const;
type Friend = (typeof FRIENDS)[number];

/** Each friend's read. Ann and Bob have written a suggestion before it. */
export const READS = {
  Ann: { type: 'completed', node: 'Ann', nth: 2 },
  Bob: { type: 'completed', node: 'Bob', nth: 2 },
  Cem: { type: 'completed', node: 'Cem', nth: 1 },
} as const;

export const FOODS = [
  { idea: 'Pizza?', food: 'pizza', tone: 'stored' },
  { idea: 'Sushi?', food: 'sushi', tone: 'plain' },
] as const;

export const chooses = (plans: Record<string, string | null>) => run.hasFacts({ plans });
export const isReplyFirst = run.violates('causal');
export const isSplit = FOODS.map(({ idea }) => anyOf(...FRIENDS.map((name) => chooses({ [name]: idea }))));
export const eatsAlone = (name: Friend) =>
  anyOf(
    chooses({ Ann: 'Sushi?', Bob: 'Sushi?', Cem: 'Sushi?', [name]: 'Pizza?' }),
    chooses({ Ann: 'Pizza?', Bob: 'Pizza?', Cem: 'Pizza?', [name]: 'Sushi?' }),
  );

export const shows = (node: Friend, contains: string) =>
  ({ type: 'persisted', node, key: 'screen', contains }) as const;
export const hasInOrder = (node: Friend, first: string, later: string) =>
  run.inOrder(shows(node, first), shows(node, later));

export const aloneOutcome = (person: Friend) =>
  ({
    when: [eatsAlone(person)],
    text: `${person} eats alone`,
    status: 'violated',
    reaction: { person, mood: 'annoyed' },
  }) as const;
export const splitOutcome = {
  when: isSplit,
  text: 'They go to two restaurants',
  status: 'violated',
} as const;

const annMissesSushi = [run.returns('ann-looks', 'Pizza?'), run.inOrder(shows('Bob', 'Sushi?'), READS.Ann)];
const cemMisreadsReply = [chooses({ Ann: 'Sushi?', Cem: 'Pizza?' }), not(hasInOrder('Cem', 'Sushi?', 'OK.'))];

/** The three anomalies that split the friends. Each is a reason, once it has a text. */
export const staleRead = {
  when: [...isSplit, ...annMissesSushi],
  keyMoment: keyMoment(
    { after: READS.Ann },
    'Bob’s “Sushi?” is saved, but Ann reads a chat without it.',
    ...annMissesSushi,
  ),
};
export const replyFirst = {
  when: cemMisreadsReply,
  keyMoment: keyMoment(
    { after: READS.Cem },
    'Ann’s “OK.” means sushi, but Cem reads it below “Pizza?”',
    ...cemMisreadsReply,
  ),
};
export function differentOrders(name: Friend) {
  const when = [
    chooses({ Ann: 'Sushi?', [name]: 'Pizza?' }),
    hasInOrder('Ann', 'Pizza?', 'Sushi?'),
    hasInOrder(name, 'Sushi?', 'Pizza?'),
  ];
  return {
    when,
    keyMoment: keyMoment(
      { after: READS[name] },
      `Ann has “Pizza?” at the top, but ${name} has “Sushi?” there.`,
      ...when,
    ),
  };
}

export const earlyAnswer = {
  ...say(
    'Bob’s server was down, so it saved “Sushi?” only after Ann had read. Her “OK.” meant pizza.',
    ...isSplit,
    run.inOrder(READS.Ann, shows('Bob', 'Sushi?')),
  ),
  keyMoment: keyMoment(
    { before: READS.Ann },
    'Ann is about to read, and Bob’s “Sushi?” isn’t saved yet.',
    run.has(shows('Bob', 'Sushi?'), 0),
  ),
};
