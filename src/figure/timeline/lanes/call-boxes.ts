/** Calls as boxes on the lanes of those who made them, and what they say. Pure; CSS pixels. */

import type { LaneLabels } from '#/protocols';
import { isInSight } from '../events/arrows';
import { formatOperationWithResult } from '../events/operation-labels';
import type { LabelCandidate, LabelPosition } from '../events/place-labels';
import { textWidth } from '../events/text-width';
import { type CallSpan, endWithin, type TraceSpans } from '../events/trace-spans';
import { type Axis, type Stretch, wholeStretches } from './axis';
import { BOX, type Row } from './rows';

export interface CallBox {
  readonly entry: number;
  readonly endEntry: number | null;
  readonly x1: number;
  /** Null while it lasts: drawn as far as the head. */
  readonly x2: number | null;
  readonly y: number;
  readonly height: number;
  readonly call: CallSpan;
  readonly outcome: 'open' | 'ok' | 'failed' | 'unknown';
  /** What it says, the longest first. */
  readonly texts: readonly string[];
  /** What of that has room in its box between two folds, and the middle of that room; null where nothing has. */
  readonly inside: { readonly text: string; readonly x: number } | null;
}

interface Said {
  /** Whether calls are operations on a shared object. */
  readonly shared: boolean;
  readonly callText?: LaneLabels['call'] | undefined;
}

interface Scene {
  readonly story: TraceSpans;
  readonly entries: number;
  readonly viewport: Axis;
}

export function callBoxes({ story, entries, viewport }: Scene, rows: readonly Row[], said: Said): CallBox[] {
  const found: CallBox[] = [];
  const gap = Math.min(...rows.slice(1).map((row, i) => row.y - (rows[i] as Row).y), BOX * 2);
  const height = Math.min(BOX, Math.max(15, gap - 2));
  for (const call of story.calls) {
    if (call.entry >= entries) break;
    const end = endWithin(call.end, entries);
    const row = rows.find(({ id }) => id === call.node);
    if (!row || !isInSight(viewport, call.at, end?.at ?? Number.MAX_SAFE_INTEGER)) continue;
    const [x1, x2] = [viewport.x(call.at), end && viewport.x(end.at)];
    const outcome = end?.outcome ?? 'open';
    const texts = textsOf(call, outcome, said);
    found.push({
      ...{ entry: call.entry, endEntry: end?.entry ?? null, x1, x2 },
      ...{ y: row.side < 0 ? row.y - height - 1 : row.y + 1, height, call, outcome, texts },
      inside: x2 === null ? null : insideOf(texts, wholeStretches(viewport, x1, x2)),
    });
  }
  return found;
}

export const SIZE = 14;

function insideOf(texts: readonly string[], stretches: readonly Stretch[]): CallBox['inside'] {
  const widest = stretches.reduce((a, b) => (b.x2 - b.x1 > a.x2 - a.x1 ? b : a), { x1: 0, x2: 0 });
  const text = texts.find((one) => textWidth(one, SIZE) <= widest.x2 - widest.x1 - 6);
  return text === undefined ? null : { text, x: (widest.x1 + widest.x2) / 2 };
}

/** The protocol's own words first. */
function textsOf(call: CallSpan, outcome: CallBox['outcome'], { shared, callText }: Said): readonly string[] {
  const own = callText?.(call, outcome === 'ok' ? (call.end?.observation ?? null) : null);
  if (own && outcome !== 'unknown') return [own, own.split(' ').at(-1) as string];
  const said =
    own ??
    formatOperationWithResult(call, shared && outcome === 'ok' ? (call.end?.observation ?? null) : null);
  return outcome === 'unknown' ? [`${said}: unknown`, 'unknown', '?'] : [said, call.f];
}

/** Where a line of text stands in a box. */
export const baseIn = (y: number, height: number): number => y + height / 2 + SIZE * 0.35;

/** So far from its box that it doesn't touch the end of an arrow there. */
const ASIDE = 8;

/** What has no room in its box stands after it, or before. */
export function getCallLabels(calls: readonly CallBox[], viewport: Axis): readonly LabelCandidate[] {
  return calls.flatMap(({ entry, x1, x2, y, height, texts, inside }): LabelCandidate[] => {
    if (inside !== null) return [];
    const base = baseIn(y, height);
    const [from, to] = [Math.max(x1, viewport.left), Math.min(x2 ?? viewport.right, viewport.right)];
    const positions = texts.flatMap((text): LabelPosition[] => {
      const before: LabelPosition = { text, x: from - ASIDE, y: base, anchor: 'end' };
      return x2 === null ? [before] : [{ text, x: to + ASIDE, y: base, anchor: 'start' }, before];
    });
    return [{ key: `c${entry}`, entry, weight: 90, hue: 'ink', positions }];
  });
}
