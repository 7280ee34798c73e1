/** The moment shown, "84 ms": written by the painter, so that digits run without React. */

import { useRef } from 'react';
import { cursorText, timeText } from '../format/time';
import { useRun, useRunState } from '../run';
import { usePainter } from '../timeline/tape/use-painted';
import styles from './PlayRow.module.css';

const FEW_US = 20_000;

export function Moment() {
  const run = useRun();
  const at = useRunState((s) => s.at);
  const ended = useRunState((s) => s.ended);
  const towards = useRunState((s) => s.towards ?? null);
  const text = useRef<HTMLSpanElement>(null);
  // Whole milliseconds, unless the whole run is over in a few of them.
  const { pace } = run.film().end > FEW_US ? { pace: 100_000 } : run.scenario;
  const shown = useRef('');
  usePainter((t) => {
    const now = cursorText(t, pace);
    if (!text.current || now === shown.current) return;
    shown.current = now;
    text.current.textContent = now;
  });
  return (
    <span className={styles.moment} data-part="readout">
      <span ref={text} data-clock="">
        {cursorText(at, pace)}
      </span>
      {towards === null
        ? ended && <span className={styles.end}>, the end</span>
        : `, running to ${timeText(towards)}`}
    </span>
  );
}
