import { answer, ask, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectBothLists = (...items: string[]) => [run.hasFacts({ items })];

export const quiz = [
  ask.predict('add-meets-delete', 'One adds, the other deletes', variants.unseenCheese, {
    replaces: ['cheese-added-again'],
    situation:
      'The phones use an OR-set, and both lists say cheese and ham. Offline, Sam adds cheese once more. Later, still offline, Kim deletes cheese and ham.',
    question: 'What do the lists say after they sync?',
    pauseBefore: { type: 'invoked', node: 'kim' },
    section: 'A deletion needs a record of what it deleted',
    hints: [
      'Which tags does the deleting phone know?',
      'Each addition has a tag of its own, even if the item is already on the list.',
    ],
    reason: 'In an OR-set, a deletion removes only the additions that it has seen. Clocks don’t matter.',
    options: [
      option('nothing', 'Nothing', expectBothLists())
        .because(
          'Kim deletes last, but she can delete only the tags that she has seen. Sam’s new cheese has a new tag.',
        )
        .rightIf('the phones stay online', variants.seenCheese),
      option('cheese', 'Only cheese', expectBothLists('cheese')).because(
        'Kim’s tombstones name the ham and the old cheese. Sam’s new cheese has another tag.',
      ),
      option('both', 'Cheese and ham', expectBothLists('cheese', 'ham'))
        .because('Sam’s list still has the ham, but Kim’s tombstone names its tag, and removes it there too.')
        .rightIf('the phones take the union of the lists', variants.unseenCheeseByUnion),
    ],
    twin: {
      difference: 'both add ham, and Sam deletes everything',
      variant: variants.unseenHam,
      situation:
        'The phones use an OR-set, and both lists say cheese. Offline, Kim adds ham. Later, still offline, Sam adds ham too, and then deletes ham and cheese.',
      question: 'What do the lists say after they sync?',
      options: [
        option('nothing', 'Nothing', expectBothLists()),
        option('cheese', 'Only cheese', expectBothLists('cheese')),
        option('ham', 'Only ham', expectBothLists('ham')),
        option('both', 'Cheese and ham', expectBothLists('cheese', 'ham')),
      ],
      key: 'ham',
      because: 'Sam’s tombstones name the cheese and his own ham. He has never seen the tag of Kim’s ham.',
    },
  }),
  ask.transfer('merge-likes', 'Reviewing a merge function', {
    situation:
      'Two replicas each count likes, and send each other their state again and again. Both start at 10. While they are disconnected, A gets 2 likes and B gets 3.',
    question: 'What happens after they reconnect?',
    exhibit: exhibit.code('likes.ts', [
      'function like(state) {',
      '  return { count: state.count + 1 };',
      '}',
      'function merge(a, b) {',
      '  return { count: Math.max(a.count, b.count) };',
      '}',
    ]),
    section: 'The order of merging doesn’t matter',
    hints: ['What does each replica hold just before the merge?'],
    reason:
      'Converging isn’t the same as keeping every change. To keep all likes, count them per replica, merge each count with `max`, and show the sum.',
    options: [
      answer('thirteen', 'Both show 13.').right(
        'The maximum of 12 and 13 is 13. The replicas agree, but two likes are lost.',
      ),
      answer('fifteen', 'Both show 15.').wrong(
        '15 is the true total. But a single number can’t say which likes the other replica has already counted.',
      ),
      answer('differ', 'They keep different counts.').wrong(
        '`max` gives the same result in any order, so the replicas converge.',
      ),
      answer('grows', 'The count grows with each merge.').wrong(
        'The count would grow with a sum. With `max`, a repeated merge changes nothing.',
      ),
    ],
  }),
  ask.predict('two-tags', 'One item that was added twice', variants.withHamDeletedAt(4000), {
    situation:
      'The phones use an OR-set, and both lists say cheese. Offline, Kim and Sam each add ham. The phones sync, and then Kim deletes ham, once.',
    question: 'What do the lists say in the end?',
    pauseBefore: { type: 'invoked', node: 'kim', nth: 2 },
    section: 'A deletion needs a record of what it deleted',
    hints: ['Which tags for ham does Kim’s phone know when she deletes it?'],
    reason: 'A deletion removes every addition of the item that it has seen, no matter who made it.',
    options: [
      option('cheese', 'Both say only cheese', expectBothLists('cheese')).because(
        'After the sync, Kim’s phone knows both tags of the ham, and her deletion names both.',
      ),
      option('both', 'Both say cheese and ham', expectBothLists('cheese', 'ham'))
        .because(
          'Sam’s ham has its own tag. But Kim’s phone has seen that tag, so her deletion names it too.',
        )
        .rightIf('Kim deletes the ham before the sync', variants.withHamDeletedAt(2000)),
      option('apart', 'Only Sam’s list still has ham', run.hasFacts({ items: null }))
        .because('Kim’s tombstones reach Sam’s phone, and remove both tags there too.')
        .neverRight('Phones that keep syncing an OR-set end with equal lists.'),
    ],
  }),
  ask.possibilities('offline-planner', 'Which rules survive offline edits?', {
    replaces: ['offline-guarantees'],
    question: 'Your team reviews which rules this design can guarantee.',
    exhibit: exhibit.proposal('Proposal: offline event planner', [
      'Each device accepts every valid edit at once, even offline. It checks the edit only against its own copy.',
      'Guests, seat assignments and comments are OR-sets. The devices merge them when they reconnect.',
    ]),
    section: 'Some rules can’t be merged',
    hints: ['For each rule, let two offline devices each make an edit that is valid on its own copy.'],
    reason:
      'A CRDT merges changes without asking first. A limit or a uniqueness rule needs agreement before the change.',
    items: [
      possibility('comments', 'Can it guarantee that two comments written at once both survive?').yes(
        'Each comment is an addition with its own tag, and no tombstone names it.',
      ),
      possibility('converge', 'Can it guarantee that devices with the same edits show the same guests?').yes(
        'That is strong eventual consistency. The order of the edits doesn’t matter.',
      ),
      possibility('seat', 'Can it guarantee at most one guest per seat?').no(
        'Two devices can give the same free seat to different guests. The merge keeps both assignments.',
      ),
    ],
  }),
];
