import { now, numbers, registerHistory, run } from '#/course/author';
import { control, type PictureRun, picture, still, type Token } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { getNodePosts } from '#/protocols/ordered-broadcast/posts';
import * as variants from './scenario';

const lanes = ['Oslo', 'Lisbon'];

const shows = (node: string, name: string) =>
  ({ type: 'persisted', node, key: 'screen', contains: name }) as const;

const getScreen = (view: View, city: string): readonly string[] =>
  view.nodes.filter(({ id }) => id === city).flatMap((node) => getNodePosts(node).map(({ text }) => text));

const getWinner = (facts: PictureRun, city: string) => getScreen(facts.finished.view, city)[0];

const outcomes = {
  label: 'Winner',
  get: (city: string, facts: PictureRun): Token => ({
    text: `${getWinner(facts, city)} wins`,
    tone: facts.number('winners') > 1 ? 'harm' : 'ok',
  }),
};

export const twoWinners = picture.causality({
  variant: { knobs: variants.slowLink },
  lanes,
  events: {
    'Ann buzzes': { at: shows('Oslo', 'Ann') },
    'Ben buzzes': { at: shows('Lisbon', 'Ben') },
    'Ann is 2nd': { at: shows('Lisbon', 'Ann'), tone: 'plain' },
    'Ben is 2nd': { at: shows('Oslo', 'Ben'), tone: 'plain' },
  },
  messages: { post: '' },
  outcomes,
  verdict: () => ['Two winners.', 'Each city gets its own player’s buzz first.'],
  caption: 'Ben presses 30 ms after Ann, but her buzz needs 40 ms to reach Lisbon.',
  checks: [
    { expect: [variants.expectShownFirst('Oslo', 'Ann'), variants.expectShownFirst('Lisbon', 'Ben')] },
  ],
});

export const late = picture.history({
  controls: {
    model: control.choice('Model', { linearizable: 'Linearizable', sequential: 'Sequential' }, 'sequential'),
  },
  model: ({ model }) => model,
  history: registerHistory('nobody', [
    ['Lisbon', 'write', 'Ben', 0, 36],
    ['Lisbon', 'read', 'Ben', 41, 66],
    ['Oslo', 'read', 'nobody', 68, 100],
  ]),
  verdict: ({ isAllowed, explanation }) =>
    isAllowed
      ? ['Sequentially consistent.', explanation]
      : ['Not linearizable.', 'Inside its bar, Oslo’s read always comes after the write.'],
  caption: 'Each bar writes or reads the winner. Drag its point: under “Sequential”, it may leave its bar.',
  checks: [
    { at: { model: 'sequential' }, expect: [run.hasStatus('ok')] },
    { at: { model: 'linearizable' }, expect: [run.hasStatus('violated')] },
  ],
});

export const reload = picture.history({
  controls: { author: control.choice('The comment is', { own: 'your own', other: 'Ben’s' }, 'own') },
  model: 'sequential',
  history: ({ author }) =>
    registerHistory(
      'nothing',
      author === 'own'
        ? [
            ['You', 'write', 'Hi', 0, 28],
            ['Ben', 'read', 'Hi', 32, 58],
            ['You', 'read', 'nothing', 64, 100],
          ]
        : [
            ['Ben', 'write', 'Hi', 0, 28],
            ['You', 'read', 'Hi', 32, 58],
            ['You', 'read', 'nothing', 64, 100],
          ],
    ),
  verdict: (_, { author }) =>
    author === 'own'
      ? ['Your own comment is missing.', 'Your read can’t move in front of your own write.']
      : ['Ben’s comment is there, and then gone.', 'Your second read can’t move in front of your first.'],
  caption: 'Your last read goes to a replica that lags. Neither history is sequentially consistent.',
  checks: [{ expect: [run.hasStatus('violated')] }],
});

export const sequencer = picture.timeline({
  runs: {
    'Oslo is the sequencer': { knobs: { ...variants.slowLink, order: 'first is sequencer' } },
    'Lisbon is the sequencer': { knobs: { ...variants.slowLink, order: 'last is sequencer' } },
  },
  lanes,
  messages: { request: true, post: true },
  verdict: () => ['One winner in each run.', 'The buzz that reaches the sequencer first gets number 1.'],
  bands(facts) {
    const [row, name] = getWinner(facts, 'Oslo') === 'Ann' ? ['Lisbon', 'Ben'] : ['Oslo', 'Ann'];
    return [
      {
        text: `${name} waits ${facts.number('waited')} ms`,
        from: { type: 'invoked', node: row },
        until: { type: 'completed', node: row },
      },
    ];
  },
  caption: 'A screen shows a buzz only after it gets a number, even its own player’s buzz.',
  checks: [
    { expect: [run.hasStatus('ok'), ...numbers({ winners: 1, waited: 80 })] },
    { of: 'Oslo is the sequencer', expect: [variants.expectShownFirst('Lisbon', 'Ann')] },
    { of: 'Lisbon is the sequencer', expect: [variants.expectShownFirst('Oslo', 'Ben')] },
  ],
});

export const twoFirsts = still({
  checks: [
    {
      quote: 'Each screen has its own number 1,',
      expect: [
        now.node('Oslo', { durable: { screen: [{ text: 'Ben', position: 0 }] } }),
        now.node('Lisbon', { durable: { screen: [{ text: 'Ann', position: 0 }] } }),
      ],
    },
    {
      quote: 'while the other is still on its way.',
      expect: [
        now.waiting({ kind: 'post', from: 'Oslo', to: 'Lisbon' }),
        now.waiting({ kind: 'post', from: 'Lisbon', to: 'Oslo' }),
      ],
    },
  ],
});
