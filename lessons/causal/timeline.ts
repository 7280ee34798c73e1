import { defineTimeline, second } from '#/course/author';
import { bobHeldQuestion, cemHeldAnswer, isDeleted } from './conditions';
import { ANSWER, PROPOSAL, postDelivery, QUESTION, screenUpdate } from './scenario';

const post = (contains: string) => ({ type: 'sent', kind: 'post', contains }) as const;
const shows = (node: string, text: string) => ({ ...screenUpdate(text, node), nth: 1 });

/** Shows the race to Cem between Ann's question and Bob's answer, and whether Cem has the question when he sees the answer. */
export default defineTimeline({
  lanes: { Ann: 'Ann', Bob: 'Bob', Cem: 'Cem' },
  untilUs: 9 * second,
  arrows: [
    { on: { ...post(QUESTION), to: 'Cem' }, isDeciding: true },
    { on: { ...post(ANSWER), to: 'Cem' }, isDeciding: true },
    ...[PROPOSAL, QUESTION, ANSWER].map((text) => ({ on: post(text) })),
  ],
  bars: [{ from: screenUpdate(QUESTION), until: [], label: 'has “Still used?”', tone: 'ok' }],
  marks: [
    { on: shows('Ann', QUESTION), label: 'asks' },
    { on: shows('Bob', ANSWER), label: 'answers' },
    { on: shows('Cem', ANSWER), label: 'sees “Yes.”' },
    { on: shows('Cem', 'Deleted.'), label: 'deletes', tone: 'harm', when: [isDeleted] },
    { on: { ...postDelivery(ANSWER), nth: 1 }, label: 'held back', tone: 'waiting', when: cemHeldAnswer },
    {
      on: { ...postDelivery(QUESTION, 'Bob'), nth: 1 },
      label: 'held back',
      tone: 'waiting',
      when: bobHeldQuestion,
    },
  ],
});
