import { invoke, ms, now, numbers, run } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import type { EntryOf } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { Post } from '#/protocols/ordered-broadcast/types';
import * as variants from './scenario';

const { ANSWER, QUESTION, postDelivery, screenUpdate } = variants;
const lanes = ['Ann', 'Bob', 'Cem'];

const writes = (from: string, text: string) =>
  ({ type: 'sent', from, kind: 'post', contains: text }) as const;
const getText = ({ body }: EntryOf<'sent'>) => (body as Post).text;

/** The question, and the answer on its way to Cem. */
const isOnPathToCem = (sent: EntryOf<'sent'>) =>
  getText(sent) === QUESTION || (getText(sent) === ANSWER && sent.to === 'Cem');

export const overtaken = picture.timeline({
  variant: variants.immediateDelivery,
  lanes,
  messages: { post: (sent) => (isOnPathToCem(sent) ? getText(sent) : null) },
  notes: [
    {
      at: screenUpdate('Deleted.'),
      title: 'Cem deletes the table.',
      text: 'He has read “Delete it? Yes.”',
      tone: 'harm',
    },
    { at: postDelivery(QUESTION), title: '“Still used?” arrives.', text: 'It took 5 s.' },
  ],
  verdict: () => [
    'The answer overtakes its question.',
    'The path through Bob is faster than the direct one.',
  ],
  caption: 'Every connection keeps its own messages in order, and no message is lost.',
  checks: [{ expect: [variants.answerFirst, run.counts('acted', 1), run.has({ type: 'dropped' }, 0)] }],
});

const quote = (events: readonly { readonly id: string }[]) => formatList(events.map(({ id }) => `“${id}”`));

export const happenedBefore = picture.causality({
  variant: {
    ...variants.causalOrder,
    script: [{ at: 2800 * ms, command: invoke('Cem', 'post', 'Lunch?') }],
  },
  lanes,
  events: {
    'Delete it?': { at: writes('Cem', 'Delete it?') },
    [QUESTION]: { at: writes('Ann', QUESTION) },
    'Lunch?': { at: writes('Cem', 'Lunch?') },
    [ANSWER]: { at: writes('Bob', ANSWER) },
  },
  messages: {
    post: (sent) =>
      ({ 'Delete it?': 'Ann', [QUESTION]: 'Bob', 'Lunch?': 'Bob' })[getText(sent)] === sent.to ? '' : null,
  },
  pick: ANSWER,
  verdict: ({ past, concurrent }, { event }) => [
    past.length > 0 ? `“${event}” depends on ${quote(past)}` : `“${event}” depends on nothing.`,
    concurrent.length > 0
      ? `No path connects it with ${quote(concurrent)}`
      : 'Every other message depends on it.',
  ],
  caption: 'Pick a message to shade its past. Not every arrow is drawn.',
  checks: [
    { at: { event: ANSWER }, expect: numbers({ past: 2, concurrent: 1 }) },
    {
      expect: [
        run.inOrder(writes('Cem', 'Lunch?'), writes('Bob', ANSWER)),
        run.inOrder(writes('Bob', ANSWER), { type: 'delivered', to: 'Bob', contains: 'Lunch?' }),
      ],
    },
  ],
});

const BEFORE_ANSWER = [1.5, 2, 2.5];
const AFTER_DELETION = [4.5, 5, 5.5];

const getHeldMs = (facts: PictureRun) =>
  (Number(facts.find(screenUpdate(ANSWER))?.at) - Number(facts.find(postDelivery(ANSWER))?.at)) / ms;

export const held = picture.causality({
  controls: {
    isCausal: control.toggle('Causal order', true),
    seconds: control.slider('The question takes', [...BEFORE_ANSWER, ...AFTER_DELETION], {
      start: 5,
      unit: 's',
    }),
  },
  drag: { control: 'seconds', event: 'question' },
  variant: ({ isCausal, seconds }) => ({
    knobs: { hold: isCausal ? 'causal' : 'arrival', 'ann-to-cem': seconds },
  }),
  lanes,
  events: {
    [QUESTION]: { at: writes('Ann', QUESTION) },
    [ANSWER]: { at: writes('Bob', ANSWER) },
    deletes: { at: screenUpdate('Deleted.'), tone: 'harm' },
    question: { at: postDelivery(QUESTION), label: 'question arrives' },
  },
  messages: { post: (sent) => (isOnPathToCem(sent) ? '' : null) },
  past: { of: ANSWER, label: 'What Bob had seen when he wrote “Yes.”' },
  waits: [{ text: 'held', from: postDelivery(ANSWER), until: screenUpdate(ANSWER) }],
  outcomes: {
    label: 'In the end',
    get(node, facts) {
      if (node !== 'Cem') return null;
      return facts.number('acted') > 0
        ? { text: 'table deleted', tone: 'harm' }
        : { text: 'table is safe', tone: 'ok' };
    },
  },
  verdict({ run: facts }) {
    if (facts.number('acted') > 0)
      return ['Cem reads the answer alone.', 'His phone shows “Yes.” on arrival, and he deletes the table.'];
    const heldMs = getHeldMs(facts);
    return [
      'Cem reads the question first.',
      heldMs > 0
        ? `His phone holds “Yes.” back for ${heldMs / 1000} s, until the question is there.`
        : 'It arrives first, so nothing has to wait.',
    ];
  },
  caption: 'Drag the arrival of the question, with and without causal order.',
  checks: [
    { at: { isCausal: true }, expect: [variants.questionFirst, run.counts('acted', 0)] },
    { at: { isCausal: false, seconds: BEFORE_ANSWER }, expect: [run.hasStatus('ok')] },
    { at: { isCausal: false, seconds: AFTER_DELETION }, expect: [run.counts('acted', 1)] },
  ],
});

export const missingCauses = still({
  checks: [
    {
      quote: 'Ann and Cem each lack one message',
      expect: [
        now.node('Ann', { durable: { screen: [{ text: 'Still used?' }] } }),
        now.node('Cem', { durable: { screen: [{ text: 'Delete it?' }] } }),
      ],
    },
    {
      quote: 'that Bob had seen.',
      expect: [
        now.node('Bob', {
          durable: { screen: [{ text: 'Delete it?' }, { text: 'Still used?' }, { text: 'Yes.' }] },
        }),
      ],
    },
  ],
});
