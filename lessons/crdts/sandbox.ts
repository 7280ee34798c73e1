import { defineSandbox, now, run, say, second } from '#/course/author';
import { areDifferent, endsWith, isBack, isLost, kimProtests, lostOutcomes, warnsSam } from './conditions';
import { editsInTurn, phones } from './scenario';
import timeline from './timeline';

const usesOrSet = now.params({ merge: 'observed-remove set' });
const keepsEdits = endsWith('ham', 'tea');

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
    { id: 'or-set', label: 'OR-set', off: { knobs: { merge: 'last writer wins' } } },
    { id: 'tombstones', label: 'Keep tombstones', off: { params: { keepsTombstones: false } } },
  ],
  outcomes: [
    ...lostOutcomes,
    { when: [isBack], text: 'The cheese came back', status: 'violated', reaction: kimProtests },
    { when: [areDifferent], text: 'The lists still differ', status: 'degraded' },
    { when: [keepsEdits], text: 'Every edit is kept', status: 'ok' },
    {
      when: [run.has({ type: 'invoked' }, { atMost: 2 })],
      text: 'Not every edit was made',
      status: 'degraded',
    },
  ],
  reasons: [
    say('Kim’s list was the later one, so it replaced Sam’s. It had no ham.', isLost('ham')),
    say('Sam’s list was the later one, so it replaced Kim’s. It had no tea.', isLost('tea')),
    say(
      'An old list reached Kim’s phone after it had erased the tombstone, so the cheese looked new.',
      isBack,
      usesOrSet,
    ),
    say('Sam’s list was the later one, so it replaced Kim’s. It still had the cheese.', isBack),
    say(
      'A change hasn’t reached the other phone. No merge rule can help until the phones sync again.',
      areDifferent,
    ),
    say(
      'Kim’s deletion reached Sam before he added ham, and no merge removed an addition.',
      keepsEdits,
      warnsSam,
      usesOrSet,
    ),
    say(
      'Sam added ham to a list that still had the cheese. But Kim’s tombstone names that cheese, and removed it.',
      keepsEdits,
      usesOrSet,
    ),
    say(
      'Each edit reached the other phone before its owner edited again. This time, they were lucky.',
      keepsEdits,
    ),
    say('A phone was down, so its owner couldn’t edit the list.', run.has({ type: 'crashed' })),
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
