import { cut, lose, message, ms, ways } from '#/author';
import type { World } from '#/scenarios';

/** Both clocks are right. */
export const right: World = {};
export const bSlow: World = { knobs: { 'b-clock': -120 } };
export const bFast: World = { knobs: { 'b-clock': 120 } };
export const aFast: World = { knobs: { 'a-clock': 120 } };
export const bothSlow: World = { knobs: { 'a-clock': -120, 'b-clock': -120 } };
export const bALittleSlow: World = { knobs: { 'b-clock': -30 } };
/** Each is wrong by 120 ms, and together they are 240 ms apart. */
export const pulledApart: World = { knobs: { 'a-clock': 120, 'b-clock': -120 } };

export const withGap = (world: World, gap: number): World => ({ knobs: { ...world.knobs, gap } });

const between = ways('A', 'B');
export const cutAndRight: World = { script: [{ at: 300 * ms, command: cut(between) }] };

/** Ann never hears that “off” is done. */
export const answerLost: World = { script: [lose(message('B', 'ann', 'done'), 10 * ms)] };
