import {
  adapt,
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
} from '#/course/author';
import { annProtests, areDifferent, choiceAt, endsWith, isPizzaLost, toVersion } from './conditions';
import scenario, { createWorkload } from './scenario';
import timeline from './timeline';

const usesVectors = now.params({ merge: 'siblings' });
const isAnyLost = run.counts('lostCount', { atLeast: 1 });
const hasConflict = run.counts('plans', { atLeast: 2 });
const haveAllChosen = run.has({ type: 'completed', outcome: 'ok' }, 3);
const isResolvedByCem = run.returns('cem-chooses', ['pizza', 'sushi']);
const isUntested = not(
  anyOf(
    used('slider'),
    ...['ann', 'bob', 'cem'].map((node) => used(`crash ${node}`)),
    disturbed('replicate'),
    disturbed('choose'),
  ),
);

/** Returns a reason for the runs in which a person chose while an earlier plan wasn't on their phone. */
function explainUnseen(name: 'Bob' | 'Cem', plan: string, result: string, ...when: Parameters<typeof not>) {
  const choice = choiceAt(name.charAt(0));
  const isUnseen = [
    run.inOrder({ type: 'persisted', contains: plan }, choice),
    run.has({ type: 'sent', to: name.toLowerCase(), contains: plan }, 0),
  ];
  return {
    ...say(`${name} chose without seeing ${plan}. ${result}`, ...isUnseen, ...when),
    keyMoment: keyMoment(
      { after: choice },
      `${name} chooses now, and ${plan} hasn’t reached his phone.`,
      ...isUnseen,
    ),
  };
}

const HIDDEN_CONFLICT = 'One number always picks a winner, so it hid the conflict.';
const ONE_NUMBER = 'One number picked a winner, so it hid a conflict between two plans.';
const OPEN_CONFLICT = 'Neither version dominates, so both stay until somebody chooses.';
const update = { type: 'sent', kind: 'replicate' } as const;
const sushiReachesCem = { type: 'delivered', kind: 'replicate', from: 'B', to: 'C' } as const;

export default defineSandbox({
  replays: 'overwrite-unseen',
  attack: ['slider 100'],
  rules: 'Try to replace a plan without seeing it.',
  healthy: 'Bob sees pizza, and replaces it with sushi. Cem sees sushi, and replaces it with tacos.',
  scenario: adapt(scenario, { knobs: { latency: { label: 'Link delay' } } }),
  variant: {
    knobs: { version: 'siblings', latency: 30, gap: 70 },
    params: { resendUs: 400 * ms },
    workload: createWorkload([0, 'ann', 'pizza'], [70, 'bob', 'sushi'], [260, 'cem', 'tacos']),
  },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 560 * ms },
  switches: [
    {
      id: 'vectors',
      label: 'Version vectors',
      off: { knobs: { version: 'last writer wins' } },
      attack: ['off vectors', 'late replicate 1 B>C 220ms'],
      round: {
        goal: 'Each plan has only one number. Make Cem erase sushi without seeing it.',
        start: ['off vectors', 'late replicate 1 B>C 30ms'],
        prompt: 'Bob’s sushi is on its way to Cem. Drag that arrow’s head to make it later.',
        timeline: {
          ...timeline,
          untilUs: 420 * ms,
          arrows: [
            { on: { ...update, from: 'B', to: 'C' }, isDeciding: true },
            { on: { ...update, from: 'C', to: 'B' }, isDeciding: true },
            { on: update },
          ],
        },
        misses: [
          say(
            'Sushi reached Cem {gap} before he picked tacos, so he replaced it on purpose. Make it later.',
            run.inOrder(sushiReachesCem, choiceAt('C')),
          ),
        ],
        breaks: [
          explainUnseen(
            'Cem',
            'sushi',
            'Both plans got v2, so his name won the tie, and no phone reported a conflict.',
            isAnyLost,
            now.stores('B', 'register', toVersion('tacos', 'C', 2)),
          ),
        ],
        cures: [
          {
            ...say(
              'Cem’s version lacked B1, so he hadn’t seen sushi, and the phones kept both plans. The price: somebody must still choose.',
              endsWith('sushi', 'tacos'),
            ),
            keyMoment: keyMoment(
              { after: { type: 'delivered', kind: 'replicate', from: 'C', to: 'B' } },
              'Neither A1 B1 nor A1 C1 dominates, so Bob’s phone keeps both.',
              now.stores('B', 'register', toVersion('sushi', 'B')),
              now.stores('B', 'register', toVersion('tacos', 'C')),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'A plan is replaced only after it is seen',
    keptIf: not(isAnyLost),
    failures: [
      { ...say('Ann’s pizza was erased unseen', isPizzaLost), reaction: annProtests },
      say('A plan was erased unseen'),
    ],
  },
  price: {
    text: 'All three choose, and one plan remains',
    keptIf: allOf(haveAllChosen, not(areDifferent), not(hasConflict)),
    failures: [
      say('The phones still disagreed', areDifferent),
      say('A choice wasn’t confirmed', not(haveAllChosen)),
      {
        ...say('{plans} plans were left, and no decision'),
        reaction: { person: 'Bob', mood: 'waiting', says: 'Which one?' },
      },
    ],
  },
  reasons: [
    say(`${ONE_NUMBER} And an update hasn’t reached every phone.`, isAnyLost, areDifferent),
    say(`${ONE_NUMBER} And a person got no answer from their own phone.`, isAnyLost, not(haveAllChosen)),
    explainUnseen('Bob', 'pizza', HIDDEN_CONFLICT, isPizzaLost),
    explainUnseen('Cem', 'sushi', HIDDEN_CONFLICT, isAnyLost, not(isPizzaLost)),
    say(`Two people chose without seeing each other’s plan. ${HIDDEN_CONFLICT}`, isAnyLost),
    say(
      'No plan was erased unseen, but an update hasn’t reached every phone. Versions can’t deliver it.',
      areDifferent,
    ),
    say(
      'No saved plan was erased unseen. But a person got no answer from their own phone, and versions can’t help with that.',
      not(haveAllChosen),
    ),
    say(
      'Every plan reached the other phones on time, so there was no conflict. Try delaying a plan.',
      isUntested,
    ),
    explainUnseen(
      'Cem',
      'sushi',
      'So sushi and tacos both stay. Pizza was seen, and then replaced.',
      endsWith('sushi', 'tacos'),
    ),
    explainUnseen('Cem', 'pizza', OPEN_CONFLICT, endsWith('pizza', 'tacos')),
    say(
      'These plans are concurrent: no version dominates another, so all stay. Somebody still has to choose.',
      hasConflict,
    ),
    {
      ...say(
        'Neither A1 nor B1 dominates, so Cem’s phone kept pizza and sushi. He saw both, and replaced them.',
        isResolvedByCem,
      ),
      keyMoment: keyMoment(
        { before: choiceAt('C') },
        'Cem’s phone keeps both plans, so he sees the conflict.',
        now.stores('C', 'register', 'pizza'),
        now.stores('C', 'register', 'sushi'),
      ),
    },
    say('Each plan that is gone had reached a person in time, who then replaced it on purpose.', usesVectors),
    say('By luck, each plan reached the next person before they chose, so one number was enough.'),
  ],
});
