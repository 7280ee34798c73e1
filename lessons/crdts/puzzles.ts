import { definePuzzles, goal, invoke, run, say } from '#/course/author';
import scenario, { observedRemove } from './scenario';

export default definePuzzles({
  kind: 'break',
  id: 'cheese-returns',
  title: 'Make deleted cheese return to Kim',
  rules:
    'Kim’s and Sam’s phones exchange a shopping list after each change. Deleting leaves a <Term>tombstone</Term>, which blocks old copies. The bug: a phone forgets tombstones once it hears that the other is up to date. Bring deleted cheese back. You make the changes, and deliver the messages.',
  concept: 'Dropping a tombstone too early',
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
  goals: [
    goal(
      'The cheese is back on Kim’s list',
      'The cheese didn’t come back',
      run.violates('nothing deleted comes back'),
    ),
  ],
  outcomes: [
    {
      when: [run.violates('nothing deleted comes back')],
      decidedBy: [{ type: 'delivered', to: 'kim' }],
      text: 'An old list brought deleted cheese back',
      status: 'violated',
      reaction: { person: 'Kim', mood: 'annoyed', says: 'My phone forgot that I deleted it!' },
    },
    {
      when: [run.has({ type: 'completed', node: 'kim' })],
      text: 'Kim deleted the cheese, and it stayed gone',
      status: 'ok',
      reaction: { person: 'Kim', mood: 'pleased', says: 'No old list fooled my phone.' },
    },
  ],
  explanations: [
    say(
      'Both phones knew of the deletion, but an older list was still on its way. Without her tombstone, Kim’s phone took the cheese as new. A later list from Sam could repair that. Keep a tombstone for as long as an older message can arrive.',
    ),
  ],
  deadEnds: [
    say(
      'Sam’s list came too early. It must reach Kim after her phone has forgotten the tombstone.',
      run.has({ type: 'delivered', kind: 'list', to: 'kim' }),
    ),
    say('The cheese is gone from both phones, and no message carries an old copy of it.'),
  ],
  fix: { variant: { params: { keepsTombstones: true } } },
});
