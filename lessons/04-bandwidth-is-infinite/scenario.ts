/** Sam watches the oven on a tablet, in pictures that are a little larger than the link can carry. */

import pizzaCamera from '#/catalogue/live-updates/scenarios/pizza-camera';
import { adapt, rule, second, type World } from '#/course/author';

export default adapt(pizzaCamera, {
  name: 'bandwidth-is-infinite',
  press: [],
  title: 'A camera over the oven',
  summary:
    'A camera sends one picture of 150 kB per second over a link that carries 125 kB per second. Pictures that can’t leave yet wait in a buffer. The pizza is done after 80 s and burnt after 90 s.',
  nodes: [
    { id: 'camera', role: 'source', label: 'Camera', x: 18, y: 50 },
    { id: 'tablet', role: 'screen', label: 'Sam', x: 82, y: 50 },
  ],
  knobs: {
    picture: { label: 'Picture size', help: 'The camera sends one picture per second.', default: 150 },
    link: { label: 'Bandwidth', help: 'How much data the link carries per second.' },
    buffer: { label: 'Buffer size' },
  },
  until: { type: 'persisted', key: 'seen' },
  results: {
    'no picture': 'Sam is waiting for the first picture.',
    baking: 'Sam sees the oven as it was {behind} s ago.',
    'done, not seen': 'The pizza is done. Sam still sees second {shown}.',
    'burnt, not seen': 'The pizza is burnt. Sam still sees second {shown}.',
    saved: 'Sam saw the finished pizza {late} s late. It’s good.',
    burnt: 'Sam saw the finished pizza {late} s late. It’s burnt.',
  },
});

// Pictures have 150 kB unless a world says otherwise.
export const sharp: World = {};
export const small: World = { knobs: { picture: 120 } };
export const aLittleSmaller: World = { knobs: { picture: 140 } };
export const muchSharper: World = { knobs: { picture: 175 } };
export const withBuffer = (buffer: number): World => ({ knobs: { buffer } });
export const shortBuffer = withBuffer(2);

/** Twice the pictures, and twice the link. */
export const bothDoubled: World = { knobs: { picture: 300, link: 250 } };
export const linkDoubled: World = { knobs: { link: 250 } };

const carries = (kB: number) =>
  rule([{ from: 'camera', to: 'tablet' }], {
    bandwidth: { bytesPerSecond: kB * 1000, queueLimit: 100 },
  });

/** For ten seconds the link carries much less than usual. */
const slowFor10s = (usual: number): World => ({
  knobs: { link: usual },
  script: [
    { at: 20 * second, command: carries(50) },
    { at: 30 * second, command: carries(usual) },
  ],
});
export const burst = slowFor10s(250);
export const burstWithoutRoom = slowFor10s(150);

export const slowLink: World = { knobs: { link: 80 } };
