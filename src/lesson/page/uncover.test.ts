import { expect, it } from 'vitest';
import { wayOff } from './uncover';

const figure = { top: 8, bottom: 658 };

it('moves a wide section off the figure, up or down, whichever side the reader is on', () => {
  expect(wayOff(figure, [{ top: -300, bottom: 108, before: true }])).toBe(100);
  expect(wayOff(figure, [{ top: 600, bottom: 1400, before: false }])).toBe(-58);
});

it('stays where the figure is whole already', () => {
  expect(wayOff(figure, [])).toBe(0);
  expect(wayOff(figure, [{ top: -500, bottom: 8, before: true }])).toBe(0);
  expect(wayOff(figure, [{ top: 658, bottom: 1400, before: false }])).toBe(0);
});
