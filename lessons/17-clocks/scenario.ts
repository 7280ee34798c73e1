import { lamp } from '#/catalogue/time/systems/lamp';
import { adapt, cut, lose, message, ms, type World, ways } from '#/course/author';

export default adapt(lamp, {
  name: 'clocks',
  title: 'One lamp, two clocks',
  summary:
    'Two replicas, A and B, store whether a lamp is on. Each gives a write the time of its own clock, and of two writes keeps the one with the later timestamp. Ann turns the lamp on at A, and 60 ms later off at B. Then Bob looks at B.',
  front: ['b-clock', 'a-clock', 'gap'],
  until: { type: 'completed', op: 'bob-looks' },
});

/** Both clocks are right. */
export const right: World = {};
export const bSlow: World = { knobs: { 'b-clock': -120 } };
export const bFast: World = { knobs: { 'b-clock': 120 } };
export const aFast: World = { knobs: { 'a-clock': 120 } };
export const bothSlow: World = { knobs: { 'a-clock': -120, 'b-clock': -120 } };
/** Each is wrong by 120 ms, and together they are 240 ms apart. */
export const pulledApart: World = { knobs: { 'a-clock': 120, 'b-clock': -120 } };

export const withGap = (world: World, gap: number): World => ({ knobs: { ...world.knobs, gap } });

const between = ways('A', 'B');
export const cutAndRight: World = { script: [{ at: 300 * ms, command: cut(between) }] };

/** Ann never hears that “off” is done. */
export const answerLost: World = { script: [lose(message('B', 'ann', 'done'), 10 * ms)] };

export const bSlower: World = { knobs: { 'b-clock': -130 } };
