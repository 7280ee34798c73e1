import {
  adapt,
  definePuzzles,
  goal,
  invoke,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayMissed,
} from '#/course/author';
import { choose } from '#/protocols/register/scenarios/vector-clocks';
import { annProtests, areDifferent, choiceAt, endsWith, isPizzaLost, toVersion } from './conditions';
import scenario, { vectorClocks } from './scenario';
import timeline from './timeline';

const hasChosen = (node: string) => run.has({ type: 'completed', node, outcome: 'ok' });
const hasReceivedPizza = (to: string) => run.has({ type: 'delivered', from: 'A', to });
const versions = [{ value: 'pizza' }, { value: 'tacos' }];
const hasPizzaAndTacos = now.node('B', { durable: { register: { cells: { '': { versions } } } } });

const isPizzaReplaced = run.returns('bob-chooses', 'pizza');
const hasOnlySushi = endsWith('sushi');
const fastLinks = { knobs: { latency: 30 }, params: { resendUs: 0 } };

const updateForBob = { type: 'sent', kind: 'replicate', from: 'A', to: 'B' } as const;
const sushiIsSaved = { type: 'persisted', node: 'B', contains: 'sushi' } as const;
const hasSushi = (versionNumber: number) =>
  now.stores('B', 'register', toVersion('sushi', 'B', versionNumber));
const usesVectors = now.params({ merge: 'siblings' });
const isPizzaUnseen = not(hasReceivedPizza('B'));

const atSushi = (text: string, ...when: Parameters<typeof not>) =>
  keyMoment({ after: sushiIsSaved }, text, ...when);
