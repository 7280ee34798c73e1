/** A trial's numbers at the cursor, each beside its limit. */

import { toCheck } from '#/course/puzzles/limits';
import type { Limit } from '#/course/schema/puzzle';
import { formatMeasure } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { isInRange } from '#/engine/results/evaluate-check';
import { formatNumber } from '#/engine/text';
import { toneClass } from '#/web/drawing/tones';
import { useRun } from '#/web/stage/run';
import { usePosition } from '#/web/stage/use-position';
import { CheckIcon, CloseIcon, cx, VisuallyHidden } from '#/web/ui';
import styles from './chart.module.css';

/** Where on a meter its limit stands, from its left end, unless the value needs more room. */
const LIMIT_SHARE = 0.7;

const getBound = (limit: Limit) => ('atMost' in limit ? limit.atMost : limit.atLeast) ?? 0;
const formatValue = (limit: Limit, value: number) =>
  'measure' in limit
    ? formatMeasure(limit.measure, value).replace(' per second', '/s').replace(' ', '\u00a0')
    : [formatNumber(value), limit.unit].join('\u00a0').trimEnd();
const formatBound = (limit: Limit) =>
  `${'atMost' in limit ? 'max' : 'min'} ${formatValue(limit, getBound(limit))}`;

export const formatLimit = (limit: Limit): string => `${limit.label}: ${formatBound(limit)}`;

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
  const [Icon, tone, verdict] = isMet
    ? ([CheckIcon, 'ok', 'met'] as const)
    : ([CloseIcon, 'waiting', 'missed'] as const);
  const fullScale = Math.max(value ?? 0, getBound(limit) / LIMIT_SHARE) || 1;
  const [valueX, limitX] = [value ?? 0, getBound(limit)].map((amount) => `${(100 * amount) / fullScale}%`);
  return (
    <div className={cx(styles.meter, toneClass(isJudged ? tone : 'plain'))} data-part="meter">
      <div className={styles.reading}>
        {limit.label} <b>{value === null ? '–' : formatValue(limit, value)}</b>
        {isJudged && <Icon size={14} />}
      </div>{' '}
      <span>{formatBound(limit)}</span>
      {isJudged && <VisuallyHidden>, {verdict}</VisuallyHidden>}
      <svg className={styles.track} aria-hidden="true">
        <rect width={valueX} height="100%" />
        <line x1={limitX} x2={limitX} y1="-40%" y2="140%" />
      </svg>
    </div>
  );
}

export function LimitMeters({ limits, hasEnded }: { limits: readonly Limit[]; hasEnded: boolean }) {
  usePosition();
  const run = useRun();
  function getValue(limit: Limit): number | null {
    if ('number' in limit) return run.result().numbers[limit.number] ?? 0;
    const metrics = hasEnded ? run.finishedRun().metrics : run.metrics();
    if (!metrics) return null;
    return computeMeasure(metrics, limit.measure, limit.from, limit.to, limit.node);
  }
  return (
    <div className={styles.meterBox}>
      <div className={styles.meters}>
        {limits.map((limit) => (
          <LimitMeter key={limit.label} limit={limit} value={getValue(limit)} hasEnded={hasEnded} />
        ))}
      </div>
    </div>
  );
}
