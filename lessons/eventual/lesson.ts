import {
  answer,
  ask,
  candidate,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** Both lists converge, but the cheese is lost. */
export const story = defineStory(variants.offline, [
  step('Kim adds cheese', { type: 'completed', op: 'kim-adds' }, { afterUs: 170 * ms }).caption(
    'Kim’s phone is offline, but it saves her cheese. It will send its list every second until the list gets through.',
  ),
  step('Sam adds ham', { type: 'completed', op: 'sam-adds' }, { afterUs: 150 * ms }).caption(
    'Sam adds ham to a list that has no cheese. Now the two lists differ.',
  ),
  step(
    'Kim comes back',
    { type: 'command', verb: 'heal' },
    { afterUs: 630 * ms, asks: 'What will the lists say?' },
  ).caption('Kim is online again, and the phones swap lists. Each keeps the list that was changed last.'),
  step(
    'The last writer wins',
    { type: 'persisted', node: 'K', nth: 2 },
    { afterUs: 400 * ms, answers: true },
  ).caption('Sam’s list is later, so it replaces Kim’s whole list. The lists agree, and the cheese is gone.'),
]);

export const tasks = [
  {},
  { knobs: { merge: 'last writer wins', offline: [0, 1.5] }, numbers: { lostCount: [0, 0], added: [2, 2] } },
  { knobs: { merge: 'siblings', offline: [2, 8] } },
  { commands: [{ verb: 'cut', nodes: ['K', 'S'] }] },
];

export const claims = [
  claim.always('agrees-in-every-order', 'the lists agree', {
    text: 'If every message arrives, both lists are the same in the end, in whatever order things happen.',
  }),
];

export const prediction = ask.predict('bet', 'Two lists, one winner', variants.offline, {
  question:
    'Kim adds cheese. Later Sam adds ham. Then Kim’s phone is online again. If the lists differ, the phones keep the list that was changed last. What do the lists say in the end?',
  section: 'Last writer wins loses concurrent changes',
  hints: [
    'What is on Sam’s list when he adds the ham?',
    'The phones compare whole lists, not single items.',
    'Sam changed his list last. It says flour and ham.',
  ],
  reason: 'Copies that agree can still have lost something.',
  options: [
    option('all', 'Flour, cheese, ham', [run.hasFacts({ items: ['cheese', 'flour', 'ham'] })])
      .because('The cheese was saved on Kim’s phone. Then Sam’s list replaced her whole list.', 'saved-stays')
      .rightIf('Kim’s phone is offline for only 1 s', variants.brieflyOffline),
    option('apart', 'They differ', run.violates('the lists agree'))
      .because(
        'The lists don’t stay different: the phones send them again until they arrive.',
        'copies-need-repair',
      )
      .rightIf('her phone goes offline again at once, and stays so', variants.staysOffline),
    option('lost', 'Flour, ham', run.hasFacts({ items: ['flour', 'ham'] })).because(
      'Sam’s list is the latest, and there is no cheese on it.',
    ),
  ],
});

export const quiz = [
  ask.diagnose('what-sam-knows', 'What Sam’s list can hide', variants.offline, {
    question: 'You are Sam. You added ham, and your phone showed “flour, ham”. What may have happened?',
    section: '“Eventually” has no deadline',
    hints: [
      'Look only at what Sam sees.',
      'Can he see a change that hasn’t reached his phone?',
      'If Kim’s list had arrived first, the cheese would be on his list too.',
    ],
    reason: 'A copy can’t show what it doesn’t know. It looks complete, even if something is missing.',
    node: 'sam',
    candidates: [
      candidate('alone', 'Kim added nothing.', variants.samOnly).possible('Then your list is complete.'),
      candidate('offline', 'Kim added cheese, and her phone is offline.', variants.offline).possible(
        'Her list hasn’t reached your phone.',
      ),
      candidate(
        'joined',
        'Kim added cheese, and the phones will take the union later.',
        variants.merged,
      ).possible('That happens later. At this moment you see the same.'),
      candidate(
        'online',
        'Kim’s cheese reached your phone before you added ham.',
        variants.onlyJustOffline,
      ).impossible('Then the cheese would have been on your list.', 'shared-now'),
    ],
  }),
  ask.transfer('merge-functions', 'Merge rules that converge', {
    question:
      'Two copies hold different values. Each sends its value to the other, at the same time, and merges once. With which rules are the copies sure to be equal afterwards?',
    exhibit: exhibit.code('merge.ts', [
      '// a: my value, b: the value that arrived',
      'const larger = (a, b) => Math.max(a, b);',
      'const incoming = (a, b) => b;',
      'const union = (a, b) => a.union(b); // sets',
      'const newer = (a, b) =>',
      '  b.time > a.time ? b : a; // whole seconds',
    ]),
    section: 'The replicas agree in the end',
    hints: ['One copy computes `rule(x, y)`, and the other `rule(y, x)`. Can two values have the same time?'],
    reason:
      'A merge rule must give the same result on every copy, in any order. Last writer wins needs a tie-breaker for that.',
    isMultiple: true,
    options: [
      answer('larger', '`larger`').right('Both copies pick the same number, whichever they had before.'),
      answer('incoming', '`incoming`').wrong(
        'With `incoming`, the copies swap their values, and still differ.',
      ),
      answer('union', '`union`').right('Both copies end up with every item of both sets.'),
      answer('newer', '`newer`').wrong(
        'With `newer`, if both values were written in the same second, each copy keeps its own.',
      ),
    ],
  }),
  ask.transfer('profile-sync', 'Two edits to one contact', {
    question:
      'Both clocks are right. The app syncs whole contacts, and the contact that was changed last wins. What do the devices show after the sync?',
    exhibit: exhibit.log('sync.log', [
      '09:00 both    phone=111 city=Rome',
      '09:05 laptop  goes offline',
      '09:10 laptop  sets phone=222',
      '09:20 tablet  sets city=Oslo',
      '09:30 laptop  is online, and syncs',
    ]),
    section: 'Last writer wins loses concurrent changes',
    hints: ['Write down the whole contact on each device at 09:25. Which was changed last?'],
    reason:
      'Last writer wins drops the whole losing version, even if the two edits changed different fields.',
    options: [
      answer('tablet', '`phone=111 city=Oslo`').right(
        'The tablet’s contact is the latest, and still has the old phone number. The laptop’s edit is lost without an error.',
      ),
      answer('fields', '`phone=222 city=Oslo`').wrong(
        'Keeping both edits needs a rule that merges each field separately. This app compares whole contacts.',
      ),
      answer('laptop', '`phone=222 city=Rome`').wrong(
        'The laptop synced last, but the time of the change counts, and the tablet’s is later.',
      ),
      answer('neither', '`phone=111 city=Rome`').wrong(
        'The rule doesn’t reject conflicting edits. It keeps one of the two versions.',
      ),
    ],
  }),
  ask.tune('how-long', 'How long Kim may be offline', variants.offline, {
    question:
      'Sam adds ham at 3 s, and the last writer wins. How long may Kim’s phone be offline, so that nothing gets lost? It must still be offline when she adds the cheese, at 1 s.',
    section: 'Last writer wins loses concurrent changes',
    hints: [
      'Sam must see the cheese before he adds the ham.',
      'After 0.5 s, Kim’s phone goes offline. It sends its list again every second.',
      'If her phone is online again at 1.5 s, the next try at 2 s gets through.',
    ],
    knobs: ['offline'],
    must: {
      'nothing is missing': run.counts('lostCount', 0),
      'Kim’s phone is offline when she adds the cheese': run.inOrder(
        { type: 'completed', op: 'kim-adds' },
        { type: 'command', verb: 'heal' },
      ),
    },
    solution: { offline: 1 },
    nearMisses: [
      tuneNearMiss({ offline: 0 }).because('Nothing is missing, but Kim’s phone is never offline.'),
      tuneNearMiss({ offline: 3 }).because('Sam adds the ham before he sees the cheese.'),
    ],
    reason: 'A change is in danger until every other copy has it.',
  }),
];
