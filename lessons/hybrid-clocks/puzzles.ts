import { definePuzzles, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const servers = [
  { node: 'shop', name: 'Shop' },
  { node: 'payment', name: 'Payment' },
];
const setClock = (node: string, offsetUs: number) => ({ verb: 'clock', node, offsetUs }) as const;
const hasClockCommands = (atLeast: number) => run.has({ type: 'command', verb: 'clock' }, { atLeast });
const isCorrected = hasClockCommands(1 + servers.length);

const clockFaults = servers.flatMap(({ node, name }) =>
  Object.entries({ fast: 400 * ms, slow: -400 * ms }).map(([error, offsetUs]) => ({
    id: `${node}-${error}`,
    label: `Make ${name}’s clock 400 ms ${error}`,
    menu: 'Set a clock',
    commands: [setClock(node, offsetUs)],
  })),
);

export default definePuzzles({
  kind: 'break',
  id: 'missed-pizza',
  title: 'Make the backup miss the baking',
  rules:
    'It is 1,100 ms. The backup takes timestamps up to 1,300 ms. Each server stamps its step with its clock or the time in the message, whichever is later. Set one clock wrong, and then fix it.',
  concept: 'A fast clock pulls others ahead',
  hints: [
    'You can’t change the kitchen’s clock. Where else can the kitchen get a time after 1,300 ms?',
    'Payment’s clock must be fast at the moment when the order arrives there.',
  ],
  scenario,
  variant: { knobs: { timestamps: 'hybrid', 'payment-clock': 0, backup: 1300 } },
  network: {
    holds: ['job'],
    untilUs: 1_100 * ms,
    opening: ['wait'],
    actions: [
      ...clockFaults,
      {
        id: 'correct',
        label: 'Fix the clock',
        commands: servers.map(({ node }) => setClock(node, 0)),
        when: [hasClockCommands(1)],
      },
    ],
  },
  goals: [
    say(
      '“baked” is outside the backup',
      now.stores('kitchen', 'log', 'baked'),
      run.counts('saved of kitchen', 0),
    ),
    say('Clock fixed', isCorrected),
  ],
  explanations: [
    say(
      'The kitchen’s clock was always right, but it had to follow Payment’s 1,500 ms. Correcting a clock doesn’t bring hybrid timestamps back. The backup is still consistent, with no effect that lacks its cause, but it is older than its label says.',
    ),
  ],
  deadEnds: [
    say(
      'Payment has already put 1,100 ms in its message. No clock can change that now.',
      not(hasClockCommands(1)),
    ),
    say('You corrected the clock before Payment stamped anything with it.', isCorrected),
    say(
      'Shop has already stamped the order, so its clock no longer matters.',
      run.has({ type: 'clock changed', node: 'shop' }),
    ),
    say('A slow clock changes nothing: Payment will use the later time in the message, 1,100 ms.'),
  ],
});
