import { definePuzzles, goal, invoke, keyMoment, ms, now, run, say, sayTiming } from '#/course/author';
import {
  areDifferent,
  endsWith,
  hasTags,
  isBack,
  isLost,
  kimAdds,
  kimDeletes,
  kimProtests,
  lostOutcomes,
  oldCheeseArrives,
  samAdds,
  samSaves,
  tombstoneArrives,
  warnsSam,
} from './conditions';
import scenario, { cheeseAgain, editsInTurn, observedRemove, phones } from './scenario';
import timeline from './timeline';

const hasEverything = endsWith('cheese', 'ham', 'tea');
const samsListArrives = { type: 'delivered', kind: 'list', to: 'kim' } as const;
const unionFails = say(
  'Kim’s list has no cheese and no ham. So both look new to her phone, and it adds both.',
  isBack,
  now.params({ merge: 'grow-only set' }),
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'undo-the-deletion',
    title: 'Bring the deleted cheese back',
    situation:
      'Kim and Sam share a shopping list, and the list that was changed last wins. Kim deletes the cheese, Sam adds ham, and then Kim adds tea.',
    rules: 'Bring the cheese back, and keep the ham and tea.',
    concept: 'A list can’t say “deleted”',
    hints: [
      'Right after Kim’s deletion, where is there still a copy of the cheese?',
      'Kim’s empty list mustn’t reach Sam in time, but his list must reach her. Stop just one message.',
    ],
    scenario: phones,
    variant: { knobs: { offline: 0, sam: 1.4, merge: 'last writer wins' }, workload: editsInTurn },
    healthy: 'On a normal day, both lists end with ham and tea.',
    slider: 'latency',
    faultDurationUs: 3000 * ms,
    canResizeFaults: true,
    timeline,
    goal: [hasEverything],
    solution: ['drop list 1 kim>sam'],
    outcomes: [
      { when: [hasEverything], text: 'The cheese is back', status: 'violated', reaction: kimProtests },
      { when: [endsWith('ham', 'tea')], text: 'The cheese stays deleted', status: 'ok' },
      ...lostOutcomes,
      { when: [areDifferent], text: 'The lists still differ', status: 'degraded' },
      { when: [run.has({ type: 'crashed' })], text: 'Not every edit was made', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Sam added ham to a list that still had the cheese. Kim took that later list, and added tea to it.',
        ),
        keyMoment: oldCheeseArrives,
      },
    ],
    misses: [
      sayTiming(
        'Kim’s phone was down, so she deleted the cheese {gap} after Sam’s edit, and her later list won.',
        isLost('ham'),
        run.inOrder(samAdds, kimDeletes),
      ),
      say(
        'Your fault let Kim’s deletion through, and hit Sam’s ham instead. Kim then added tea, and her list won.',
        isLost('ham'),
        warnsSam,
      ),
      sayTiming(
        'Kim added tea before Sam’s ham reached her, and her list won. His list must get through sooner.',
        isLost('ham'),
      ),
      sayTiming(
        'Sam’s phone was down, so he added ham {gap} after Kim added tea, and his later list won.',
        isLost('tea'),
        run.inOrder(kimAdds, samAdds),
      ),
      sayTiming(
        'The latest list hasn’t got past your fault. Let the phones sync again in the end.',
        areDifferent,
      ),
      sayTiming(
        'A phone was down, so its owner couldn’t edit. You need all three edits.',
        run.has({ type: 'crashed' }),
        run.has({ type: 'invoked' }, { atMost: 2 }),
      ),
      say(
        'Kim’s deletion reached Sam {gap} before he added ham, so his list had no cheese to bring back.',
        warnsSam,
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'keep-every-edit',
    title: 'Keep every edit',
    situation:
      'Kim and Sam share a list that says cheese. Offline, Kim deletes the cheese and Sam adds ham, in either order. In a third test they are online, and Sam adds the deleted cheese again.',
    rules: 'Find a merge rule with which added items stay, and deleted items don’t come back.',
    concept: 'OR-set',
    hints: ['A phone must remember what was deleted. But is next week’s cheese the same as today’s?'],
    // The knob lacks one of the four rules.
    scenario: {
      ...phones,
      knobs: phones.knobs.filter(({ id }) => id !== 'merge'),
      primaryKnobs: ['offline'],
    },
    variant: { knobs: { offline: 0 }, params: { merge: 'last writer wins' } },
    timeline: { ...timeline, untilUs: 3500 * ms },
    choices: [
      {
        label: 'Merge rule',
        options: [
          { id: 'union', label: 'Union of the lists', variant: { params: { merge: 'grow-only set' } } },
          { id: 'names', label: 'Block deleted names', variant: { params: { merge: 'two-phase set' } } },
          { id: 'tags', label: 'Block deleted tags', variant: { params: { merge: 'observed-remove set' } } },
          { id: 'later', label: 'Later list wins', variant: {} },
        ],
      },
    ],
    outcomes: [
      { when: [isBack], text: 'The cheese is back', status: 'violated', reaction: kimProtests },
      {
        when: [run.counts('items lost', 1)],
        text: 'The {missing} is lost',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'upset', says: 'My {missing}!' },
      },
      { when: [run.counts('items lost', 0)], text: 'Edits kept', status: 'ok' },
    ],
    trials: [
      {
        title: 'Kim first',
        variant: { knobs: { offline: 1.5, sam: 1.4 } },
        failures: [unionFails, say('Sam’s list is later, and it still has the cheese.', isBack)],
        success: 'Kim’s phone remembers the deletion, so it rejects the old cheese and takes the ham.',
        keyMoments: [oldCheeseArrives, tombstoneArrives],
      },
      {
        title: 'Sam first',
        variant: { knobs: { offline: 1, sam: 0.6 } },
        failures: [
          unionFails,
          say('Kim’s empty list is later, so it erases ham that she never saw.', endsWith()),
        ],
        success: 'Kim deleted only the cheese, so the ham stays.',
        keyMoments: [
          oldCheeseArrives,
          tombstoneArrives,
          keyMoment(
            { before: { ...samSaves, nth: 2 } },
            'Kim’s later list is arriving, and it has never had the ham.',
            hasTags('kim'),
          ),
        ],
      },
      {
        title: 'Cheese again',
        variant: cheeseAgain,
        failures: [
          say('Even online, a union can’t delete: Sam’s old cheese returned before he added any.', isBack),
          say('The name “cheese” is blocked forever, so nobody can put it on the list again.', endsWith()),
        ],
        success: 'Kim’s deletion applies only to the old cheese, so Sam’s new cheese stays on both lists.',
        keyMoments: [
          keyMoment(
            { before: { type: 'delivered', to: 'kim' } },
            'Sam’s phone has kept the cheese, and sends it back to Kim.',
            hasTags('sam', 'cheese 0'),
          ),
          keyMoment(
            { after: samsListArrives },
            'Kim’s tombstone says only “cheese”, so it blocks the new one.',
            hasTags('kim'),
          ),
          keyMoment(
            { after: samsListArrives },
            'Nothing blocks Sam’s new cheese, so Kim’s phone takes it.',
            hasTags('kim', 'cheese sam1'),
          ),
        ],
      },
    ],
    explanation:
      'A deletion leaves a tombstone, which blocks only the tags that it has seen. The old cheese can’t return, and a new cheese has a new tag.',
  },
  {
    kind: 'break',
    id: 'cheese-returns',
    title: 'Make deleted cheese return to Kim',
    situation:
      'Kim’s and Sam’s phones exchange a list after each change. Deleting leaves a record, which blocks old copies. A phone erases that record once it hears that the other phone is up to date.',
    rules:
      'Let Kim delete the cheese, then bring it back to her list. Her phone erases the <Term>tombstone</Term> when Sam’s reply confirms the deletion.',
    concept: 'Erasing a tombstone too early',
    hints: [
      'When both phones have deleted the cheese, where could a copy of it still be?',
      'Make Sam send a list that still has the cheese. Keep it waiting until Kim’s tombstone is gone.',
    ],
    scenario,
    variant: {
      ...observedRemove,
      workload: [],
      params: { keepsTombstones: false, versions: 'counter', resendUs: 0 },
    },
    network: {
      holds: ['list', 'merged'],
      untilUs: 0,
      actions: [
        { id: 'kim-deletes', label: 'Kim: delete cheese', commands: [invoke('kim', 'remove', 'cheese')] },
        { id: 'sam-adds', label: 'Sam: add ham', commands: [invoke('sam', 'add', 'ham')] },
      ],
    },
    goals: [goal('The cheese is back on Kim’s list', 'The cheese didn’t come back', isBack)],
    outcomes: [
      {
        when: [isBack],
        decidedBy: [{ type: 'delivered', kind: 'merged', to: 'kim' }],
        text: 'An old list brought deleted cheese back',
        status: 'violated',
        reaction: kimProtests,
      },
      {
        when: [run.has({ type: 'completed', node: 'kim' })],
        text: 'Kim deleted the cheese, and it stayed gone',
        status: 'ok',
        reaction: { person: 'Kim', mood: 'pleased', says: 'Still deleted.' },
      },
    ],
    explanations: [
      say(
        'Both phones knew of the deletion, but an older list was still on its way. Without her tombstone, the cheese looked new to Kim’s phone. A later list from Sam could repair that. Keep a tombstone for as long as an older message can arrive.',
      ),
    ],
    deadEnds: [
      say(
        'Sam’s list came too early. It must reach Kim after her phone has erased the tombstone.',
        run.has(samsListArrives),
      ),
      say('The cheese is gone from both phones, and no message carries an old copy of it.'),
    ],
    fix: { variant: { params: { keepsTombstones: true } } },
  },
);
