/** A design's large numbers. Each is in its own unit, and a count of 0 says "none seen". */

import type { Meter } from '#/course/playground/playground';
import type { MeterReading } from '#/course/playground/read-meter';
import { attachUnits, cx } from '#/web/ui';
import { type SeriesLook, SeriesMark } from './CurveChart';
import styles from './Numbers.module.css';

export interface ShownNumber {
  readonly meter: Meter;
  readonly reading: MeterReading;
  readonly isNone: boolean;
  /** That of its line, if it has one. */
  readonly look?: SeriesLook | undefined;
  readonly suffix?: string | undefined;
}

const formatParts = ({ parts }: MeterReading): string =>
  parts ? `(${parts.map(({ label, value }) => `${label}\u00a0${value}`).join(', ')})` : '';

export function Numbers({ numbers, title }: { numbers: readonly ShownNumber[]; title?: string }) {
  return (
    <ul className={styles.numbers} data-part="numbers" data-count={numbers.length}>
      {title && <li className={styles.title}>{title}</li>}
      {numbers.map(({ meter, reading, isNone, look, suffix }) => (
        <li key={`${meter.label} ${suffix}`} className={cx(isNone && styles.none)} data-tone={reading.tone}>
          {look && <SeriesMark look={look} />}
          {isNone ? (
            <span>
              {meter.label}
              {suffix && ` ${suffix}`}: none seen
            </span>
          ) : (
            <>
              <b>{attachUnits(reading.text)}</b>{' '}
              <span>
                {meter.type === 'ruined' && 'of '}
                {(reading.value === 1 && meter.singular) || meter.label} {suffix} {formatParts(reading)}
              </span>
            </>
          )}
        </li>
      ))}
    </ul>
  );
}
