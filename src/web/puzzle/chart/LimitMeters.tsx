/** A trial's numbers at the cursor, each beside its limit. */

import { toCheck } from '#/course/puzzles/limits';
import type { Limit } from '#/course/schema/puzzle';
import { formatMeasure } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { isInRange } from '#/engine/results/evaluate-check';
import { formatNumber } from '#/engine/text';
import { toneClass } from '#/web/drawing/tones';
import { usePosition } from '#/web/stage/pacing/use-position';
import { usePlayer } from '#/web/stage/player-context';
import { CloseIcon, cx, VisuallyHidden } from '#/web/ui';
import styles from './chart.module.css';

const getBound = (limit: Limit) => ('atMost' in limit ? limit.atMost : limit.atLeast) ?? 0;
const formatValue = (limit: Limit, value: number) =>
  'measure' in limit
    ? formatMeasure(limit.measure, value).replace(' per second', '/s').replace(' ', '\u00a0')
    : [formatNumber(value), limit.unit].join('\u00a0').trimEnd();
const formatBound = (limit: Limit) =>
  `${'atMost' in limit ? 'limit' : 'min'} ${formatValue(limit, getBound(limit))}`;

interface LimitMeterProps {
  limit: Limit;
  /** Null until a measure's interval has begun. */
  value: number | null;
  hasEnded: boolean;
}

function LimitMeter({ limit, value, hasEnded }: LimitMeterProps) {
  const isMet = value !== null && isInRange(toCheck(limit), value);
  // Before the end, a number may still reach its minimum, or pass its maximum. A measure may also fall again.
  const isJudged = value !== null && (hasEnded || (!isMet && 'number' in limit && 'atMost' in limit));
  const isMissed = isJudged && !isMet;
  return (
    <span className={cx(styles.meter, toneClass(isMissed ? 'waiting' : 'plain'))} data-part="meter">
      <span>
        {isMissed && <CloseIcon size={12} />}
        {limit.label}:{/* A screen reader would announce each new value of the focused button. */}
        <b aria-hidden={!hasEnded}> {value === null ? '–' : formatValue(limit, value)}</b>
      </span>{' '}
      <span>({formatBound(limit)})</span>
      {isJudged && <VisuallyHidden>, {isMet ? 'met' : 'missed'}</VisuallyHidden>}
    </span>
  );
}

/** The limits of a trial that hasn't been played. */
export function LimitBounds({ limits }: { limits: readonly Limit[] }) {
  return (
    <span className={styles.meters}>
      {limits.map((limit) => (
        <span
          key={limit.label}
          className={styles.meter}
          data-part="meter"
        >{`${limit.label} (${formatBound(limit)}) `}</span>
      ))}
    </span>
  );
}

interface LimitValuesProps {
  limits: readonly Limit[];
  /** One for each limit. */
  values: readonly (number | null)[];
  hasEnded: boolean;
}

export function LimitValues({ limits, values, hasEnded }: LimitValuesProps) {
  return (
    <span className={styles.meters}>
      {limits.map((limit, i) => (
        <LimitMeter key={limit.label} limit={limit} value={values[i] ?? null} hasEnded={hasEnded} />
      ))}
    </span>
  );
}

/** Needs a `PlayerProvider`. */
export function LimitMeters({ limits, hasEnded }: { limits: readonly Limit[]; hasEnded: boolean }) {
  usePosition();
  const player = usePlayer();
  function getValue(limit: Limit): number | null {
    if ('number' in limit) return player.result().numbers[limit.number] ?? 0;
    const metrics = hasEnded ? player.finishedRun().metrics : player.metrics();
    if (!metrics) return null;
    return computeMeasure(metrics, limit.measure, limit.from, limit.to, limit.node);
  }
  return <LimitValues limits={limits} values={limits.map(getValue)} hasEnded={hasEnded} />;
}
