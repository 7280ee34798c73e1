/** What lanes would like to say beside what they draw, the most important first. */

import type { Scenario } from '#/scenario/schema/scenario';
import { formatKind } from '../../format/names';
import type { Arrow, XY } from '../events/arrows';
import { dedupeLabels, type LabelCandidate, type LabelPosition } from '../events/place-labels';
import type { CutBand, LaneRun } from '../events/span-layout';
import type { Axis } from './axis';
import type { NodeStatusHistory } from './node-status';
import type { Row } from './rows';

const LOST: Readonly<Record<string, string>> = {
  'queue full': 'queue full',
  'receiver down': 'node is down',
};

/** Where more are lost, the picture is about how many, and names would only cover it. */
const MOST_NAMED = 4;

/** A lost message: what it was, or at least that it is lost. Of several side by side, one says it for all. */
export function getLossLabels(arrows: readonly Arrow[], scenario: Scenario): readonly LabelCandidate[] {
  const down = new Set<string>();
  const candidates = arrows.flatMap(({ entry, journey, points, status }): LabelCandidate[] => {
    if (status !== 'dropped' || !journey.end) return [];
    const [x, y] = points.at(-1) as XY;
    const short = LOST[journey.end.how] ?? 'lost';
    // That a node is down is said once, and not beside each message that it misses.
    if (journey.end.how === 'receiver down') {
      if (down.has(journey.to)) return [];
      down.add(journey.to);
    }
    const texts = short === 'lost' ? [`${formatKind(scenario, journey.kind)} lost`, short] : [short];
    const positions = texts.flatMap((text): LabelPosition[] => [
      { text, x: x + 11, y: y + 5, anchor: 'start' },
      { text, x: x - 11, y: y + 5, anchor: 'end' },
      { text, x, y: y + 20, anchor: 'middle' },
      { text, x, y: y - 10, anchor: 'middle' },
    ]);
    return [{ key: `x${entry}`, hue: 'vermilion', entry, weight: 70, positions }];
  });
  return candidates.length > MOST_NAMED ? candidates.slice(0, 1) : dedupeLabels(candidates);
}

/** What changed, beside the moment at which it did. */
export function getChangeLabels(
  changes: NodeStatusHistory['changes'],
  rows: readonly Row[],
  viewport: Axis,
): readonly LabelCandidate[] {
  return changes.flatMap(({ entry, at, node, text }): LabelCandidate[] => {
    const [x, y] = [viewport.x(at), rows.find(({ id }) => id === node)?.y];
    if (y === undefined || x < viewport.left || x > viewport.right) return [];
    const positions = [6, 24, 48].flatMap((by): LabelPosition[] => [
      { text, x: x + by, y: y - 5, anchor: 'start' },
      { text, x: x - by, y: y - 5, anchor: 'end' },
      { text, x: x + by, y: y + 15, anchor: 'start' },
      { text, x: x - by, y: y + 15, anchor: 'end' },
    ]);
    return [{ key: `v${entry}`, hue: 'ink', entry, weight: 80, positions }];
  });
}

export function getCutLabels(
  cuts: readonly CutBand[],
  viewport: Axis,
  top: number,
  bottom: number,
): readonly LabelCandidate[] {
  return cuts.map(({ entry, x1 }) => {
    const x = Math.max(x1, viewport.left) + 7;
    const positions = [top + 10, bottom - 2, (top + bottom) / 2].flatMap((y): LabelPosition[] => [
      { text: 'network cut', x, y, anchor: 'start' },
      { text: 'cut', x, y, anchor: 'start' },
    ]);
    return { key: `b${entry}`, hue: 'plum', entry, weight: 40, positions };
  });
}

export function getIdleLabels(runs: readonly LaneRun[], viewport: Axis): readonly LabelCandidate[] {
  return runs.flatMap(({ entry, how, x1, y }): LabelCandidate[] => {
    if (how === 'running') return [];
    const x = Math.max(x1, viewport.left) + 14;
    const beside = how === 'paused' ? [-9, 20] : [-6, 16];
    const positions: LabelPosition[] = beside.map((by) => ({ text: how, x, y: y + by, anchor: 'start' }));
    return [{ key: `d${entry}`, hue: 'slate', entry, weight: 60, positions }];
  });
}
