import { ms, now, registerHistory, run } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import * as variants from './scenario';

const lanes = ['alice', 'A', 'B', 'bob'];
const aliceIsDone = { type: 'completed', op: 'alice-writes' } as const;
const bobIsDone = { type: 'completed', op: 'bob-reads' } as const;
const writing = {
  text: 'writes 1',
  tone: 'stored',
  from: { type: 'invoked', op: 'alice-writes' },
  until: aliceIsDone,
} as const;
const reading = { from: { type: 'invoked', op: 'bob-reads' }, until: bobIsDone } as const;

const OVERLAPPING = [0, 10, 20, 30, 40];
const AFTERWARDS = [60, 70, 80];

export const oneMoment = picture.history({
  controls: {
    start: control.slider('Bob starts at', [...OVERLAPPING, ...AFTERWARDS], { start: 30, unit: 'ms' }),
  },
  drag: { control: 'start', client: 'Bob' },
  history: ({ start }) => ({ run: { knobs: { 'bob-start': start } } }),
  verdict: ({ isAllowed, explanation }) =>
    isAllowed
      ? ['Linearizable.', explanation]
      : ['Not linearizable.', 'Bob’s point is always after Alice’s point, so a single lamp would say 1.'],
  caption:
    'While the bars overlap, Bob’s point can come first. Drag his bar by its label past the end of Alice’s, and his 0 becomes impossible.',
  checks: [
    { expect: [run.returns('bob-reads', 0)] },
    { at: { start: OVERLAPPING }, expect: [run.hasStatus('ok')] },
    { at: { start: AFTERWARDS }, expect: [run.hasStatus('violated')] },
  ],
});

const BEFORE_ALICE_READS = [14, 18, 22, 26, 30, 34, 38];
const AFTER_ALICE_READS = [50, 54, 58];

export const noWayBack = picture.history({
  controls: {
    start: control.slider('Bob starts at', [...BEFORE_ALICE_READS, ...AFTER_ALICE_READS], { start: 54 }),
  },
  drag: { control: 'start', client: 'Bob' },
  history: ({ start }) =>
    registerHistory(0, [
      ['Alice', 'write', 1, 0, null],
      ['Alice later', 'read', 1, 20, 46],
      ['Bob', 'read', 0, start, start + 26],
    ]),
  verdict: ({ isAllowed, explanation }) =>
    isAllowed
      ? ['Linearizable.', explanation]
      : ['Not linearizable.', 'The write’s point would have to be before Alice’s read, and after Bob’s.'],
  caption: 'Move the write’s point, and try to explain both reads. Then drag Bob’s bar to the left.',
  checks: [
    { at: { start: BEFORE_ALICE_READS }, expect: [run.hasStatus('ok')] },
    { at: { start: AFTER_ALICE_READS }, expect: [run.hasStatus('violated')] },
  ],
});

export const unanswered = picture.history({
  controls: { isAnswered: control.toggle('Alice gets an answer') },
  history: ({ isAnswered }) =>
    registerHistory(0, [
      ['Alice', 'write', 1, 0, isAnswered ? 20 : null],
      ['Bob', 'read', 0, 26, 48],
      ['Bob', 'read', 1, 66, 88],
    ]),
  verdict: ({ isAllowed }) =>
    isAllowed
      ? ['Linearizable.', 'The write takes effect late, between Bob’s two reads.']
      : ['Not linearizable.', 'The write has ended before Bob reads 0.'],
  caption: 'The same two reads, with and without an answer to Alice.',
  checks: [
    { at: { isAnswered: false }, expect: [run.hasStatus('ok')] },
    { at: { isAnswered: true }, expect: [run.hasStatus('violated')] },
  ],
});

const getWaitMs = ({ history }: PictureRun): number => {
  const read = history.operations.find(({ f }) => f === 'read');
  if (!read?.completedAt) throw new Error('Bob has no answer.');
  return (read.completedAt - read.invokedAt) / ms;
};

export const askingA = picture.timeline({
  controls: { asksA: control.toggle('B asks A', true) },
  variant: ({ asksA }) => (asksA ? variants.leaderReads : variants.localReads),
  lanes,
  messages: {
    write: 'write 1',
    read: 'read',
    forward: 'value?',
    answer: ({ to, body }) => (to === 'alice' ? 'done' : String((body as { value: number }).value)),
  },
  bands: (facts) => [
    writing,
    facts.status === 'ok'
      ? { ...reading, text: 'reads 1', tone: 'ok' }
      : { ...reading, text: 'reads 0', tone: 'harm' },
  ],
  verdict: (facts) =>
    facts.status === 'ok'
      ? ['Linearizable, but slower.', `Bob reads 1, and waits ${getWaitMs(facts)} ms for it.`]
      : ['Fast, but not linearizable.', `Bob reads 0, and waits ${getWaitMs(facts)} ms for it.`],
  caption: 'The update from A to B isn’t drawn.',
  checks: [
    { at: { asksA: true }, expect: [run.hasStatus('ok'), run.returns('bob-reads', 1)] },
    { at: { asksA: false }, expect: [run.violates('linearizable'), run.returns('bob-reads', 0)] },
  ],
});

export const staleLamp = still({
  checks: [
    {
      quote: 'One way to do it: a cut stops the update,',
      expect: [
        run.has({ type: 'dropped', kind: 'replicate', reason: 'cut' }),
        run.has({ type: 'delivered', kind: 'replicate' }, 0),
      ],
    },
    {
      quote: 'so Alice’s lamp is on',
      expect: [
        run.returns('alice-writes', 1),
        now.stores('A', 'register', { value: 1, versionNumber: 1, writer: 'A' }),
      ],
    },
    {
      quote: 'and Bob’s is off.',
      expect: [run.returns('bob-reads', 0), run.has({ type: 'persisted', node: 'B' }, 0)],
    },
  ],
});
