/** What the puzzles and their timelines share. */

import { anyOf, disturbed, keyMoment, ms, not, now, run } from '#/course/author';

/** Enough for a takeover with a vote, or for an old leader to step down. */
export const SETTLE_US = 2500 * ms;

export const GUESTS = [
  { name: 'Nora', node: 'nora', home: 'A', other: 'Bob' },
  { name: 'Bob', node: 'bob', home: 'B', other: 'Nora' },
];

export const isBookedTwice = run.counts('bookings', 2);
export const isUnbooked = run.counts('bookings', 0);
export const noraWins = run.endsWith('nora-books', 'ok');
export const bobWins = run.endsWith('bob-books', 'ok');

/** A crash has interrupted the guest's request, or kept the guest from making it. */
export const missesAnswerInCrash = (node: string) => [
  run.has({ type: 'crashed', node }),
  anyOf(run.has({ type: 'completed', node, observation: 'crash' }), not(run.has({ type: 'invoked', node }))),
];

/** The guest's request or its answer was lost or delayed on the guest's own link. */
export const isLinkDisturbed = (node: string) =>
  anyOf(disturbed({ kind: 'book', from: node }), disturbed({ kind: 'answer', to: node }));

export const takeoverOf = (node: string) =>
  ({ type: 'persisted', node, key: 'leads', contains: true }) as const;
export const stepDownOf = (node: string) => ({ ...takeoverOf(node), contains: false }) as const;

export const copyReaches = (to: string, from: string, name: string) =>
  ({ type: 'delivered', kind: 'store', from, to, contains: name }) as const;
/** The server's copy was still free, so only a takeover can have kept it from storing A's booking. */
export const ignoresNora = (node: string) => [
  run.has(copyReaches(node, 'A', 'Nora')),
  not(run.inOrder({ type: 'persisted', node, key: 'table' }, copyReaches(node, 'A', 'Nora'))),
  run.has({ type: 'sent', kind: 'stored', from: node, contains: 'Nora' }, 0),
];

export const bothGuestsWin = {
  when: [noraWins, bobWins],
  text: 'Both get the table',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'It’s mine!' },
} as const;

export const leads = (node: string) => now.node(node, { state: { role: 'leader' } });

export const saysYesAgain = keyMoment(
  { after: { type: 'sent', kind: 'answer', contains: true, nth: 2 } },
  'A second leader says yes, without asking another server.',
  isBookedTwice,
  now.params({ writeQuorum: 1 }),
);
export const lacksSecondCopy = (name: string, home: string) =>
  keyMoment(
    { after: { type: 'sent', kind: 'store', from: home, contains: name } },
    `Server ${home} acts as leader, but can’t say yes to ${name} on its own.`,
    leads(home),
  );
