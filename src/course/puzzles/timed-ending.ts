/**
 * How a run that plays in time ends on the stage. Harm that stays is on its last frame. Trouble that passes, such
 * as a full queue or a false alarm, is not, so playback stops while it can be seen.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { computeMeasure } from '#/engine/metrics/totals';
import { createSubjectMatcher } from '#/engine/results/findings';
import { type FinishedRun, runToEnd, toFinishedRun } from '#/engine/runs/finished-run';
import { IncrementalRun } from '#/engine/runs/full-run';
import type { Check } from '#/engine/scenario/schema/check';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Micros } from '#/engine/sim';
import type { Condition, DefendPuzzle, Trial } from '../schema/puzzle';
import { type Defence, getTrialVariant, hasSlider } from './defend';
import { flattenConditions, Judge } from './judge';
import { getTrialOutcome, type PuzzleOutcome } from './outcome';

/** A longer run is judged at this many points. */
const MAX_SAMPLES = 60;
/** In playback time: how long a run goes on after its deciding event, so that a message has left its sender. */
const TAIL_SECONDS = 0.25;
/** The same after a chart's last change, so that the last dots of a stream have arrived. */
const CHART_TAIL_SECONDS = 0.7;

interface TimedEnding {
  readonly setup: Setup;
  /** The whole run, also after `stopUs`. */
  readonly end: FinishedRun;
  /** The time of the deciding frame, or null if that is the last. */
  readonly stopUs: Micros | null;
}

interface Setup {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly variant: Variant;
}

/** Returns the end of the first bucket in which a load measure is furthest on the wrong side of its bound. */
function findWorstTime(check: Extract<Check, { measure: string }>, { metrics }: FinishedRun): Micros | null {
  if (!metrics) return null;
  const sign = check.atMost === undefined ? -1 : 1;
  let worst: { readonly atUs: Micros; readonly badness: number } | undefined;
  for (let atUs = check.from + metrics.widthUs; atUs <= check.to; atUs += metrics.widthUs) {
    const value = computeMeasure(metrics, check.measure, atUs - metrics.widthUs, atUs, check.node);
    if (value !== null && (!worst || sign * value > worst.badness)) worst = { atUs, badness: sign * value };
  }
  return worst?.atUs ?? null;
}

const isCount = (condition: Condition) => 'number' in condition || 'count' in condition;

/** Returns the time from which the checked things have their final values, or null if only the end gives them. */
function findLastChange(
  { scenario, module, variant }: Setup,
  checks: readonly Extract<Check, { number: unknown } | { count: unknown } | { facts: unknown }>[],
  end: FinishedRun,
) {
  // Facts can only postpone the stop: that a lock is still held is shown by the run's end.
  if (!checks.some(isCount) || !end.hasTrace) return null;
  const readValues = (run: FinishedRun) => {
    const judge = new Judge(scenario, module, run, run === end);
    // That something has happened is decided by its first time.
    return checks.map((check) =>
      'facts' in check || ('count' in check && check.atLeast === 1)
        ? judge.meets([check])
        : judge.getValue(check),
    );
  };
  const finalValues = readValues(end);
  const run = new IncrementalRun(scenario, module, variant, [], end.trace.length);
  const samples: { readonly atUs: Micros; readonly values: readonly (number | boolean | null)[] }[] = [];
  do {
    const sample = toFinishedRun(run.result());
    samples.push({ atUs: sample.view.at, values: readValues(sample) });
  } while (run.advance(Math.max(1, Math.ceil(end.view.index / MAX_SAMPLES))));
  const index = samples.findLastIndex(({ values }) => values.some((value, i) => value !== finalValues[i]));
  const [before, after] = [samples[index], samples[index + 1]];
  if (!before || !after) return null;
  const next = samples.find(({ atUs }) => atUs > after.atUs);
  if (!next) return null;
  return Math.min(next.atUs - 1, after.atUs + Math.round(TAIL_SECONDS * scenario.playbackUsPerSecond));
}

/**
 * Returns a time soon after which a run adds nothing to its chart or its limits. These keep the trouble in sight, so
 * playback needn't stop any earlier. Null if that is the run's end.
 */
export function findChartEnd(
  { history, records }: FinishedRun,
  { playbackUsPerSecond, stop }: Scenario,
): Micros | null {
  const endUs = (history.at(-1)?.at ?? stop.atUs) + Math.round(CHART_TAIL_SECONDS * playbackUsPerSecond);
  const isWaiting = records.requests.some(({ outcome }) => outcome === 'open');
  return isWaiting || endUs >= stop.atUs ? null : endUs;
}

/** Simulates a Defend's scripted day. */
export function getDayEnding(
  puzzle: DefendPuzzle,
  module: ProtocolModule,
  defence: Defence,
  trial: Trial,
): TimedEnding & { readonly outcome: PuzzleOutcome } {
  const { scenario } = puzzle;
  const variant = getTrialVariant(puzzle, defence, trial);
  const end = runToEnd(scenario, module, variant);
  const judge = new Judge(scenario, module, end, true);
  const outcome = getTrialOutcome(puzzle, trial, judge);
  const failure = trial.failures.find(({ when }) => judge.meets(when));
  const setup = { scenario, module, variant };
  const ending = { setup, outcome, end };
  // Tries that are compared, along a slider or side by side, must all play to their end.
  const isCompared = puzzle.viewpoint || hasSlider(puzzle);
  if (puzzle.chart || trial.limits) return { ...ending, stopUs: findChartEnd(end, scenario) };
  if (!failure || isCompared || judge.getResult().status === 'violated') return { ...ending, stopUs: null };
  const conditions = flattenConditions(failure.when);
  const measure = conditions.find((condition) => 'measure' in condition);
  const stopUs = measure
    ? findWorstTime(measure, end)
    : findLastChange(setup, conditions.filter(isCount), end);
  return { ...ending, stopUs };
}

/**
 * Simulates a question's run.
 * @param checks What the question asks about.
 */
export function getQuestionEnding(setup: Setup, checks: readonly Check[]): TimedEnding {
  const { scenario, module, variant } = setup;
  const end = runToEnd(scenario, module, variant);
  const { status, isNeutral, involved } = new Judge(scenario, module, end, true).getResult();
  const ending = { setup, end };
  if (status === 'violated' || (status === 'ok' && !isNeutral)) return { ...ending, stopUs: null };
  const stopUs = findLastChange(
    setup,
    checks.filter((check) => isCount(check) || 'facts' in check),
    end,
  );
  // The frame must show the answer, so the requests that are in trouble must have ended.
  const isTrueYet =
    stopUs !== null &&
    end.records.requests
      .filter(createSubjectMatcher(involved))
      .every(({ endedAt }) => endedAt !== null && endedAt <= stopUs);
  return { ...ending, stopUs: isTrueYet ? stopUs : null };
}
