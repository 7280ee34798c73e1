import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second, used } from '#/course/author';
import {
  areDifferent,
  endsWith,
  hasTags,
  isBack,
  isLost,
  kimAdds,
  kimGetsHam,
  kimProtests,
  oldCheeseArrives,
  samAdds,
  tombstoneArrives,
  warnsSam,
} from './conditions';
import { editsInTurn, phones } from './scenario';
import timeline from './timeline';

const usesOrSet = now.params({ merge: 'observed-remove set' });
const hasAllEdits = run.has({ type: 'invoked' }, 3);
const isInSync = allOf(hasAllEdits, not(areDifferent));
const undoesEdit = anyOf(isLost('ham'), isLost('tea'), isBack);
const keepsEdits = endsWith('ham', 'tea');
const hasNoConflict = [keepsEdits, warnsSam, run.inOrder(kimGetsHam, kimAdds)];
const hasTombstone = now.node('kim', { durable: { list: { removed: ['cheese 0'] } } });
const leavesSamUnaware = ['off tombstones', 'drop list 1 kim>sam'];
const oldList = { kind: 'list', from: 'sam', message: 1 } as const;
const oldListArrives = { type: 'delivered', ...oldList } as const;
const samConfirms = { type: 'delivered', kind: 'merged', to: 'kim', nth: 1 } as const;
const cheeseJoinsTea = {
  type: 'persisted',
  node: 'kim',
  contains: ['cheese 0', 'ham sam1', 'tea kim1'],
} as const;
const LOOKED_NEW =
  'An old list reached Kim’s phone after it had erased the tombstone, so the cheese looked new.';
const meetsNoTombstone = (before: Parameters<typeof run.has>[0]) =>
  keyMoment(
    { before },
    'Kim’s tombstone is gone, and an old list with cheese is arriving.',
    not(hasTombstone),
  );

