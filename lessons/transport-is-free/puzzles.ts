import { definePuzzles, goal, not, now, run, say, second } from '#/course/author';
import { createReport } from '#/protocols/live-updates/scenarios/transport-is-free';
import scenario from './scenario';

const shows = (text: string) => now.node('phone', { state: { current: { text } } });
const trackerKnows = (text: string) => now.stores('tracker', 'latest', text);

export default definePuzzles({
  kind: 'break',
  id: 'undo-the-push',
  replaces: ['cheap-live-map'],
  title: 'Leave the courier at the door',
  rules:
    'A courier will report “on its way”, “nearby” and “at the door”. Nora’s phone gets instant <Term name="push">pushes</Term>, and <Term name="polling">polls</Term> (“news?”) as a backup. It shows what arrived last. Make it show the first report after the third. You may delay polls and their answers.',
  concept: 'A poll races with a push',
  hints: [
    'Pushes arrive at once, but you decide when the poll and its answer arrive.',
    'An answer says what the tracker knew when the poll arrived. Is that still true when the answer arrives?',
  ],
  scenario,
  variant: {
    knobs: { delivery: 'both', 'poll-interval': 30 },
    params: { ignoresOlderUpdates: false },
    workload: [
      createReport(0, 'picked up'),
      createReport(32 * second, 'on its way'),
      createReport(34 * second, 'nearby'),
      createReport(36 * second, 'at the door'),
    ],
  },
  network: { holds: ['question', 'answer'], untilUs: 40 * second, opening: ['wait'] },
  goals: [
    goal('The courier is at the door', 'The courier isn’t at the door', trackerKnows('at the door')),
    goal('Nora sees “on its way”', 'Nora doesn’t see “on its way”', shows('on its way')),
  ],
  explanations: [
    say(
      'The poll’s old answer arrived after a newer push, and replaced it until the next poll. Push and poll are two channels, with no order between them. Keep both, but number the updates, and let the phone ignore any that is older than what it shows.',
    ),
  ],
  deadEnds: [
    say('The tracker already knows “nearby”, so no answer will say “on its way”.', now.waiting('question')),
    say('The answer has arrived, and the next push will replace it.', not(now.waiting('answer'))),
    say('The tracker answered “picked up”, and an answer doesn’t change while it travels.'),
  ],
  outcomes: [
    {
      when: [run.hasFacts({ isOverwritten: true }), shows('on its way')],
      decidedBy: [{ type: 'delivered', kind: 'answer' }],
      text: 'An old answer replaced “at the door”',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'waiting', says: 'On its way? I’ll wait upstairs.' },
    },
    {
      when: [run.hasFacts({ isOverwritten: true })],
      decidedBy: [{ type: 'delivered', kind: 'answer' }],
      text: 'An old status is back, but not “on its way”',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Is he driving backwards?' },
    },
    {
      when: [shows('at the door')],
      text: 'The newest status arrived last',
      status: 'ok',
      reaction: { person: 'Nora', mood: 'pleased', says: 'At the door? Coming!' },
    },
    { when: [not(trackerKnows('at the door'))], text: 'The courier isn’t at the door yet', status: 'ok' },
  ],
  fix: { variant: { params: { ignoresOlderUpdates: true } } },
});
