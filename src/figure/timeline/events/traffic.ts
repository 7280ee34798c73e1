/**
 * How many messages came to each node, slot by slot: what a tape shows of a run so busy that single arrows would be a
 * blot. Every entry is counted once, also those that are no longer kept; of what was never at hand it knows that.
 */

import type { Entry, Micros } from '#/sim';
import { totalEntryCount } from '#/sim';
import type { Lanes, Viewport } from './viewport';

/** A second of watching has so many slots: shorter than anything drawn, unless one has come very close. */
const SLOTS_A_SECOND = 500;

class Counts {
  private slots = new Uint16Array(256);

  add(slot: number): void {
    if (slot >= this.slots.length) this.grow(slot);
    this.slots[slot] = (this.slots[slot] as number) + 1;
  }

  sum(from: number, to: number): number {
    let sum = 0;
    const end = Math.min(to, this.slots.length);
    for (let i = Math.max(0, from); i < end; i++) sum += this.slots[i] as number;
    return sum;
  }

  /** The first slots alone. */
  upTo(slot: number): Counts {
    const copy = new Counts();
    copy.slots = new Uint16Array(this.slots.length);
    copy.slots.set(this.slots.subarray(0, slot));
    return copy;
  }

  private grow(slot: number): void {
    const slots = new Uint16Array(Math.max(slot + 1, this.slots.length * 2));
    slots.set(this.slots);
    this.slots = slots;
  }
}

/** Entries that have been counted, by id, and the time they cover. */
interface Known {
  readonly fromId: number;
  readonly toId: number;
  readonly fromAt: Micros;
  readonly toAt: Micros;
}

export class Traffic {
  readonly slotUs: Micros;
  private readonly heard = new Map<string, Counts>();
  private readonly lost = new Map<string, Counts>();
  /** In order, with something unknown between any two. */
  private known: readonly Known[] = [];

  constructor(private readonly pace: Micros) {
    this.slotUs = Math.max(1, Math.round(pace / SLOTS_A_SECOND));
  }

  /** Counts what it has not counted yet. */
  readOn(trace: readonly Entry[]): this {
    if (trace.length === 0) return this;
    const first = trace[0] as Entry;
    const [fromId, toId] = [first.id, totalEntryCount(trace)];
    let next = fromId;
    for (const { fromId: from, toId: to } of this.known) {
      if (to <= next) continue;
      if (from >= toId) break;
      this.count(trace, next - fromId, from - fromId);
      next = to;
    }
    this.count(trace, next - fromId, toId - fromId);
    const toAt = (trace.at(-1) as Entry).at;
    this.add({ fromId, toId, fromAt: fromId === 0 ? 0 : first.at, toAt });
    return this;
  }

  /** Messages that came to a node, or were lost on their way to it, from one slot up to another. */
  sum(what: 'heard' | 'lost', node: string, fromSlot: number, toSlot: number): number {
    return this[what].get(node)?.sum(fromSlot, toSlot) ?? 0;
  }

  /** The stretches of time up to a moment of which nothing is known. */
  unknown(until: Micros): readonly (readonly [Micros, Micros])[] {
    const found: (readonly [Micros, Micros])[] = [];
    let at = 0;
    for (const { fromAt, toAt } of this.known) {
      if (fromAt > at && at < until) found.push([at, Math.min(fromAt, until)]);
      at = Math.max(at, toAt);
    }
    return found;
  }

  /** What a branch shares with this one: everything before a time and an entry at which a slot begins. */
  fork(beforeId: number, before: Micros): Traffic {
    const copy = new Traffic(this.pace);
    const slot = Math.floor(before / this.slotUs);
    for (const [node, counts] of this.heard) copy.heard.set(node, counts.upTo(slot));
    for (const [node, counts] of this.lost) copy.lost.set(node, counts.upTo(slot));
    copy.known = this.known
      .filter(({ fromId }) => fromId < beforeId)
      .map((k) => ({ ...k, toId: Math.min(k.toId, beforeId), toAt: Math.min(k.toAt, before) }));
    return copy;
  }

  private count(trace: readonly Entry[], from: number, to: number): void {
    for (let i = from; i < to; i++) {
      const entry = trace[i] as Entry;
      if (entry.type === 'delivered') this.add1(this.heard, entry.to, entry.at);
      else if (entry.type === 'dropped') this.add1(this.lost, entry.to, entry.at);
    }
  }

