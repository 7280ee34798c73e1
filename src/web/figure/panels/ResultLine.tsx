/** Shows the run's result at the cursor: its status, one sentence, a second line and the properties' badges. */

import { useEffect, useRef } from 'react';
import { getDisplayStatus, isCheckingRecovery, type PropertyVerdict } from '#/engine/scenario/result';
import { attachUnits, Button, cx, HealIcon } from '#/web/ui';
import { formatRepair } from '../format/commands';
import { formatTime } from '../format/time';
import { useHasMetrics, useRun, useRunState } from '../run';
import styles from './ResultLine.module.css';
import { getPropertyStatus, HarmTag, StatusIcon } from './StatusIcon';
import { useHeldValue } from './use-held-value';

/** A property that is red although it isn't violated yet will break after a repair. */
const BADGE_SUFFIXES: Readonly<Record<PropertyVerdict['verdict'], string>> = {
  violated: '',
  allowed: ' (allowed)',
  ok: ' after a repair',
  unchecked: ' after a repair',
};

/** Shows a property's verdict with its own label, such as "Not consistent" or "Available". */
function VerdictBadge({ property, hasEnded }: { property: PropertyVerdict; hasEnded: boolean }) {
  const { badge } = property;
  const status = getPropertyStatus(property);
  if (!badge || (status === 'untested' && !hasEnded)) return null;
  return (
    <li className={styles.verdict} data-status={status}>
      <StatusIcon status={status} />
      {status === 'ok'
        ? badge.holds
        : status === 'untested'
          ? `${badge.holds}? Nothing to check`
          : `${badge.violated}${BADGE_SUFFIXES[property.verdict]}`}
    </li>
  );
}

/** Returns the result at the cursor, which is out of date while `isSeeking`. */
export function useResult() {
  const run = useRun();
  const hasMetrics = useHasMetrics();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index} ${s.hasEnded}`);
  useRunState((s) => s.explanation);
  const isSeeking = useRunState((s) => (s.seekTarget ?? null) !== null);
  return { result: run.result(hasMetrics), isSeeking };
}

/** The badges of the run's properties, once it has started. */
export function PropertyBadges() {
  const { result, isSeeking } = useResult();
  const hasStarted = useRunState((s) => s.hasStarted);
  if (!result.properties.some(({ badge }) => badge)) return null;
  return (
    <ul className={styles.verdicts} aria-label="Verdicts">
      {hasStarted &&
        !isSeeking &&
        !isCheckingRecovery(result) &&
        result.properties.map((property) => (
          <VerdictBadge key={property.property} property={property} hasEnded={result.hasEnded} />
        ))}
    </ul>
  );
}

/** Says why the run started again, while it replays with the user's first fault. */
function ReplayNotice() {
  const at = useRunState((s) => (s.hasEnded ? null : s.replayedFaultAt));
  return (
    <span aria-live="polite" data-part="replay-notice">
      {at !== null && ` The run had ended, so it replays with your fault at ${attachUnits(formatTime(at))}.`}
    </span>
  );
}

/** Says what a repair did, and why the result may be the same. Failure sliders are no longer in force after it. */
function RepairNotice({ isStillFailing }: { isStillFailing: boolean }) {
  const run = useRun();
  const summary = useRunState(() =>
    run.isEndless || run.repairedAt() === null ? null : formatRepair(run.pinnedEntries(), run),
  );
  const hasResetKnobs = useRunState(() => run.scenario.knobs.some(run.isResetByRepair));
  return (
    <span aria-live="polite" data-part="repair-notice">
      {summary && <b className={styles.repaired}> {attachUnits(summary)}</b>}
      {summary && isStillFailing && ' That can’t undo the past.'}
      {hasResetKnobs && ' The failure sliders are off.'}
    </span>
  );
}

function RepairButton({ onRepair }: { onRepair: () => void }) {
  const run = useRun();
  if (!useRunState(() => run.canRepair())) return null;
  const repair = () => {
    onRepair();
    run.repair();
  };
  return (
    <Button className={styles.repair} icon={<HealIcon size={16} />} onClick={repair}>
      Repair everything
    </Button>
  );
}

interface ResultLineProps {
  /** Looks for the faults that cause the final result, in a worker. */
  showsReason?: boolean;
  offersRepair?: boolean;
}

/** The time for which a sentence stays during playback, so that it can be read. */
const MIN_HEADLINE_MS = 1_800;

/** Longer sentences are set smaller, so that they rarely wrap. */
const MAX_SHORT_LENGTH = { alone: 72, withBadges: 46 };

export function ResultLine({ showsReason = false, offersRepair = false }: ResultLineProps) {
  const run = useRun();
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => (showsReason ? run.explainResults() : undefined), [run, showsReason]);
  const { result: latest, isSeeking } = useResult();
  const isPlaying = useRunState((s) => s.mode === 'playing');
  const result = useHeldValue(latest, `${latest.text} ${latest.detail}`, isPlaying, MIN_HEADLINE_MS);
  const isAnimatingOpening = useRunState((s) => s.isAnimatingOpening);
  const previousResult = useRunState((s) => s.previousResult);
  const { status, harm, text, detail, hasEnded } = isSeeking
    ? ({ status: 'running', harm: null, text: 'Running…', detail: '', hasEnded: false } as const)
    : result;
  const hasBadges = result.properties.some(({ badge }) => badge);
  const isLong = text.length > MAX_SHORT_LENGTH[hasBadges ? 'withBadges' : 'alone'];
  const showsPrevious = previousResult !== null && previousResult !== text;
  return (
    <div
      ref={ref}
      // Takes the focus from the repair button, which disappears when it is pressed.
      tabIndex={offersRepair ? -1 : undefined}
      className={styles.result}
      aria-busy={isAnimatingOpening || undefined}
      data-part="result"
      data-status={status}
    >
      <StatusIcon status={getDisplayStatus({ status, isNeutral: result.isNeutral })} />
      <div className={styles.text}>
        <p role="status" className={cx(styles.sentence, isLong && styles.long)}>
          {attachUnits(text)}
        </p>
        <p className={cx(styles.detail, showsReason && hasEnded && status !== 'ok' && styles.withReason)}>
          <span aria-live="polite">
            {!isSeeking && result.noChangeNote && <b>{result.noChangeNote} </b>}
            <HarmTag harm={harm} />
          </span>
          <span aria-live="polite" data-part="result-detail">
            {attachUnits(detail)}
          </span>
          <ReplayNotice />
          <RepairNotice isStillFailing={hasEnded && (status === 'violated' || status === 'degraded')} />
          {showsPrevious && <span className={styles.previous}>Before: {attachUnits(previousResult)}</span>}
        </p>
      </div>
      <PropertyBadges />
      {offersRepair && <RepairButton onRepair={() => ref.current?.focus({ preventScroll: true })} />}
    </div>
  );
}
