/** One drawing of a person, in five moods. Each mood has its own outline, so it reads without colour. */

import type { Mood, Point } from '#/engine/contracts';
import { type Colour, circlePath, group, path, type Shape } from './shapes';

/** The paths have their origin in the middle of the head, and fit a square of this size. */
const GRID = 82;
const HEAD_ABOVE_CENTRE = 5;

// People keep their colours in both themes.
const INK = '#1b2027';
const WHITE = '#ffffff';
const SKINS = { pale: '#f5d0b0', light: '#eebd98', tan: '#dca67a', brown: '#c48a5e', dark: '#a8704a' };
const HAIRS = { black: '#2c2a33', brown: '#63371f', fair: '#a86d1f', red: '#b5532a', grey: '#737b87' };
const SHIRTS = {
  blue: '#2f56c0',
  gold: '#b8890a',
  green: '#12836e',
  grey: '#5c6472',
  pink: '#c9628a',
  sky: '#3d97c4',
  olive: '#74903a',
};
const HAIRCUTS = {
  bob: 'M-19 17Q-27 16-25-2-24-26 0-26T25-2Q27 16 19 17 22-6 9-14-2-8-17-9-21 2-19 17z',
  bun: 'M-22 1Q-24.5-20-8-23.3A9 9 0 1 1 8-23.3Q24.5-20 22 1 18-12 0-15-18-12-22 1z',
  crop: 'M-22 0Q-27-22-6-25L16-27 15-22Q25-17 22 0L16-13Q0-8-16-12z',
  curls:
    'M-22 0a8 8 0 0 1-1-14 9 9 0 0 1 13-10 12 12 0 0 1 20 0 9 9 0 0 1 13 10 8 8 0 0 1-1 14Q18-13 0-13T-22 0z',
};
const CHEF_HAT = 'M-19-11v-8a8 8 0 1 1 8-12 15 15 0 0 1 22 0 8 8 0 1 1 8 12v8Q0-15-19-11z';

interface Look {
  readonly skin: Colour;
  readonly hair: Colour;
  /** A path. */
  readonly haircut: string;
  readonly shirt: Colour;
}

/** The people who return throughout the course. */
const CAST: ReadonlyMap<string, Look> = new Map([
  ['Nora', { skin: SKINS.light, hair: HAIRS.brown, haircut: HAIRCUTS.bob, shirt: SHIRTS.blue }],
  ['Bob', { skin: SKINS.pale, hair: HAIRS.fair, haircut: HAIRCUTS.crop, shirt: SHIRTS.gold }],
  ['Alice', { skin: SKINS.brown, hair: HAIRS.black, haircut: HAIRCUTS.bun, shirt: SHIRTS.green }],
  ['Bank', { skin: SKINS.tan, hair: HAIRS.grey, haircut: HAIRCUTS.crop, shirt: SHIRTS.grey }],
  ['Ann', { skin: SKINS.pale, hair: HAIRS.red, haircut: HAIRCUTS.bob, shirt: SHIRTS.green }],
  ['Ben', { skin: SKINS.dark, hair: HAIRS.black, haircut: HAIRCUTS.curls, shirt: SHIRTS.sky }],
  ['Cem', { skin: SKINS.tan, hair: HAIRS.black, haircut: HAIRCUTS.crop, shirt: SHIRTS.olive }],
  ['Cleo', { skin: SKINS.brown, hair: HAIRS.brown, haircut: HAIRCUTS.bun, shirt: SHIRTS.pink }],
  ['Dan', { skin: SKINS.pale, hair: HAIRS.brown, haircut: HAIRCUTS.crop, shirt: SHIRTS.blue }],
  ['Kim', { skin: SKINS.light, hair: HAIRS.black, haircut: HAIRCUTS.bob, shirt: SHIRTS.pink }],
  ['Leo', { skin: SKINS.light, hair: HAIRS.fair, haircut: HAIRCUTS.curls, shirt: SHIRTS.olive }],
  ['Ivy', { skin: SKINS.tan, hair: HAIRS.brown, haircut: HAIRCUTS.bun, shirt: SHIRTS.gold }],
  ['Raj', { skin: SKINS.brown, hair: HAIRS.black, haircut: HAIRCUTS.crop, shirt: SHIRTS.sky }],
  ['Cook', { skin: SKINS.brown, hair: WHITE, haircut: CHEF_HAT, shirt: SHIRTS.grey }],
  ['Thief', { skin: SKINS.pale, hair: HAIRS.black, haircut: HAIRCUTS.crop, shirt: SHIRTS.grey }],
  ['Sam', { skin: SKINS.tan, hair: WHITE, haircut: CHEF_HAT, shirt: SHIRTS.grey }],
]);

