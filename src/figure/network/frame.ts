/**
 * The picture's moving parts at a moment: a pure function of a view, a time and a layout. Playing, scrubbing and
 * stepping draw by this one path, and tests read it.
 */

import type { Micros, NodeId, View } from '#/sim';
import type { Layout, LinkPlace } from './layout';
import type { Ended } from './recent-messages';
import { Scene, type Token } from './scene';
import type { MessageLabeler } from './token-style';
import { type Stand, standAt } from './track';

/** How much of a timer is left, from 1 to 0. */
export interface TimerArc {
  readonly node: NodeId;
  readonly name: string;
  readonly left: number;
}

export interface Frame {
  readonly tokens: readonly Token[];
  readonly timers: readonly TimerArc[];
}

/** The middle of a link's line, where its cut and its button are. */
export const middleOf = (link: LinkPlace): Stand => standAt(link.line, 0.5);

/** At a time between the view's event and the next. `ended` are drawn where they ended. */
export function frame(
  view: View,
  at: Micros,
  layout: Layout,
  ended: readonly Ended[] = [],
  says: MessageLabeler = () => null,
): Frame {
  const scene = new Scene(view, layout, ended, says);
  scene.moveTo(at);
  return { tokens: scene.tokens, timers: timersOf(view, at) };
}

export const timersOf = (view: View, at: Micros): readonly TimerArc[] =>
  view.nodes.flatMap((node) =>
    node.timers.map((timer) => {
      const span = timer.dueAt - timer.setAt;
      // A paused node's timers run out as any others do; what is due waits until it goes on.
      const left = span <= 0 ? 0 : Math.min(1, Math.max(0, (timer.dueAt - at) / span));
      return { node: node.id, name: timer.name, left };
    }),
  );
