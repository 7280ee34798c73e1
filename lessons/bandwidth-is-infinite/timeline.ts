import { defineTimeline, second } from '#/course/author';
import { burning, doneIsSent, isBurnt } from './conditions';

const picture = (message: number) => ({ type: 'sent', kind: 'picture', message }) as const;
const SAMPLES = [10, 20, 30, 40, 50, 60, 70].map(picture);

/** Shows that each picture travels longer than the one before, until Sam sees “done” when the pizza is burnt. */
export default defineTimeline({
  lanes: { camera: 'Camera', tablet: 'Tablet' },
  untilUs: 100 * second,
  arrows: [
    { on: doneIsSent, label: '', isDeciding: true, repeats: 'none' },
    { on: { type: 'sent', kind: 'take out' }, label: '' },
    { on: picture(1), label: 'every 10th picture' },
    ...SAMPLES.map((on) => ({ on, label: '' })),
  ],
  bars: [],
  marks: [
    ...SAMPLES.map((on) => ({ on, label: 'raw' })),
    { on: { ...doneIsSent, nth: 1 }, label: 'done', tone: 'ok' },
    { on: { ...burning, nth: 1 }, label: 'burnt', tone: 'harm', when: [isBurnt] },
    { on: { type: 'persisted', key: 'seen' }, label: '“Take it out”' },
  ],
});
