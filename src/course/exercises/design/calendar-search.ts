/**
 * Finds dates at which to start a design's runs, so that work that is due at 09:00 or at the end of a month comes
 * at once. Polling all the way there would take too many events.
 */

import type { Micros } from '#/engine/sim';
import { probeCoverage } from '../judge-trial';
import type { Program } from '../program';
import { type CodeOutline, getOutcomeId } from '../sandbox/code-sites';
import type { NamedTrial } from '../test-part';
import { type Coverage, DAY_US, listMissedDates, mergeCoverage } from './coverage';
import { EPOCH_MS, EPOCH_YEAR } from './design-run';

/** In the units of `WORK`. */
const MAX_WORK = 200_000;
/** For setting up a run, which matters because these are so short. */
const WORK_PER_RUN = 100;
export const MAX_STARTS = 4;
/** Lets the calls finish before the work is due. */
const LEAD_US = 1_000_000;
const MINUTE_US = 60_000_000;

/** Yields times since the epoch that the code may wait for, the likeliest first. */
function* generateDueTimes({ smallNumbers, cycleDays }: CodeOutline): Generator<Micros> {
  const numbers = [...new Set([0, ...smallNumbers])];
  const getDay = (month: number, date: number) => (Date.UTC(EPOCH_YEAR, month, date) - EPOCH_MS) * 1000;
  const week = [2, 3, 4, 5, 6, 7, 8].map((date) => getDay(0, date));
  // Date 0 is the last day of the previous month.
  const dates = [0, 1, ...numbers.filter((date) => date <= 31), -1];
  const months =
    cycleDays > 31 ? [1, 12, ...numbers.filter((n) => n <= 12).flatMap((n) => [n, n - 1, n + 1])] : [0, 1];
  const named = months.flatMap((month) => dates.map((date) => getDay(month, date)));
  const days = new Set(cycleDays > 7 ? [getDay(0, 2), ...named, ...week] : [...week, ...named]);
  // Midnight comes last: a run that starts just before it is already past a condition such as `hour >= 22`.
  const hours = [...numbers.filter((hour) => hour > 0 && hour < 24), 0];
  const otherHours = Array.from({ length: 24 }, (_, hour) => hour).filter((hour) => !hours.includes(hour));
  for (const day of days)
    for (const hour of hours) for (const minute of numbers) yield day + (60 * hour + minute) * MINUTE_US;
  for (const day of days) for (const hour of otherHours) yield day + 60 * hour * MINUTE_US;
}

/**
 * Returns the ids of the outcomes that another date may reach. Conditions are recognised only by their syntax, so in
 * periodic code with dates, any call that hasn't run may be waiting for one.
 */
function listTargets(code: CodeOutline, coverage: Coverage, isPeriodic: boolean): readonly number[] {
  const branches = listMissedDates(code, coverage).map(({ id }) => id);
  if (!isPeriodic || code.cycleDays === 0) return branches;
  const calls = code.sites.flatMap(({ type }, site) =>
    type === 'effect' || type === 'call' ? getOutcomeId(site, true) : [],
  );
  return [...branches, ...calls.filter((id) => !coverage.outcomes.includes(id))];
}

/**
 * Returns copies of the run without faults, each with a start that reaches further code. Deterministic.
 * @param faultFree What `baseline` has covered.
 * @throws {CodeError} Like `judgeTrial`.
 */
export function findCalendarStarts(
  program: Program,
  code: CodeOutline,
  baseline: NamedTrial,
  faultFree: Coverage,
): NamedTrial[] {
  const polls = Object.values(faultFree.durations).filter(({ firings }) => firings > 1);
  const periodUs = Math.max(LEAD_US, ...polls.map(({ maxUs }) => maxUs).filter((us) => us <= DAY_US));
  // A whole number of periods, so that a poll falls on the due time.
  const leadUs = periodUs * Math.ceil(((baseline.calls.at(-1)?.at ?? 0) + LEAD_US) / periodUs);
  const minEndUs = leadUs + periodUs;
  const starts: NamedTrial[] = [];
  let [coverage, work] = [faultFree, 0];
  for (const dueUs of generateDueTimes(code)) {
    const targets = listTargets(code, coverage, polls.length > 0);
    if (targets.length === 0 || work > MAX_WORK || starts.length === MAX_STARTS) break;
    if (dueUs <= leadUs) continue;
    const trial = { ...baseline, calendar: { startUs: dueUs - leadUs, minEndUs } };
    const before = program.budget.spent;
    const reached = probeCoverage(program, trial, minEndUs);
    work += WORK_PER_RUN + program.budget.spent - before;
    if (!targets.some((id) => reached.outcomes.includes(id))) continue;
    coverage = mergeCoverage(coverage, reached);
    starts.push(trial);
  }
  return starts;
}
