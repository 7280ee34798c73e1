import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  possibility,
  run,
  step,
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
  { text: 'Watch the story. What is on the list in the end?' },
  {
    text: 'Shorten **Kim offline** until the cheese survives. What has to happen before Sam adds the ham?',
    answer: 'Kim’s cheese must reach Sam’s phone first, so that his newer list includes it.',
    knobs: { offline: [0, 1.5] },
    numbers: { lostCount: [0, 0], added: [2, 2] },
  },
  {
    text: 'Kim is offline for 4 s again. Set **Merge rule** to *Union*. Is anything missing now?',
    answer: 'No: a union keeps every item of both lists.',
    knobs: { merge: 'siblings' },
  },
  {
    text: 'The rule is *Union*. Draw a line across the link, to cut it until you repair it. Do the lists become equal?',
    answer: 'Not while the link is cut: the lists become equal only if messages get through again.',
    setup: { merge: 'siblings', offline: 0 },
    atUs: 500 * ms,
    drags: 'line',
    commands: [{ verb: 'cut', nodes: ['K', 'S'] }],
  },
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
      .because('The cheese was saved on Kim’s phone. Then Sam’s list replaced her whole list.')
      .rightIf('Kim’s phone is offline for only 1 s', variants.brieflyOffline),
    option('apart', 'They differ', run.violates('the lists agree'))
      .because('The lists don’t stay different: the phones send them again until they arrive.')
      .rightIf('her phone goes offline again at once, and stays so', variants.staysOffline),
    option('lost', 'Flour, ham', run.hasFacts({ items: ['flour', 'ham'] })).because(
      'Sam’s list is the latest, and there is no cheese on it.',
    ),
    option('neither', 'Only flour', run.hasFacts({ items: ['flour'] }))
      .because('A conflict doesn’t cancel both changes. One of the two lists wins.')
      .neverRight('The rule always keeps one of the two changed lists.'),
  ],
});

export const quiz = [
  ask.predict('back-online', 'Back online', variants.backBeforeHam, {
    question:
      'Kim adds cheese at 1 s, offline. She is online at 2.5 s, and the phones first sync at 3.4 s. Sam adds ham at 3 s. The list that was changed last wins. What do both lists say in the end?',
    section: 'Last writer wins loses concurrent changes',
    hints: ['Who makes the last change, and what is on that person’s list at that moment?'],
    reason: 'With last writer wins, a change survives only if the last writer has seen it.',
    pauseBefore: { type: 'command', verb: 'heal' },
    options: [
      option('all', 'Flour, cheese, ham', run.hasFacts({ items: ['cheese', 'flour', 'ham'] }))
        .because(
          'Being online isn’t enough. Sam made the last change before the cheese reached him, and his whole list won.',
        )
        .rightIf('Sam adds ham at 4 s, after the sync', variants.hamAfterSync),
      option('cheese', 'Flour, cheese', run.hasFacts({ items: ['cheese', 'flour'] }))
        .because('What counts is when a list was changed, not when it arrives. Sam changed his list last.')
        .rightIf('Sam adds ham at 0.5 s', variants.hamFirst),
      option('ham', 'Flour, ham', run.hasFacts({ items: ['flour', 'ham'] })).because(
        'Both phones were online, but Sam hadn’t received the cheese yet. His later list replaced Kim’s.',
      ),
    ],
    twin: {
      difference: 'Sam adds ham at 0.5 s',
      variant: variants.hamFirst,
      question:
        'Sam adds ham at 0.5 s, just after Kim goes offline. Kim adds cheese at 1 s, and is online at 2.5 s. The list that was changed last wins. What do both lists say in the end?',
      options: [
        option('all', 'Flour, cheese, ham', run.hasFacts({ items: ['cheese', 'flour', 'ham'] })),
        option('cheese', 'Flour, cheese', run.hasFacts({ items: ['cheese', 'flour'] })),
        option('ham', 'Flour, ham', run.hasFacts({ items: ['flour', 'ham'] })),
      ],
      key: 'cheese',
      because:
        'Kim made the last change, and hadn’t seen the ham. Her whole list won, although she wrote it offline.',
    },
  }),
  ask.possibilities('merge-rules', 'Merge rules that converge', {
    question:
      'Two copies hold different values. Each sends its value to the other, at the same time, and merges once.',
    section: 'The replicas agree in the end',
    hints: ['One copy computes `rule(x, y)`, and the other `rule(y, x)`. Can two values have the same time?'],
    reason:
      'A merge rule must give the same result on every copy, in any order. Last writer wins needs a tie-breaker for that.',
    exhibit: exhibit.code('merge.ts', [
      '// a: my value, b: the value that arrived',
      'const incoming = (a, b) => b;',
      'const larger = (a, b) => Math.max(a, b);',
      '// time is in whole seconds',
      'const newer = (a, b) =>',
      '  b.time > a.time ? b : a;',
    ]),
    items: [
      possibility('incoming', 'With `incoming`, are the copies sure to end up equal?').no(
        'The copies swap their values, and still differ.',
      ),
      possibility('larger', 'With `larger`, are the copies sure to end up equal?').yes(
        'Both copies pick the same number, whichever they had before.',
      ),
      possibility('newer', 'With `newer`, are the copies sure to end up equal?').no(
        'If both values were written in the same second, each copy keeps its own.',
      ),
    ],
  }),
  ask.transfer('sleep-then-read', 'Waiting for the replicas', {
    question:
      'This store is eventually consistent, and any replica may answer a read. Updates usually reach all replicas within 50 ms. There are no other writers. What can line 4 do?',
    section: '“Eventually” has no deadline',
    hints: ['Suppose a replica has been cut off for a minute. What does it know?'],
    reason: 'Eventual consistency sets no deadline, and an old value carries no warning.',
    exhibit: exhibit.code('move.ts', [
      "// every replica has the city 'Rome'",
      "await store.put('city', 'Oslo');",
      'await sleep(5000);',
      "const city = await store.get('city');",
    ]),
    options: [
      answer('fresh', 'Only return Oslo, because 5 s is enough.').wrong(
        '50 ms is the usual delay, not a limit. A link can be down for longer than any sleep.',
      ),
      answer('own', 'Only return Oslo, because `put` succeeded.').wrong(
        'That success says that one replica has the write. The read may go to another replica.',
      ),
      answer('error', 'Return Oslo, or report that it is out of date.').wrong(
        'Nothing tells a replica that it has missed an update.',
      ),
      answer('stale', 'Return Oslo, or return Rome with no warning.').right(
        'A replica that is cut off answers from its old copy, for as long as the outage lasts.',
      ),
    ],
  }),
];

export const reserve = [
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
        'The laptop synced last, but the rule doesn’t look at the time of the sync.',
      ),
      answer('neither', '`phone=111 city=Rome`').wrong(
        'The rule doesn’t reject conflicting edits. It keeps one of the two versions.',
      ),
    ],
  }),
];
