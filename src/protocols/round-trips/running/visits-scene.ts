/** The server in London, the dishes on Nora's phone, and a bar that splits her latest wait into work and travel. */

import type { Mark, Mood, SceneRun } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { MenuMessages } from '../roles';
import { getDishGlyph } from '../scene';
import { describeLocation, getDistanceKm } from '../spec';
import { formatWait, isSlow, type VisitResult } from './explain-visit';
import { HEDGE_US, PATIENCE_US } from './roles';
import type { VisitFacts } from './visits-judge';

const BAR = { type: 'token', align: 'start', height: 14 } as const;
const BAR_X = 8;
const BAR_Y = 146;
const BAR_WIDTH = 364;
const CAPTION_Y = 167;

function getMood({ isLoading, latest }: VisitFacts): Mood {
  if (isLoading || !latest) return 'waiting';
  return isSlow(latest) ? 'annoyed' : 'pleased';
}

function drawDishes({ dishCount, loadedDishes }: VisitFacts, { at }: SceneRun): Mark[] {
  const columns = Math.max(3, Math.ceil(Math.sqrt(0.75 * dishCount)));
  const step = 66 / columns;
  const top = (1 - Math.ceil(dishCount / columns)) / 2;
  return Array.from({ length: dishCount }, (_, i) => ({
    type: 'glyph',
    node: 'phone',
    at: at('phone', step * ((i % columns) - (columns - 1) / 2), step * (top + Math.floor(i / columns))),
    glyph: getDishGlyph(i + 1),
    size: 0.85 * step,
    count: Number(loadedDishes.includes(i + 1)),
    alt: i === 0 ? `${loadedDishes.length} of ${dishCount} dishes` : '',
  }));
}

function drawWait({ isLoaded, isRescued, waitUs, workUs }: VisitResult): Mark[] {
  const tryUs = waitUs - (isRescued ? HEDGE_US : 0);
  const caption = { type: 'text', size: 15, align: 'start' } as const;
  const track: Mark = { ...BAR, at: [BAR_X, BAR_Y], width: BAR_WIDTH, look: 'tint' };
  if (!isLoaded)
    return [track, { ...caption, at: [BAR_X, CAPTION_Y], text: 'Last menu: Nora gave up', tone: 'failed' }];
  const getWidth = (us: number) => Math.max(2, (BAR_WIDTH * us) / PATIENCE_US);
  return [
    track,
    { ...BAR, at: [BAR_X, BAR_Y], width: getWidth(tryUs), look: 'solid', tone: 'waiting' },
    { ...BAR, at: [BAR_X, BAR_Y], width: getWidth(workUs), look: 'solid', tone: 'stored' },
    { ...caption, at: [BAR_X, CAPTION_Y], text: isRescued ? 'Second try:' : 'Last menu:' },
    { ...caption, at: [100, CAPTION_Y], text: `${formatWait(workUs)} of work`, tone: 'stored' },
    { ...caption, at: [226, CAPTION_Y], text: `${formatWait(tryUs - workUs)} of travel`, tone: 'waiting' },
  ];
}

export const visitsScene: RunningSystem<VisitFacts>['scene'] = {
  size: [380, 178],
  place: () => ({
    server: { at: [46, 58], shape: 'box', size: [76, 64] },
    phone: { at: [286, 58], shape: 'box', size: [74, 96] },
  }),
  draw: (facts, run) => [
    { type: 'text', node: 'server', at: run.at('server', 0, -10), text: 'Server', size: 15 },
    { type: 'text', node: 'server', at: run.at('server', 0, 11), text: 'London', size: 15, isLight: true },
    ...drawDishes(facts, run),
    { type: 'person', node: 'phone', at: run.at('phone', 66), name: 'Nora', mood: getMood(facts), size: 48 },
    {
      type: 'text',
      node: 'phone',
      at: [372, 121],
      text: `Nora ${describeLocation(getDistanceKm(run.view))}`,
      size: 15,
      align: 'end',
    },
    ...(facts.latest ? drawWait(facts.latest) : []),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<MenuMessages>(message);
    if (kind === 'request') return { tone: 'plain' };
    if (body.count > 1) return { text: `${body.count} dishes`, tone: 'stored', look: 'solid', size: 15 };
    return { glyph: getDishGlyph(body.from), size: 26 };
  },
};
