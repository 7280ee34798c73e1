/** Links, the cuts across them, the trays of what is held, and where a link can be taken hold of. */

import type { Selection } from '#/player';
import type { NodeId, View } from '#/sim';
import { cx } from '#/ui';
import { type CutMark, cutOf } from './cuts';
import { type ElementRegistry, getLinkKey } from './element-registry';
import type { LinkHitTarget } from './hit-target-layout';
import css from './Links.module.css';
import { type Layout, type LinkPlace, type Way, wayKey } from './layout';
import { trayStep } from './scene';
import type { Point } from './track';

const through = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;

const pathOf = ({ line, bend }: LinkPlace): string => {
  const [a, b] = [line.points[0], line.points.at(-1)];
  return bend && a && b ? `M${a.x} ${a.y}Q${bend.x} ${bend.y} ${b.x} ${b.y}` : through(line.points);
};

interface LinksProps {
  layout: Layout;
  view: View;
  selection: Selection;
  pieces: ElementRegistry;
}

function getLinkFault({ links }: View, a: NodeId, b: NodeId): 'lossy' | 'delayed' | undefined {
  const directions = links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  if (directions.some(({ rules }) => rules.loss > 0)) return 'lossy';
  return directions.some(({ rules }) => rules.delayUs > 0) ? 'delayed' : undefined;
}

export function Links({ layout, view, selection, pieces }: LinksProps) {
  return layout.links.map((link) => {
    const chosen =
      selection?.on === 'link' &&
      [link.a, link.b].includes(selection.link.from) &&
      [link.a, link.b].includes(selection.link.to);
    const d = pathOf(link);
    const cut = cutOf(view, link);
    const fault = cut === null ? getLinkFault(view, link.a, link.b) : undefined;
    return (
      <g
        data-link-fault={fault}
        key={link.key}
        ref={pieces.ref(getLinkKey(link.key))}
        className={cx(
          css.link,
          link.faint && cut === null && !fault && !chosen && css.faint,
          cut === 'both' && css.severed,
        )}
      >
        {chosen && <path className={css.chosen} d={d} />}
        <path className={css.line} d={d} />
      </g>
    );
  });
}

const CUT_HERE = 'M-6.5 0h3.5M3 0h3.5M1.6 -5l-3.2 10';
const HEAL_HERE = 'M-6.5 0h13M-3 -3l-3 3l3 3M3 -3l3 3l-3 3';

/** More handles that are always there would hide what the picture says. */
const FEW = 2;

/** Under the tokens, so that a message that passes is never hidden. Among many links only that of the one pointed at. */
export function Handles({
  handles,
  view,
  selection,
}: Pick<LinksProps, 'view' | 'selection'> & { handles: readonly LinkHitTarget[] }) {
  const at = selection?.on === 'link' ? selection.link : null;
  return handles
    .filter(({ link }) => !link.faint || (at?.from === link.a && at.to === link.b))
    .map(({ link, x, y }) => (
      <g
        key={link.key}
        className={cx(css.handle, handles.length > FEW && css.many)}
        transform={`translate(${x} ${y})`}
      >
        <circle r={10} />
        <path d={cutOf(view, link) === null ? CUT_HERE : HEAL_HERE} />
      </g>
    ));
}

/** An open box with room for what it holds. */
export function trayPath(layout: Layout, way: Way, count: number): string {
  const { x, y } = way.tray;
  const half = ((Math.max(1, count) - 1) * trayStep(layout, count)) / 2 + 27;
  return `M${x - half} ${y - 6}V${y + 17}H${x + half}V${y - 6}`;
}

export function Trays({ layout, view }: Pick<LinksProps, 'layout' | 'view'>) {
  return [...layout.ways].map(([key, way]) => {
    const held = view.messages.filter((m) => m.status === 'held' && wayKey(m.from, m.to) === key);
    if (held.length === 0) return null;
    return <path key={key} className={css.tray} d={trayPath(layout, way, held.length)} />;
  });
}

/** What is cut off lies in the shade. */
export function Shades({ marks }: { marks: readonly CutMark[] }) {
  return marks.map(
    ({ key, side }) => side && <path key={key} className={css.side} d={`${through(side)}z`} />,
  );
}

export function Cuts({ marks }: { marks: readonly CutMark[] }) {
  return marks.map(({ key, line: [a, b], arrow }) => (
    <g key={key}>
      <path className={css.cut} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
      {arrow && (
        <path
          className={css.blocked}
          d="M-6 -6L6 0L-6 6z"
          transform={`translate(${arrow.x} ${arrow.y}) rotate(${arrow.angle})`}
        />
      )}
    </g>
  ));
}
