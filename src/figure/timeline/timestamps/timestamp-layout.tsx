/** The stamps of a window: what they would like to write, and how what found room is drawn. */

import type { Entry, TimeInterval, VectorTimestamp } from '#/sim';
import { cx } from '#/ui';
import type { StampPlan } from '../events/overlay';
import type { LabelCandidate, LabelPosition } from '../events/place-labels';
import type { Stamp } from '../events/timestamp-context';
import type { Lanes, Viewport } from '../events/viewport';
import { Badge, type Clock, monoWidth, Strip, slotWidths, stampSpots } from './Badges';
import { badgeTexts, breadthTexts, slotsOf, slotTexts } from './format-timestamp';
import { type IntervalBar, IntervalBars, intervalBars } from './IntervalBars';
import { type Moment, momentsOf } from './moments';
import styles from './Stamps.module.css';

/** More moments than this in one window could not be read. */
const MOST_MOMENTS = 300;

/** Why there are no stamps, where one looks for them. */
function without(reason: string, viewport: Viewport): StampPlan {
  const note = (
    <text className={styles.breadth} x={viewport.left + 6} y={16} data-part="no-timestamps">
      {reason}
    </text>
  );
  return { labelCandidates: [], taken: [], under: () => null, over: () => note };
}

const keyOf = (moment: Moment): string => `s${moment.entry}`;

function createCandidate(moment: Moment, viewport: Viewport, { kind, scenario }: Clock): LabelCandidate {
  const common = {
    key: keyOf(moment),
    hue: 'ink',
    entry: moment.entry,
    weight: moment.matters ? 58 : 48,
  } as const;
  if (kind === 'vector') {
    const texts = slotTexts(
      moment.last as VectorTimestamp,
      slotsOf(moment.last as VectorTimestamp, scenario),
    );
    const width = slotWidths(texts).reduce((sum, one) => sum + one, 0);
    return { ...common, positions: stampSpots(moment, viewport, texts.join(' '), width) };
  }
  const texts = badgeTexts(kind, moment.first, moment.last);
  return {
    ...common,
    positions: texts.flatMap((text) => stampSpots(moment, viewport, text, monoWidth(text) + 9)),
  };
}

/** More than this many stamps side by side at one place of a lane find no room, in whatever row. */
const MOST_AT_ONE_PLACE = 4;
/** As narrow as a stamp gets, in pixels. */
const NARROW = 22;

/** Leaves out moments where a lane is too full to write at each, those of messages and calls last. */
function thinned(moments: readonly Moment[]): readonly Moment[] {
  const full = new Map<string, number>();
  const kept = new Set<Moment>();
  for (const matters of [true, false]) {
    for (const moment of moments) {
      if (moment.matters !== matters) continue;
      const place = `${moment.lane.id} ${Math.floor(moment.x / NARROW)}`;
      const there = full.get(place) ?? 0;
      if (there >= MOST_AT_ONE_PLACE) continue;
      full.set(place, there + 1);
      kept.add(moment);
    }
  }
  return moments.filter((moment) => kept.has(moment));
}

/** A bar has its words at its end, one that misses true time at its moment too. What has just been said is not repeated. */
function getBarLabels(bars: readonly IntervalBar[]): LabelCandidate[] {
  const said = new Map<string, string>();
  return bars.flatMap(({ moment, x1, x2, y, true: holds }): LabelCandidate[] => {
    const texts = breadthTexts(moment.last as TimeInterval, moment.at);
    const [whole = ''] = texts;
    if (said.get(moment.lane.id) === whole) return [];
    said.set(moment.lane.id, whole);
    const below = moment.lane.y + 24;
    const positions = texts.flatMap((text): LabelPosition[] => [
      { text, x: Math.max(x2, x1 + 4) + 5, y: y + 5, anchor: 'start' },
      { text, x: (x1 + x2) / 2, y: y + 17, anchor: 'middle' },
      { text, x: x1 - 5, y: y + 5, anchor: 'end' },
      ...(holds
        ? []
        : [below, below + 16].map((at): LabelPosition => ({ text, x: moment.x, y: at, anchor: 'middle' }))),
    ]);
    return [
      { key: keyOf(moment), hue: holds ? 'ink-2' : 'vermilion', entry: moment.entry, weight: 58, positions },
    ];
  });
}

export function planOf(
  clock: Clock,
  trace: readonly Entry[],
  viewport: Viewport,
  lanes: Lanes,
  crowded = false,
): StampPlan {
  if (crowded) return without('Closer, there is room for stamps.', viewport);
  const stamps: readonly (Stamp | null)[] | null = clock.stamping.compute(clock.kind, trace);
  if (stamps === null) {
    return trace.length === 0 ? without('', viewport) : without('Too long a run to be stamped.', viewport);
  }
  const moments = momentsOf(trace, stamps, viewport, lanes);
  if (moments.length > MOST_MOMENTS) return without('Closer, there is room for stamps.', viewport);
  const bars = clock.kind === 'interval' ? intervalBars(moments, viewport) : [];
  const candidates =
    clock.kind === 'interval'
      ? getBarLabels(bars)
      : thinned(moments).map((moment) => createCandidate(moment, viewport, clock));
  const byKey = new Map(moments.map((moment) => [keyOf(moment), moment]));
  return {
    labelCandidates: candidates,
    taken: bars.map(({ x1, x2, y }) => ({ x: x1 - 1, y: y - 3, width: Math.max(2, x2 - x1) + 2, height: 6 })),
    under: (relationOf) => <IntervalBars bars={bars} relationOf={relationOf} />,
    over: (placed, relationOf) =>
      placed.map((label) => {
        const moment = byKey.get(label.key);
        if (!moment) return null;
        const relation = relationOf(moment.entry);
        const of = { moment, placed: label, className: cx(styles.stamp, relation && styles[relation]) };
        if (clock.kind === 'interval') {
          return (
            <text
              key={label.key}
              className={cx(styles.breadth, styles[label.hue])}
              x={label.x}
              y={label.y}
              textAnchor={label.anchor}
            >
              {label.text}
            </text>
          );
        }
        return clock.kind === 'vector' ? (
          <Strip key={label.key} {...of} clock={clock} />
        ) : (
          <Badge key={label.key} {...of} />
        );
      }),
  };
}
