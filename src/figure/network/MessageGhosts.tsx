/** Ghosts and arrows between two steps, drawn for each event. */

import type { Entry, MessageView, View } from '#/sim';
import { useRun, useView } from '../run';
import { frame } from './frame';
import type { Layout } from './layout';
import { wayKey } from './layout';
import css from './NetworkDiagram.module.css';
import type { Token } from './scene';
import type { MessageLabeler } from './token-style';
import { tokenPath } from './token-style';
import { distance, type Point, standAt } from './track';

/**
 * Motion said without moving, for those who asked for less of it: where each message stood at the event before,
 * where it stands now, and an arrow between. Pure.
 */
export interface MessageGhost {
  readonly key: string;
  readonly from: Point;
  readonly to: Point;
  /** What the ghost at `from` looks like. */
  readonly shape: Token['shape'];
  readonly width: number;
  /** It has arrived: a ghost is left at its end, since the message itself is gone. */
  readonly arrived: boolean;
}

/** The time of the event before this position. */
function timeBefore(trace: readonly Entry[], index: number): number {
  for (let i = trace.length - 1; i >= 0; i--) if ((trace[i] as Entry).event < index) return trace[i]?.at ?? 0;
  return 0;
}

const nearest = 8;

function getMessageGhosts(
  view: View,
  trace: readonly Entry[],
  layout: Layout,
  says: MessageLabeler,
): readonly MessageGhost[] {
  const before = timeBefore(trace, view.index);
  const moving: View = { ...view, messages: view.messages.filter((m) => m.status === 'in flight') };
  const now = frame(moving, view.at, layout, [], says).tokens;
  const then = frame(moving, before, layout, [], says).tokens;
  const moved = now.flatMap((token, i): MessageGhost[] => {
    const from = then[i];
    if (!from || distance(from, token) < nearest) return [];
    const { key, shape, width } = token;
    return [{ key, from, to: token, shape, width, arrived: false }];
  });
  return [...moved, ...arrivals(view, trace, before, { layout, says })];
}

/** What arrived in the latest event, from where it stood before it. */
function arrivals(
  view: View,
  trace: readonly Entry[],
  before: number,
  { layout, says }: { layout: Layout; says: MessageLabeler },
): MessageGhost[] {
  const found: MessageGhost[] = [];
  for (let i = trace.length - 1; i >= 0; i--) {
    const entry = trace[i] as Entry;
    if (entry.event !== view.index) break;
    if (entry.type !== 'delivered') continue;
    const way = layout.ways.get(wayKey(entry.from, entry.to));
    const sent = trace.findLast(
      (e) => e.type === 'sent' && e.from === entry.from && e.kind === entry.kind && e.nth === entry.nth,
    );
    if (!way || !sent) continue;
    const there = standAt(way.link.track, way.backwards ? 0 : 1);
    const to = { x: there.x, y: there.y };
    const { from, kind, nth, copy } = entry;
    const message: MessageView = {
      ...{
        from,
        to: entry.to,
        kind,
        nth,
        copy,
        body: entry.body,
        entry: entry.id,
        status: 'in flight',
        progress: 0,
      },
      ...{ sentAt: sent.at, leftAt: sent.at, arrivesAt: entry.at },
    };
    const [start] = frame({ ...view, messages: [message] }, before, layout, [], says).tokens;
    if (!start || distance(start, to) < nearest) continue;
    found.push({
      key: `arrived ${entry.id}`,
      from: start,
      to,
      shape: start.shape,
      width: start.width,
      arrived: true,
    });
  }
  return found;
}

interface MessageGhostsProps {
  layout: Layout;
  /** The id of this figure's arrowhead. */
  arrow: string;
}

/** The arrow ends before the token it leads to. */
function shaft({ from, to, width, arrived }: MessageGhost): string {
  const length = distance(from, to) || 1;
  const back = arrived ? 0 : Math.min(length - 4, width / 2 + 3);
  const share = (length - back) / length;
  return `M${from.x} ${from.y}L${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
}

export function MessageGhosts({ layout, arrow }: MessageGhostsProps) {
  const run = useRun();
  const view = useView();
  return getMessageGhosts(view, run.trace(), layout, run.messageLabel).map((ghost) => (
    <g key={ghost.key}>
      <path className={css.shaft} d={shaft(ghost)} markerEnd={`url(#${arrow})`} />
      <path
        className={css.ghost}
        d={tokenPath(ghost.shape, ghost.width)}
        transform={`translate(${ghost.from.x} ${ghost.from.y})`}
      />
    </g>
  ));
}