/** Derives a look from a hash of the name. */
function createLook(name: string): Look {
  const hash = [...name].reduce((sum, letter) => ((sum + letter.charCodeAt(0)) * 7919) % 1_000_003, 0);
  function pick(options: Readonly<Record<string, string>>, divisor: number): string {
    const values = Object.values(options);
    return values[Math.floor(hash / divisor) % values.length] as string;
  }
  return {
    shirt: pick(SHIRTS, 1),
    haircut: pick(HAIRCUTS, 7),
    skin: pick(SKINS, 28),
    hair: pick(HAIRS, 140),
  };
}

const line = (d: string, stroke: Colour, width = 2.5) => path(d, { stroke, width });

const discs = (points: readonly Point[], radius: number, fill: Colour) =>
  path(points.map((at) => circlePath(at, radius)).join(''), { fill });

/** Returns a point and its mirror image, as for two eyes. */
const mirror = (x: number, y: number): readonly Point[] => [
  [-x, y],
  [x, y],
];

function drawPose({ skin, hair, haircut, shirt }: Look, mood: Mood): readonly Shape[] {
  const body = [
    path('M-21 46V40Q-21 20 0 20T21 40v6z', { fill: shirt }),
    discs([[0, 0]], 22, skin),
    // The rim sets dark hair off from a dark background, and a white hat from a light one.
    path(haircut, { fill: hair, stroke: '--slate', width: 0.7 }),
  ];
  switch (mood) {
    case 'calm':
      return [...body, line('M-7 2v1m14-1v1', INK, 5), line('M-4 12q4 2 8 0', INK)];
    case 'waiting':
      return [
        ...body,
        discs(mirror(8, 2), 5.5, WHITE),
        line('M-6 1v1m15.5-1v1', INK, 5),
        line('M-14 30-28 41-21 22', shirt, 9),
        discs([[-19, 17]], 6, skin),
        path(circlePath([30, -17], 10), { fill: '#f6cb5a', stroke: '#7f5a00', width: 1.5 }),
        line('M-3 14h7M30-22v5h4', INK, 2.2),
      ];
    case 'pleased':
      return [
        line('M-14 31-31 15M14 31 31 15', shirt, 9),
        ...body,
        discs(mirror(33, 12), 5.5, skin),
        line('M-12 3q4-6 8 0m8 0q4-6 8 0', INK),
        path('M-9 8H9A9 9 0 0 1-9 8', { fill: INK }),
      ];
    case 'annoyed':
      return [
        ...body,
        line('M-17 28-26 39H26L17 28', shirt, 9),
        line('M-15 40 13 34M15 40-13 34', skin, 6),
        line('M-7 4v1m14-1v1', INK, 5),
        line('M-13-4l9 3m17-3-9 3M-6 15q6-6 12 0', INK),
      ];
    case 'upset':
      return [
        line('M-14 32-32 22-26 6M14 32 32 22 26 6', shirt, 9),
        ...body,
        discs(mirror(25, 3), 5.5, skin),
        line('M-7 3v1m14-1v1', INK, 5),
        line('M-13-2l8-4m18 4-8-4', INK, 2.2),
        path('M-8 18A8 8 0 0 1 8 18Q0 16-8 18', { fill: INK }),
        line('M-30-15l-7-4M30-15l7-4M-26-26l-5-6M26-26l5-6', '--vermilion', 3),
      ];
  }
}

/**
 * Draws a person from the chest up.
 * @param name Decides the look. Any name works, and always gives the same person.
 * @param at The centre of the square that the drawing fits.
 * @param size The side of that square. A mood is readable from about 30 px.
 */
export function drawPerson(name: string, mood: Mood, [x, y]: Point, size: number): Shape {
  const scale = size / GRID;
  return group([x, y - HEAD_ABOVE_CENTRE * scale], drawPose(CAST.get(name) ?? createLook(name), mood), {
    scale,
  });
}
