import { defineSandbox, keyMoment, not, now, run, say, second, used } from '#/course/author';
import {
  areDifferent,
  endsWith,
  hasTags,
  isBack,
  isLost,
  kimAdds,
  kimGetsHam,
  kimProtests,
  lostOutcomes,
  oldCheeseArrives,
  samAdds,
  tombstoneArrives,
  warnsSam,
} from './conditions';
import { editsInTurn, phones } from './scenario';
import timeline from './timeline';

const usesOrSet = now.params({ merge: 'observed-remove set' });
const keepsEdits = endsWith('ham', 'tea');
const hasNoConflict = [keepsEdits, warnsSam, run.inOrder(kimGetsHam, kimAdds)];

export default defineSandbox({
  replays: 'undo-the-deletion',
  attack: ['drop list 1 kim>sam'],
  rules: 'Try to bring the cheese back now.',
  healthy: 'Both lists end with ham and tea, and with a tombstone for the cheese.',
  scenario: phones,
  variant: { knobs: { offline: 0, sam: 1.4, merge: 'observed-remove set' }, workload: editsInTurn },
  slider: 'latency',
  faultDurationUs: 3 * second,
  canResizeFaults: true,
  timeline,
  switches: [
    {
      id: 'or-set',
      label: 'OR-set',
      off: { knobs: { merge: 'last writer wins' } },
      attack: ['off or-set', 'drop list 1 kim>sam'],
    },
    {
      id: 'tombstones',
      label: 'Keep tombstones',
      off: { params: { keepsTombstones: false } },
      attack: ['off tombstones', 'delay kim sam 2000ms'],
    },
  ],
  outcomes: [
    ...lostOutcomes,
    { when: [isBack], text: 'The cheese came back', status: 'violated', reaction: kimProtests },
    { when: [areDifferent], text: 'The lists still differ', status: 'uncovered' },
    { when: [not(keepsEdits)], text: 'Not every edit was made', status: 'uncovered' },
    { when: hasNoConflict, text: 'The lists had no conflict', status: 'untested' },
    {
      when: [run.has({ type: 'dropped', kind: 'list' })],
      text: 'All edits kept, but late',
      status: 'degraded',
    },
    { when: [keepsEdits], text: 'Every edit is kept', status: 'ok' },
  ],
  reasons: [
    {
      ...say('Kim’s list was the later one, so it replaced Sam’s. It had no ham.', isLost('ham')),
      keyMoment: keyMoment(
        { after: kimAdds },
        'Kim makes the last change, to a list that has no ham.',
        run.has(samAdds),
        run.has(kimGetsHam, 0),
      ),
    },
    {
      ...say('Sam’s list was the later one, so it replaced Kim’s. It had no tea.', isLost('tea')),
      keyMoment: keyMoment(
        { before: kimGetsHam },
        'Sam’s later list is arriving, and it has never had the tea.',
        hasTags('kim', 'tea kim1'),
      ),
    },
    {
      ...say(
        'An old list reached Kim’s phone after it had erased the tombstone, so the cheese looked new.',
        isBack,
        usesOrSet,
      ),
      keyMoment: keyMoment(
        { before: { type: 'persisted', node: 'kim', contains: ['cheese 0', 'ham sam1', 'tea kim1'] } },
        'Kim’s tombstone is gone, and an old list with cheese is arriving.',
        now.node('kim', { durable: { list: { removed: [] } } }),
      ),
    },
    {
      ...say('Sam’s list was the later one, so it replaced Kim’s. It still had the cheese.', isBack),
      keyMoment: oldCheeseArrives,
    },
    say(
      'No edit is lost, but one hasn’t reached the other phone. No merge rule can help until the phones sync again.',
      areDifferent,
    ),
    say(
      'A phone was down, so its owner couldn’t edit. No saved edit is lost, and the fixes protect only those.',
      not(keepsEdits),
    ),
    say(
      'Each edit reached the other phone before the next was made. Try stopping Kim’s deletion.',
      ...hasNoConflict,
    ),
    say('Kim added tea before the ham reached her, and the merge kept both additions.', warnsSam),
    ...[
      say(
        'Kim’s tombstone removed Sam’s old cheese. By luck, no old list brought it back once the tombstone was erased.',
        used('off tombstones'),
      ),
      say(
        'Sam added ham to a list that still had the cheese. But Kim’s tombstone names that cheese, and removed it.',
        usesOrSet,
      ),
    ].map((reason) => ({ ...reason, keyMoment: tombstoneArrives })),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Bring the cheese back, although the phones use an OR-set.',
      when: [isBack, usesOrSet],
      hint: 'Let them erase tombstones. Then add a long delay that ends, so that newer lists overtake the old ones.',
      solution: ['off tombstones', 'delay kim sam 2000ms'],
    },
  ],
});
