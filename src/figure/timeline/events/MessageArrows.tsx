/** One message on the tape: its line, its end, where it was parked, and a wide invisible line to press. */

import { memo, useMemo } from 'react';
import { cx } from '#/ui';
import { type Arrow, cross, head, line, looksAlike, type XY } from './arrows';
import type { Relation } from './causal-relation';
import styles from './EventTimeline.module.css';

interface ArrowMarkProps {
  arrow: Arrow;
  relation: Relation;
  /** Where open ends are drawn to; the cursor clips them. */
  edge: number;
  /** The clip that ends at the cursor, as a reference. */
  elapsedClip: string;
  /** Without a head: where lanes are close, heads would be all there is to see. */
  plain?: boolean | undefined;
}

function Mark({ arrow, relation, edge, elapsedClip, plain = false }: ArrowMarkProps) {
  const { points, ahead, status, shape, parked, thread, entry } = arrow;
  const last = points.at(-1) as XY;
  const before = points.findLast(([x, y]) => x !== last[0] || y !== last[1]) ?? last;
  const whole = ahead ? [...points, ahead] : points;
  return (
    <g
      className={cx(styles.arrow, styles[shape], styles[status], relation && styles[relation])}
      data-entry={entry}
    >
      <path className={styles.hit} d={line(whole)} clipPath={ahead ? elapsedClip : undefined} />
      {thread && <path className={styles.duplicateLine} d={line(thread)} />}
      <path className={styles.line} d={line(points)} />
      {ahead && <path className={styles.line} d={line([last, ahead])} clipPath={elapsedClip} />}
      {relation === 'future' && (
        <path className={styles.core} d={line(whole)} clipPath={ahead ? elapsedClip : undefined} />
      )}
      {parked.map(({ from, to }) => (
        <path
          key={`${from[0]} ${from[1]}`}
          className={styles.heldSpan}
          d={line([from, to ?? [edge, from[1]]])}
          clipPath={to ? undefined : elapsedClip}
        />
      ))}
      {status === 'delivered' && !plain && <path className={styles.head} d={head(before, last)} />}
      {status === 'dropped' && <path className={styles.cross} d={cross(last, 5)} />}
    </g>
  );
}

/** An event adds an arrow and ends another; the hundreds that stay as they are have nothing to do. */
export const ArrowMark = memo(
  Mark,
  ({ arrow, ...one }, { arrow: next, ...other }) =>
    looksAlike(arrow, next) &&
    one.relation === other.relation &&
    one.edge === other.edge &&
    one.elapsedClip === other.elapsedClip &&
    one.plain === other.plain,
);

/** Lines that would fall on the same pixels are drawn once, so the path stays short however long the run. */
function texture(arrows: readonly Arrow[]): { lines: string; lost: string } {
  const seen = new Set<string>();
  const parts = { lines: [] as string[], lost: [] as string[] };
  for (const { points, status } of arrows) {
    const [a, b] = [points[0] as XY, points.at(-1) as XY];
    const d = `M${Math.round(a[0] / 2) * 2} ${Math.round(a[1])}L${Math.round(b[0] / 2) * 2} ${Math.round(b[1])}`;
    if (seen.has(d)) continue;
    seen.add(d);
    (status === 'dropped' ? parts.lost : parts.lines).push(d);
  }
  return { lines: parts.lines.join(''), lost: parts.lost.join('') };
}

export function DenseArrows({ arrows }: { arrows: readonly Arrow[] }) {
  const { lines, lost } = useMemo(() => texture(arrows), [arrows]);
  return (
    <g className={styles.crowd} data-message-bundle={arrows.length}>
      <path d={lines} />
      <path className={styles.lost} d={lost} />
    </g>
  );
}
