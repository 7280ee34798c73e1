/** The words beside what is drawn, above everything else, so that their halo keeps them legible. */

import { cx } from '#/ui';
import type { RelationOf } from '../events/causal-relation';
import type { Drawing } from './drawing';
import styles from './Lanes.module.css';

export function Labels({ drawing, relationOf }: { drawing: Drawing; relationOf: RelationOf }) {
  return (
    <g className={styles.labels}>
      {drawing.labels.map(({ key, text, x, y, anchor, hue, entry }) => {
        const relation = relationOf(entry);
        return (
          <text
            key={key}
            x={x}
            y={y}
            textAnchor={anchor}
            className={cx(styles[hue], relation && styles[relation])}
          >
            {text}
          </text>
        );
      })}
    </g>
  );
}