  private add1(counts: Map<string, Counts>, node: string, at: Micros): void {
    let of = counts.get(node);
    if (!of) {
      of = new Counts();
      counts.set(node, of);
    }
    of.add(Math.floor(at / this.slotUs));
  }

  private add(range: Known): void {
    const apart = this.known.filter(({ fromId, toId }) => toId < range.fromId || fromId > range.toId);
    const met = this.known.filter(({ fromId, toId }) => toId >= range.fromId && fromId <= range.toId);
    const whole = [...met, range].reduce((a, b) => ({
      fromId: Math.min(a.fromId, b.fromId),
      toId: Math.max(a.toId, b.toId),
      fromAt: Math.min(a.fromAt, b.fromAt),
      toAt: Math.max(a.toAt, b.toAt),
    }));
    this.known = [...apart, whole].sort((a, b) => a.fromId - b.fromId);
  }
}

/** Traffic laid out on a tape: for each lane a skyline of what came to it, to one scale. Pure; CSS pixels. */
interface TrafficHistogram {
  readonly id: string;
  readonly y: number;
  /** What was delivered, and what was lost on its way here. */
  readonly heard: string;
  readonly lost: string;
}

export interface TrafficDrawing {
  readonly skylines: readonly TrafficHistogram[];
  /** How many messages the highest that may stand there stands for, and in what time. */
  readonly most: number;
  readonly columnUs: Micros;
  /** Where nothing is known, from pixel to pixel. */
  readonly gaps: readonly { readonly x1: number; readonly x2: number }[];
}

const COLUMN = 3;
export const HISTOGRAM_HEIGHT = 30;

/** The next round number, so that the scale changes rarely. */
function roundUp(least: number): number {
  let power = 1;
  while (power * 10 <= least) power *= 10;
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((times) => power * times >= least) ?? 10);
}

const short = (n: number): string => String(Math.round(n * 10) / 10);

function skyline(
  counts: readonly number[],
  first: number,
  height: number,
  x: (i: number) => number,
  y: number,
) {
  let [d, open] = ['', false];
  counts.forEach((count, i) => {
    if (count === 0) {
      if (open) d += `V${short(y)}`;
      open = false;
      return;
    }
    if (!open) d += `M${short(x(first + i))} ${short(y)}`;
    d += `V${short(y - Math.max(0.5, count * height))}H${short(x(first + i + 1))}`;
    open = true;
  });
  return open ? `${d}V${short(y)}` : d;
}

/** Up to a moment: nothing that came later is counted, however much the traffic knows. */
export function trafficDrawing(
  traffic: Traffic,
  viewport: Viewport,
  lanes: Lanes,
  until: Micros,
  sky = HISTOGRAM_HEIGHT,
): TrafficDrawing {
  const { slotUs } = traffic;
  const perPixel = viewport.length / (viewport.right - viewport.left);
  const slots = Math.max(1, Math.ceil((COLUMN * perPixel) / slotUs));
  const columnUs = slots * slotUs;
  const first = Math.max(0, Math.floor(viewport.from / columnUs));
  const last = Math.floor(Math.min(until, viewport.from + viewport.length) / columnUs);
  const end = Math.floor(until / slotUs);
  const columnsOf = (what: 'heard' | 'lost', id: string): number[] => {
    const counts: number[] = [];
    for (let k = first; k <= last; k++) {
      counts.push(traffic.sum(what, id, k * slots, Math.min(end, (k + 1) * slots)));
    }
    return counts;
  };
  const counted = lanes.lanes.map(({ id, y }) => ({
    ...{ id, y },
    heard: columnsOf('heard', id),
    lost: columnsOf('lost', id),
  }));
  const most = roundUp(Math.max(1, ...counted.flatMap(({ heard, lost }) => [...heard, ...lost])));
  const x = (k: number) => viewport.x(k * columnUs);
  return {
    skylines: counted.map(({ id, y, heard, lost }) => ({
      ...{ id, y },
      heard: skyline(heard, first, sky / most, x, y),
      lost: skyline(lost, first, sky / most, x, y),
    })),
    most,
    columnUs,
    gaps: traffic
      .unknown(until)
      .filter(([from, to]) => to > viewport.from && from < viewport.from + viewport.length)
      .map(([from, to]) => ({
        x1: Math.max(viewport.left, viewport.x(from)),
        x2: Math.min(viewport.right, viewport.x(to)),
      })),
  };
}