export default defineSandbox({
  replays: 'undo-the-deletion',
  attack: ['drop list 1 kim>sam'],
  rules: 'Try to undo a saved edit.',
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
      label: 'Merge as an OR-set',
      off: { knobs: { merge: 'last writer wins' } },
      attack: ['off or-set', 'late list 1 kim>sam 800ms'],
      round: {
        goal: 'Without the OR-set, the later list wins. Bring the cheese back.',
        start: ['off or-set', 'late list 1 kim>sam 50ms'],
        prompt: 'The first arrow takes Kim’s deletion to Sam. Drag its head to make it later.',
        misses: [
          say(
            'The deletion reached Sam {gap} before he added ham, so his list had no cheese. Make it later.',
            warnsSam,
          ),
        ],
        breaks: [
          {
            ...say(
              'Sam added ham before the deletion reached him. His later list replaced Kim’s, and brought the cheese with it.',
              isBack,
              not(warnsSam),
            ),
            keyMoment: oldCheeseArrives,
          },
        ],
        cures: [
          {
            ...say(
              'Sam’s list still had the cheese, but Kim’s tombstone named its tag. So her phone took only the ham.',
              keepsEdits,
              not(warnsSam),
            ),
            keyMoment: keyMoment(
              { after: kimGetsHam },
              'Kim’s phone takes the ham, and its tombstone blocks the cheese.',
              hasTags('kim', 'ham sam1'),
              hasTombstone,
            ),
          },
        ],
      },
    },
    {
      id: 'tombstones',
      label: 'Keep tombstones',
      off: { params: { keepsTombstones: false } },
      attack: [...leavesSamUnaware, 'late list 1 sam>kim 1600ms'],
      round: {
        goal: 'Phones erase a tombstone once both have it. Bring the cheese back.',
        start: [...leavesSamUnaware, 'late list 1 sam>kim 50ms'],
        prompt: 'Kim’s deletion is lost, so Sam’s “old list” has the cheese. Drag that arrow’s head.',
        timeline: {
          ...timeline,
          arrows: [
            { on: { type: 'sent', ...oldList }, label: 'old list', isDeciding: true },
            ...timeline.arrows.map((arrow) => ({ ...arrow, isDeciding: false })),
          ],
          // On a phone, the bars' labels would cover the place to aim at.
          bars: [],
          marks: [
            ...timeline.marks.filter(({ tone }) => tone !== 'harm'),
            { on: oldListArrives, label: 'it’s back', tone: 'harm', when: [isBack] },
            {
              on: samConfirms,
              label: 'erases tombstone',
              when: [now.params({ keepsTombstones: false })],
            },
          ],
        },
        misses: [
          say(
            'Kim’s tombstone still blocked the old list’s cheese. Aim after “erases tombstone”.',
            not(isBack),
          ),
        ],
        breaks: [
          {
            ...say(LOOKED_NEW, isBack, run.inOrder(samConfirms, oldListArrives)),
            keyMoment: meetsNoTombstone(oldListArrives),
          },
        ],
        cures: [
          {
            ...say(
              'Kim’s phone kept the tombstone, which blocked the old list’s cheese. The price: both phones store it for ever.',
              keepsEdits,
              hasTombstone,
              now.node('sam', { durable: { list: { removed: ['cheese 0'] } } }),
            ),
            keyMoment: keyMoment(
              { before: oldListArrives },
              'The old list is arriving, and Kim’s tombstone is still there.',
              hasTombstone,
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Every saved edit survives',
    keptIf: not(undoesEdit),
    failures: [
      {
        ...say('Sam’s ham was lost', isLost('ham')),
        reaction: { person: 'Sam', mood: 'upset', says: 'My ham!' },
      },
      {
        ...say('Kim’s tea was lost', isLost('tea')),
        reaction: { person: 'Kim', mood: 'upset', says: 'My tea!' },
      },
      { ...say('The deleted cheese came back for a while', keepsEdits), reaction: kimProtests },
      { ...say('The deleted cheese came back'), reaction: kimProtests },
    ],
  },
  price: {
    text: 'Both can edit, and the lists end up equal',
    keptIf: isInSync,
    failures: [
      say('The lists still differed at the end', areDifferent),
      say('Kim or Sam couldn’t make an edit'),
    ],
  },
  reasons: [
    {
      ...say(
        'The later list replaced the other, and undid an edit. Your fault also kept an edit from reaching a phone.',
        undoesEdit,
        not(usesOrSet),
        not(isInSync),
      ),
      unreached: 'The sample lacks it: off or-set, drop list 1 kim>sam, crash kim from 2500ms.',
    },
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
      ...say(LOOKED_NEW, isBack, usesOrSet, run.has(cheeseJoinsTea)),
      keyMoment: meetsNoTombstone(cheeseJoinsTea),
    },
    { ...say(LOOKED_NEW, isBack, usesOrSet), keyMoment: meetsNoTombstone(oldListArrives) },

    {
      ...say('Sam’s list was the later one, so it replaced Kim’s. It still had the cheese.', isBack),
      keyMoment: oldCheeseArrives,
    },
    say(
      'No edit is lost, but one hasn’t reached the other phone. No merge rule can help until the phones sync again.',
      areDifferent,
    ),
    say('A phone was down, so its owner couldn’t edit. No saved edit is lost.', not(hasAllEdits)),
    say(
      'Sam’s list had the deletion when he added ham, and Kim’s had the ham when she added tea. Try stopping the deletion.',
      ...hasNoConflict,
    ),
    say('Kim added tea before the ham reached her, and the merge kept both additions.', warnsSam),
    ...[
      say(
        'By luck, no old list brought the cheese back. Kim’s tombstone removed Sam’s copy of it, and was then erased.',
        used('off tombstones'),
      ),
      say(
        'Sam added ham to a list that still had the cheese. But Kim’s tombstone names that cheese, and removed it.',
        usesOrSet,
      ),
    ].map((reason) => ({ ...reason, keyMoment: tombstoneArrives })),
  ],
});
