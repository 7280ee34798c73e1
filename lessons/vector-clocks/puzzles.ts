import { definePuzzles, goal, invoke, now, run, say } from '#/course/author';
import { choose } from '#/protocols/register/scenarios/vector-clocks';
import scenario, { vectorClocks } from './scenario';

const hasChosen = (node: string) => run.has({ type: 'completed', node });
const hasReceivedPizza = (to: string) => run.has({ type: 'delivered', from: 'A', to });
const versions = [{ value: 'pizza' }, { value: 'tacos' }];
const hasPizzaAndTacos = now.node('B', { durable: { register: { cells: { '': { versions } } } } });

export default definePuzzles({
  kind: 'break',
  id: 'replace-only-sushi',
  title: 'Replace sushi, but keep pizza',
  rules:
    'Three phones share a dinner plan, and Ann has chosen pizza. On each phone that it reaches, a new plan replaces only the plans that its author had seen. Leave Bob with just pizza and tacos. You let Bob and Cem each choose once, and deliver the plans.',
  concept: 'Concurrent versions',
  hints: [
    'Tacos must replace sushi. What must Cem have seen when he chooses?',
    'Pizza survives only if neither Bob nor Cem has seen it when they choose.',
  ],
  scenario,
  variant: {
    ...vectorClocks,
    params: { resendUs: 0 },
    workload: [{ id: 'ann-chooses', at: 0, node: 'ann', op: choose('pizza') }],
  },
  network: {
    holds: ['B', 'C'].map((to) => ({ kind: 'replicate', to })),
    untilUs: 0,
    actions: [
      { id: 'sushi', label: 'Bob: choose sushi', commands: [invoke('bob', 'choose', 'sushi')] },
      { id: 'tacos', label: 'Cem: choose tacos', commands: [invoke('cem', 'choose', 'tacos')] },
    ],
  },
  goals: [
    goal('Bob chose sushi', 'Bob didn’t choose sushi', hasChosen('bob')),
    goal('Bob has just pizza and tacos', 'Bob doesn’t have just pizza and tacos', hasPizzaAndTacos),
  ],
  outcomes: [
    {
      when: [hasChosen('bob'), hasPizzaAndTacos],
      decidedBy: [{ type: 'delivered', kind: 'replicate', from: 'C', to: 'B' }],
      text: 'Tacos replaced only sushi',
      status: 'ok',
      reaction: { person: 'Cem', mood: 'calm', says: 'I had seen only sushi.' },
    },
    {
      when: [run.counts('plans', 3)],
      text: 'All three plans stay',
      status: 'ok',
      reaction: { person: 'Cem', mood: 'calm', says: 'We chose without seeing other plans.' },
    },
    {
      when: [run.hasFacts({ agreedPlans: ['pizza', 'sushi'] })],
      text: 'Sushi replaced tacos instead',
      status: 'ok',
      reaction: { person: 'Bob', mood: 'calm', says: 'I had seen tacos when I chose.' },
    },
    {
      when: [run.counts('plans', { atLeast: 1 }), hasChosen('bob'), hasChosen('cem')],
      text: 'Pizza was seen, so replaced',
      status: 'ok',
      reaction: { person: 'Ann', mood: 'calm', says: 'My friend saw pizza, then chose.' },
    },
    {
      when: [run.counts('plans', 0)],
      text: 'The phones still disagree',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'waiting', says: 'So what’s for dinner?' },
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
});
