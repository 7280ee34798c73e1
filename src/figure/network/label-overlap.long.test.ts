/** Messages pass over words, and may not stay on them: for every lesson, on a laptop, in a low window and on a phone. */
import { expect, it } from 'vitest';
import { nullTicker, Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { getDiagramSizes } from '../diagram-sizes';
import { type Box, coveredOn, overlap } from './boxes';
import { saidIn } from './labels';
import { computeLayout, getMapDistanceKm, getQueueNodes, type Layout } from './layout';
import { boxOf, getLabelBoxes, getMovingTokens, placePausedTokens } from './paused-tokens';
import type { Token } from './scene';
import { measured } from './track';

const found = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });
const lessons = Object.values(found).map(({ default: data }): Scenario => schema.parse(data));

const MOMENTS = 40;
/** Of the run. */
const MOST = 0.6;

/** How many messages lie on words, those of other messages included. The line of a text is higher than its letters. */
function onWords(tokens: readonly Token[], words: readonly Box[]): number {
  const others = (token: Token) => tokens.filter((other) => other !== token && other.label !== '').map(boxOf);
  return tokens.filter((token) => [...words, ...others(token)].some((box) => overlap(box, boxOf(token), -2)))
    .length;
}

/** For which part of the run each label is covered, of those that are covered too long. */
function coveredIn(player: Player, layout: Layout): readonly string[] {
  const timeScale = player.timeScale();
  const times = new Map<string, number>();
  for (let i = 0; i <= MOMENTS; i++) {
    const at = Math.round(timeScale.timeAt((timeScale.lengthMs * i) / MOMENTS));
    player.seek(at);
    const view = player.view();
    expect(
      onWords(placePausedTokens(player, layout, view, at), getLabelBoxes(player, layout, view)),
      `paused at ${at} µs, ${layout.width} × ${layout.height}`,
    ).toBe(0);
    const boxes = getMovingTokens(player, layout, view, at).map(boxOf);
    for (const { key, box } of saidIn(player, layout, view).labels) {
      // The line of a text is higher than its letters.
      if (boxes.some((other) => overlap(box, other, -3))) times.set(key, (times.get(key) ?? 0) + 1);
    }
  }
  return [...times].filter(([, n]) => n > MOST * MOMENTS).map(([key, n]) => `${key}: ${n} of ${MOMENTS}`);
}

it.each(lessons.map((scenario) => [scenario.name, scenario] as const))(
  'in %s, what nodes say can be read while messages pass, and everything when you pause',
  async (_, scenario) => {
    const module = await loadProtocol(scenario.protocol);
    const player = new Player({ scenario, module, ticker: nullTicker });
    player.seek(player.timeScale().end);
    const seen = { queueNodes: getQueueNodes(player), km: getMapDistanceKm(player) };
    const { preferred, shortWindow, phone } = getDiagramSizes(scenario).network;
    for (const [width, height] of [
      [672, preferred],
      [672, shortWindow],
      [390, phone],
    ] as const) {
      const layout = computeLayout(scenario, width, height, seen);
      expect(coveredIn(player, layout), `${width} × ${height}`).toEqual([]);
    }
  },
);

it('words on a link are covered for as long as a message passes them, and words beside it never', () => {
  const track = measured([
    { x: 0, y: 50 },
    { x: 100, y: 50 },
  ]);
  const words = { x: 40, y: 42, width: 20, height: 16 };
  expect(coveredOn(track, words)).toBeCloseTo(0.8);
  expect(coveredOn(track, { ...words, y: 65 })).toBe(0);
});

it('four vote requests that leave together would cover each other, and at rest they are all still there', async () => {
  const scenario = lessons.find(({ protocol }) => protocol === 'raft') as Scenario;
  const player = new Player({ scenario, module: await loadProtocol('raft'), ticker: nullTicker });
  while (player.view().messages.length < 4) player.step();
  const [view, layout] = [player.view(), computeLayout(scenario, 390, 190)];
  const words = getLabelBoxes(player, layout, view);
  const moving = getMovingTokens(player, layout, view, view.at);
  const still = placePausedTokens(player, layout, view, view.at);
  expect(onWords(moving, words)).toBeGreaterThan(0);
  expect(onWords(still, words)).toBe(0);
  expect(still.map(({ key }) => key)).toEqual(moving.map(({ key }) => key));
});