const getsFirstNumber = atSushi(
  'Pizza hasn’t reached Bob, so his sushi gets v1, not v2.',
  isPizzaUnseen,
  hasSushi(1),
);
const lacksAnnsCounter = atSushi(
  'Pizza hasn’t reached Bob, so sushi’s version has no A1.',
  isPizzaUnseen,
  usesVectors,
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'overwrite-unseen',
    title: 'Erase a plan that Bob never saw',
    situation:
      'Three phones share a dinner plan. Ann picks pizza, then Bob picks sushi. Each change gets the next version number. The highest wins. In a tie, Bob beats Ann.',
    rules: 'Make sushi win on all phones, without Bob seeing pizza.',
    concept: 'A hidden conflict',
    hints: [
      'Which number does sushi get if pizza hasn’t reached Bob? His own updates must still get through.',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 24 * ms, knobs: { latency: { label: 'Link delay' } } }),
    variant: { ...fastLinks, knobs: { ...fastLinks.knobs, gap: 70 } },
    healthy: 'Bob sees pizza (v1), and replaces it on purpose with sushi (v2).',
    slider: 'latency',
    timeline,
    goal: [isPizzaLost],
    solution: ['slider 100'],
    outcomes: [
      { when: [isPizzaLost], text: 'Pizza is gone, unseen', status: 'violated', reaction: annProtests },
      { when: [not(hasChosen('ann'))], text: 'Ann’s choice isn’t confirmed', status: 'degraded' },
      { when: [not(hasChosen('bob'))], text: 'Bob’s choice isn’t confirmed', status: 'degraded' },
      { when: [areDifferent], text: 'The phones disagree', status: 'degraded' },
      { when: [hasOnlySushi], text: 'The plan is sushi', status: 'ok' },
      { when: [endsWith('pizza')], text: 'The plan is pizza', status: 'ok' },
    ],
    explanations: [
      {
        ...say('Both plans got v1, and Bob wins a tie. Ann thinks that he rejected her pizza.'),
        keyMoment: getsFirstNumber,
      },
    ],
    misses: [
      ...['Ann', 'Bob'].map((name) =>
        say(
          `Your fault came between ${name} and the phone, but both people must save a plan.`,
          not(hasChosen(name.toLowerCase())),
          run.has({ type: 'crashed' }, 0),
        ),
      ),
      say(
        'Both must save a plan. Keep their phones running, and try the links between the phones.',
        not(hasChosen('ann'), hasChosen('bob')),
      ),
      say(
        'Ann was so late that she saw sushi first, and replaced it. Let her choose first.',
        run.returns('ann-chooses', 'sushi'),
      ),
      sayMissed(
        { on: updateForBob, name: 'the pizza' },
        '{miss} So Bob saw it before he chose.',
        isPizzaReplaced,
        run.has({ type: 'crashed' }, 0),
      ),
      say(
        'Pizza still reached Bob {gap} before he chose, so he replaced it on purpose.',
        run.inOrder({ ...updateForBob, type: 'delivered', contains: 'pizza' }, choiceAt('B')),
      ),
      ...Object.entries({ A: 'Ann', C: 'Cem' }).map(([phone, name]) =>
        say(
          `Bob didn’t see pizza, but his sushi never reached ${name}. Can you make pizza late, and stop nothing?`,
          areDifferent,
          run.has({ type: 'dropped', from: 'B', to: phone }),
        ),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'newer-or-rival',
    title: 'Find out which plans conflict',
    situation:
      'Three phones share a dinner plan, and the highest version number wins. Ann chooses pizza, and then Bob chooses sushi. In the third test, he chooses soup just before that.',
    rules: 'Find a rule: sushi replaces pizza if Bob had seen it. Otherwise, both plans stay.',
    concept: 'Version vector',
    hints: [
      'Sushi can be v2 because it follows pizza, or because it follows Bob’s own soup. What could tell these apart?',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 32 * ms }),
    variant: fastLinks,
    timeline,
    choices: [
      {
        label: 'The phones',
        options: [
          { id: 'ties', label: 'Keep both in a tie', variant: { params: { merge: 'keep ties' } } },
          { id: 'vector', label: 'Count per person', variant: vectorClocks },
          { id: 'all', label: 'Keep every plan', variant: { params: { merge: 'keep all' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Pizza is late',
        variant: { knobs: { latency: 100 } },
        failures: [
          {
            ...say('Bob never saw pizza, but it lost the tie.', isPizzaLost),
            unreached: 'Only the system before the fix fails this test.',
          },
        ],
        success: 'Bob hadn’t seen pizza, and both plans stay.',
        keyMoments: [lacksAnnsCounter, getsFirstNumber],
      },
      {
        title: 'Bob saw it',
        failures: [
          say(
            'Bob saw pizza and replaced it, but it stays. If every change is a conflict, nobody can ever decide.',
            not(hasOnlySushi),
          ),
        ],
        outcomes: [{ when: [not(hasOnlySushi)], text: 'False conflict', status: 'degraded' }],
        success: 'Bob had seen pizza, so sushi replaced it.',
        keyMoments: [
          atSushi('Bob has seen pizza, so sushi’s version includes its A1.', not(isPizzaUnseen), usesVectors),
          atSushi('Bob has seen pizza, which is v1, so his sushi gets v2.', not(isPizzaUnseen), hasSushi(2)),
        ],
      },
      {
        title: 'Soup first',
        variant: {
          knobs: { latency: 100, gap: 70 },
          script: [{ at: 45 * ms, command: invoke('bob', 'choose', 'soup') }],
        },
        failures: [
          say(
            'Bob’s soup was v1, so his sushi is v2, and beats pizza. The number doesn’t say which v1 he had seen.',
            isPizzaLost,
          ),
        ],
        success: 'Sushi is B2, Bob’s second change. It lacks A1, Ann’s first change, so pizza stays.',
        keyMoments: [
          lacksAnnsCounter,
          atSushi('Sushi gets v2, although pizza hasn’t reached Bob.', isPizzaUnseen, hasSushi(2)),
        ],
      },
    ],
    outcomes: [
      { when: [isPizzaLost], text: 'Pizza is lost', status: 'violated', reaction: annProtests },
      { when: [hasOnlySushi], text: 'Only sushi', status: 'ok' },
      { when: [run.counts('plans', 2)], text: 'Both stay', status: 'ok' },
      { when: [run.counts('plans', 3)], text: 'All stay', status: 'ok' },
    ],
    explanation:
      'Pizza is A1, Ann’s first change. Sushi’s version vector includes A1 only if Bob had seen it. However often he changes his own plan, he raises only his own counter, B.',
  },
  {
    kind: 'break',
    id: 'replace-only-sushi',
    title: 'Replace sushi, but keep pizza',
    situation:
      'Ann has chosen pizza for dinner. Bob wants sushi, and Cem wants tacos. On each phone, a new plan replaces only the plans that its author had seen.',
    rules:
      'Let Bob pick sushi, but make his phone end with only pizza and tacos. You deliver the plans to Bob and Cem.',
    concept: 'Concurrent versions',
    hints: [
      'Tacos must replace sushi. What must Cem have seen when he chooses?',
      'Pizza survives only if neither Bob nor Cem has seen it when they choose.',
    ],
    scenario: { ...scenario, scene: 'tall-phones' },
    variant: {
      ...vectorClocks,
      params: { resendUs: 0 },
      workload: [{ id: 'ann-chooses', at: 0, node: 'ann', op: choose('pizza') }],
    },
    network: {
      holds: ['B', 'C'].map((to) => ({ kind: 'replicate', to })),
      untilUs: 0,
      actions: [
        { id: 'sushi', label: 'Bob picks sushi', commands: [invoke('bob', 'choose', 'sushi')] },
        { id: 'tacos', label: 'Cem picks tacos', commands: [invoke('cem', 'choose', 'tacos')] },
      ],
    },
    goals: [
      goal('Bob chose sushi', 'Bob didn’t choose sushi', hasChosen('bob')),
      goal('Bob has just pizza and tacos', 'Bob doesn’t have just pizza and tacos', hasPizzaAndTacos),
    ],
    outcomes: [
      {
        when: [hasChosen('bob'), hasPizzaAndTacos],
        decidedBy: [{ type: 'delivered', kind: 'replicate', from: 'B', to: 'C' }],
        text: 'Tacos replaced only sushi',
        status: 'ok',
        reaction: { person: 'Cem', mood: 'calm', says: 'I saw only sushi.' },
      },
      {
        when: [run.counts('plans', 3)],
        text: 'All three plans stay',
        status: 'ok',
        reaction: { person: 'Cem', mood: 'calm', says: 'I saw no plan.' },
      },
      {
        when: [run.counts('plans', { atLeast: 1 }), hasChosen('bob'), hasChosen('cem')],
        text: 'Pizza was seen, so replaced',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'calm', says: 'Fine, no pizza.' },
      },
      {
        when: [areDifferent],
        text: 'The phones still disagree',
        status: 'degraded',
        reaction: { person: 'Bob', mood: 'waiting', says: 'Which one?' },
      },
    ],
    explanations: [
      say(
        'The version of tacos is B1 C1. It includes sushi’s B1, so sushi goes. It lacks pizza’s A1, so pizza stays, although it is the oldest plan. A version vector records what the author had seen, not when they chose.',
      ),
    ],
    deadEnds: [
      say('Cem chose without having seen sushi, so his tacos can’t replace it.', hasChosen('cem')),
      say('Cem has seen pizza now, so his tacos would replace it.', hasReceivedPizza('C')),
      say('Bob has seen pizza before choosing, so his sushi would replace it.'),
    ],
  },
);
