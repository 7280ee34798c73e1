import type { Chart } from '#/course/schema/puzzle';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './chart.module.css';

/** Returns the classes that colour a series. It is lighter if it repeats a tone, as a second kind of failure does. */
export function getSeriesClass({ series }: Chart, index: number): string | undefined {
  const tone = series[index]?.tone;
  const isRepeat = series.findIndex((other) => other.tone === tone) < index;
  return cx(toneClass(tone), isRepeat && styles.lighter);
}
