/** Who called whom: a level for each service, and a box for each call. */

import type { TreeDrawing } from '#/course/pictures/call-tree/call-tree';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './CallTree.module.css';

/** In pixels. `.levels` in the style sheet has the same pitch. */
const LEVEL_PITCH = 66;
const BOX_HEIGHT = 24;
const TOP = 6;
/** In percent of the width. */
const MAX_BOX_WIDTH = 8;

const getTop = (level: number): number => TOP + level * LEVEL_PITCH;

export function Tree({ levels, calls, extra }: TreeDrawing) {
  const bottom = getTop(levels.length - 1) + BOX_HEIGHT;
  const height = bottom + 38;
  const getEdges = (isFirst: boolean) =>
    calls
      .map((call) => {
        const parent = call.parent === null ? undefined : calls[call.parent];
        if (!parent || call.isFirst !== isFirst) return '';
        const [from, to] = [getTop(parent.level) + BOX_HEIGHT, getTop(call.level)];
        const middle = (from + to) / 2;
        return `M${parent.at} ${from}C${parent.at} ${middle} ${call.at} ${middle} ${call.at} ${to}`;
      })
      .join('');
  return (
    <div className={styles.tree}>
      <div className={styles.levels}>
        {levels.map(({ label, detail }) => (
          <p key={label} className={styles.rowLabel}>
            <b>{label}</b> <span>{detail}</span>
          </p>
        ))}
      </div>
      <svg width="100%" height={height} aria-hidden="true">
        <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
          <path className={cx(styles.edge, toneClass('waiting'))} d={getEdges(false)} />
          <path className={cx(styles.edge, toneClass('stored'))} d={getEdges(true)} data-first />
          {extra && (
            <path
              className={cx(styles.edge, toneClass('waiting'))}
              d={`M${extra.from} ${bottom + 7}v6H100v-6`}
            />
          )}
        </svg>
        {calls.map(({ level, at, share, isFirst }) => {
          const width = Math.min(MAX_BOX_WIDTH, 0.7 * share);
          return (
            <rect
              key={`${level} ${at}`}
              className={cx(styles.part, toneClass(isFirst ? 'stored' : 'waiting'))}
              data-look={isFirst || level === levels.length - 1 ? 'solid' : 'tint'}
              x={`${at - width / 2}%`}
              y={getTop(level)}
              width={`${width}%`}
              height={BOX_HEIGHT}
              rx="5"
            />
          );
        })}
        {extra && (
          <text
            className={cx(styles.note, toneClass('waiting'))}
            x={`${50 + extra.from / 2}%`}
            y={bottom + 32}
            textAnchor="middle"
          >
            {extra.text}
          </text>
        )}
      </svg>
    </div>
  );
}
