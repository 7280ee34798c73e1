import { ask, maybe, numbers, option, run } from '#/author';
import * as world from './worlds';

const news = (is: number) => numbers({ news: is });

export const bet = ask.predict('bet', 'Sixty answers in a minute', world.asksEverySecond, {
  question:
    'Nora’s phone asks 60 times in a minute, and gets 60 answers. How many of them tell her something new?',
  hints: [
    'What has to happen before there is something new to say?',
    'An answer is new only if the courier has reported something since the last one.',
    'In this minute, the courier reports three times.',
  ],
  reason: 'You can ask as often as you like. There is only as much news as there are changes.',
  options: [
    option('all', 'All 60', news(60))
      .because(
        'The courier reported three times. The other 57 answers repeated what the phone already knew.',
        'M34',
      )
      .rightIf('the courier reports every second', world.reportsEverySecond),
    option('three', 'Three or so', news(3)).because(
      'The pizza was on its way, then nearby, then at the door. The other 57 answers said “not yet”.',
    ),
    option('last', 'Only the one that says “at the door”', news(1))
      .because('The courier also reported that the pizza was on its way, and that it was nearby.', 'M35')
      .rightIf('the courier reports only the arrival', world.reportsArrivalOnly),
  ],
});

export default [
  ask.predict('ask-less', 'Asking every ten seconds', world.asksEvery(10), {
    question:
      'Nora’s phone now asks every 10 s instead of every second. The bill falls from $108 to $10.80. What does Nora notice?',
    hints: [
      'Suppose something changes right after an answer.',
      'The phone learns of a change only when it asks the next time.',
      'The courier leaves the shop at 11.2 s. The phone asks at 10 s, and then at 20 s.',
    ],
    reason: 'If you ask less often, you pay less and know later.',
    options: [
      option('nothing', 'Nothing. She knows as soon as before.', numbers({ late: { atMost: 1 } }))
        .because('A change that happens right after an answer waits for the next question, up to 10 s.')
        .rightIf('the tracker tells the phone about each change', world.told),
      option(
        'late',
        'She sees all three changes, some of them many seconds late.',
        numbers({ news: 3, late: { atLeast: 5 } }),
      ).because('The courier left at 11.2 s. The phone asked at 20 s, and heard it almost 9 s late.'),
      option('missed', 'She never hears that the pizza is on its way.', news(2))
        .because('The phone asks at 20 s, before the next change. So it sees each of the three.')
        .rightIf('the phone asks every 30 s', world.asksEvery(30)),
    ],
  }),
  ask.diagnose('silence', 'Half a minute without an update', world.changeLost, {
    question:
      'You are Nora’s phone. You never ask, you only get told. The last you heard was “nearby”, half a minute ago. What may have happened?',
    hints: [
      'Look only at what arrives at the phone.',
      'What would the phone hear if the tracker were down?',
      'In three of these cases, the phone hears exactly two messages.',
    ],
    reason: 'If you only get told, “nothing new” and “the message got lost” look the same.',
    node: 'phone',
    worlds: [
      maybe('under-way', 'The courier is still looking for the house.', world.stillUnderWay).because(
        'There is nothing new, so the tracker says nothing.',
      ),
      maybe('lost', 'The pizza is at the door, and the message about it got lost.', world.changeLost).because(
        'The tracker has sent the change. The phone can’t know that.',
      ),
      maybe('crashed', 'The tracker has crashed.', world.trackerCrashed).because(
        'The courier’s report reaches nobody, and the phone hears nothing.',
      ),
      maybe('delivered', 'The pizza is at the door, and the message about it arrived.', world.told).because(
        'Then the phone would have heard “at the door”.',
      ),
    ],
  }),
  ask.tune('how-often', 'How often to ask', world.asksEverySecond, {
    question:
      'The phone can only ask, and each answer has 20 kB. How often should it ask, so that Nora knows within 5 s and the bill stays below $30?',
    hints: [
      'One setting decides about both the bill and the delay.',
      'A change can wait for as long as the phone pauses between two questions.',
      'Asking every second costs $108. Asking every 4 s costs a quarter of that.',
    ],
    knobs: ['ask-every'],
    must: {
      'Nora knows within 5 s': run.keeps('news is shown within 5 s'),
      'the bill is at most $30': run.counts('dollars', { atMost: 30 }),
    },
    solution: { 'ask-every': 4 },
    decoys: [
      { knobs: { 'ask-every': 2 }, because: 'Nora knows soon enough, but 30 answers cost $54.' },
      { knobs: { 'ask-every': 10 }, because: 'That costs only $10.80, but a change can wait for 10 s.' },
    ],
    reason: 'Ask as rarely as you can bear to be late.',
  }),
];
