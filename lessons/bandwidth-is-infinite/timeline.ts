import { defineTimeline, second } from '#/course/author';
import { isBurnt } from './conditions';

const SAMPLES = [20, 40, 60].map((message) => ({ type: 'sent', kind: 'picture', message }) as const);

/** Shows that each picture travels longer than the one before, until Sam sees “done” when the pizza is burnt. */
export default defineTimeline({
  lanes: { camera: 'Camera', tablet: 'Tablet' },
  untilUs: 100 * second,
  arrows: [
    { on: { type: 'sent', contains: 'pizza done' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'take out' }, label: '' },
    { on: { type: 'sent', kind: 'picture', message: 1 }, label: '' },
    ...SAMPLES.map((on) => ({ on, label: '' })),
  ],
  bars: [
    {
      from: { type: 'sent', contains: 'pizza done' },
      until: [{ type: 'sent', kind: 'picture' }, { type: 'crashed' }],
      label: 'still good',
      tone: 'ok',
    },
  ],
  marks: [
    ...SAMPLES.map((on) => ({ on, label: `picture ${on.message}` })),
    { on: { type: 'sent', contains: 'pizza done', nth: 1 }, label: 'done', tone: 'ok' },
    { on: { type: 'sent', contains: 'pizza burnt', nth: 1 }, label: 'burnt', tone: 'harm', when: [isBurnt] },
    { on: { type: 'persisted', key: 'seen' }, label: '“Take it out”' },
  ],
});
