/**
 * Plans the test of a design around its own durations, which may be milliseconds or years. Idle time is free,
 * but periodic work is not, so each part has a budget.
 */

import { createRng, pickOne, type Rng } from '#/engine/search/fuzz/rng';
import type { FuzzCase } from '#/engine/search/trial';
import { type Entry, MAX_TIME_US, type Micros, type Verb } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { Search } from '../exercise';
import { getLastFaultEnd, judgeTrial, type TrialResult } from '../judge-trial';
import { generateTargetedTrials } from '../targeted-faults';
import type { NamedTrial, Schedules, SearchContext, TestPart } from '../test-part';
import { findCalendarStarts, MAX_STARTS } from './calendar-search';
import { type Coverage, DAY_US, MAX_DURATION_US, mergeCoverage, NO_COVERAGE } from './coverage';
import type { Declaration } from './declaration';
import { listDistinctHandlers, listOutages, moveEarlierCalls, type Outage, postponeCalls } from './outages';
import { alignCalls, generateSpacedCalls, listOrigins } from './timing-search';

/** In the units of `WORK`. A part stops once it has spent its share. */
const BUDGET = { discovery: 60_000, share: 45_000, required: 1_200_000 };
/** The simulator's own work, which matters if the lab's nodes cause most events. */
const WORK_PER_EVENT = 2;
const RANDOM_SCHEDULES = 360;
const RANDOM_WORK = 200_000;
const MAX_DISCOVERY_RUNS = 8;
const MAX_DISCOVERY_ROUNDS = 3;
const MAX_DURATIONS = 8;
/** More than a round trip, so that a fault is longer or shorter than a duration whichever node measures it. */
const MARGIN_US = 100_000;
const MIN_LONG_FAULT_US = 15_000_000;
/** Outlasts a series of retries, of which a run shows only the single waits. */
const RETRY_FACTOR = 30;
/** Leaves the rest of the simulator's time for the recovery. */
const MAX_FAULT_US = 0.45 * MAX_TIME_US;
const ALIGNMENTS_PER_WORKLOAD = 5;
const ENDS_PER_OUTAGE = 4;
/** Of a duration. One gap between calls is then shorter than the duration, and two are longer. */
const RENEWAL_GAP = 0.6;
/** Added to a duration between two calls, so that it ends between two requests of the second call. */
const RACE_OFFSETS_US = [-90_000, -60_000, -30_000, 0, 30_000];

/** Returns a few items that are spread over the list, with its last. */
const takeSpread = <Item>(items: readonly Item[], count: number): readonly Item[] =>
  items.length <= count
    ? items
    : Array.from({ length: count }, (_, i) => items[Math.ceil(((i + 1) * items.length) / count) - 1] as Item);

/** Returns the distinct durations in ascending order. */
function listDurations(values: readonly Micros[]): readonly Micros[] {
  const sorted = values.filter((us) => us >= MARGIN_US && us <= MAX_DURATION_US).sort((a, b) => a - b);
  return takeSpread(
    sorted.filter((us, i) => (sorted[i + 1] ?? Number.POSITIVE_INFINITY) > us + MARGIN_US / 2),
    MAX_DURATIONS,
  );
}

const listBounds = ({ durations }: Coverage, ...bounds: readonly ('minUs' | 'maxUs')[]) =>
  Object.values(durations).flatMap((duration) => bounds.map((bound) => duration[bound]));

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const getLongerThanAll = (durations: readonly Micros[]): Micros =>
  Math.min(MAX_FAULT_US, Math.max(MIN_LONG_FAULT_US, 2 * sum(durations)));

const getLongerThanRetries = (durations: readonly Micros[]): Micros =>
  Math.min(MAX_FAULT_US, Math.max(6 * MIN_LONG_FAULT_US, RETRY_FACTOR * (durations.at(-1) ?? 0)));

const fitsInTime = (trial: FuzzCase): boolean =>
  Math.max(getLastFaultEnd(trial), trial.calls.at(-1)?.at ?? 0) < MAX_TIME_US / 2;

/** Runs a trial, and adds the work that it took. */
function measure({ program }: SearchContext, trial: FuzzCase): TrialResult & { readonly work: number } {
  const before = program.budget.spent;
  const outcome = judgeTrial(program, trial);
  return { ...outcome, work: program.budget.spent - before + WORK_PER_EVENT * outcome.events };
}

/** Runs a few outages, to learn the durations that only a fault brings out, such as the waits between retries. */
function discoverDurations(
  context: SearchContext,
  outages: readonly Outage[],
  faultFree: Coverage,
): Coverage {
  let [coverage, work, lengthUs] = [faultFree, 0, 0];
  for (let round = 0; round < MAX_DISCOVERY_ROUNDS; round++) {
    const durations = listDurations(listBounds(coverage, 'minUs', 'maxUs'));
    const nextUs = round === 0 ? getLongerThanAll(durations) : getLongerThanRetries(durations);
    if (nextUs <= lengthUs) break;
    lengthUs = nextUs;
    for (const outage of takeSpread(outages, MAX_DISCOVERY_RUNS)) {
      if (work > BUDGET.discovery) return coverage;
      const outcome = measure(context, outage(lengthUs));
      coverage = mergeCoverage(coverage, outcome.coverage);
      work += outcome.work;
    }
  }
  return coverage;
}

/**
 * What a pass needs of a part: `all` its runs, or only that the runs within its share are `finished`. Runs of an
 * `optional` part may be too long, because they go far beyond the design's durations.
 */
type Requirement = 'all' | 'finished' | 'optional';

function limitPart({ program, baseline }: SearchContext, part: TestPart, requirement: Requirement): TestPart {
  function* generate(): Schedules {
    const schedules = part.generate();
    let [work, runs, isComplete] = [0, 0, true];
    for (let next = schedules.next(); !next.done; runs++) {
      const isAffordable = isComplete && work * Math.max(1, part.size / runs) <= BUDGET.required;
      if (work > BUDGET.share && !(requirement === 'all' && isAffordable))
        return isComplete && requirement !== 'all' ? undefined : 'incomplete';
      if (!fitsInTime(next.value)) {
        next = schedules.next({ trace: [], events: 0 });
        continue;
      }
      const before = program.budget.spent;
      const run = yield { ...next.value, calendar: baseline.calendar };
      work += program.budget.spent - before + WORK_PER_EVENT * run.events;
      if (run.isCutShort && requirement !== 'optional') isComplete = false;
      next = schedules.next(run);
    }
    return isComplete ? undefined : 'incomplete';
  }
  return { ...part, generate };
}

/** Shuffles the trials, so that a part that stops early has still tried every kind. */
function createShuffledPart({ seed }: SearchContext, trials: readonly NamedTrial[]): TestPart {
  const rng = createRng(seed, trials.length);
  const shuffled = trials
    .map((trial) => ({ trial, rank: rng(1 << 20) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ trial }) => trial);
  return {
    category: 'authored',
    size: trials.length,
    *generate() {
      for (const trial of shuffled) yield trial;
    },
  };
}

/** Returns the baseline with a gap of each length after each of its first calls. */
const listGaps = ({ baseline }: SearchContext, lengthsUs: readonly Micros[]): NamedTrial[] =>
  baseline.calls.slice(1, 5).flatMap((first, index) =>
    lengthsUs.map((gapUs) => {
      const byUs = gapUs - (first.at - (baseline.calls[index]?.at ?? 0));
      const calls = baseline.calls.map((call, i) => (i > index ? { ...call, at: call.at + byUs } : call));
      return { ...baseline, name: `${formatDuration(gapUs)} between two calls`, seed: 1, calls };
    }),
  );

function planTiming({ seed, model }: SearchContext, gapsUs: readonly Micros[], stream: number, size: number) {
  const name = 'other timing of the calls';
  function* generate(): Schedules {
    const rng = createRng(seed, -1_000 - stream);
    for (let runs = 0; runs < size; ) {
      const calls = generateSpacedCalls(rng, model.callPool, gapsUs);
      const trial = { seed: rng(1 << 20), faults: [], calls };
      const { trace } = yield { ...trial, name };
      runs++;
      for (let i = 0; i < ALIGNMENTS_PER_WORKLOAD; i++) {
        const aligned = alignCalls(rng, trial, trace);
        if (!aligned) break;
        yield { ...aligned, name };
        runs++;
      }
    }
  }
  return { category: 'random', size, generate } satisfies TestPart;
}

/**
 * Ends each outage in the middle of a later call. A node or a message from before an expiry then acts while its
 * successor is at work, which is a window of milliseconds.
 */
function planOverlaps(outages: readonly Outage[], longUs: Micros, lateUs: Micros): TestPart {
  function* generate(): Schedules {
    for (const outage of outages) {
      const trial = postponeCalls(outage(longUs), lateUs);
      if (!trial) continue;
      const { trace } = yield trial;
      const startUs = trial.faults[0]?.at ?? 0;
      const later = new Set(trial.calls.filter(({ at }) => at > lateUs).map(({ id }) => id));
      const origins = listOrigins(trace);
      const deliveries = trace.filter(
        ({ type, id, at }) => type === 'delivered' && at < startUs + longUs && later.has(origins[id] ?? ''),
      );
      for (const { at } of takeSpread(deliveries.slice(0, -1), ENDS_PER_OUTAGE))
        yield { ...outage(at - startUs), calls: trial.calls };
    }
  }
  return { category: 'authored', size: outages.length, generate };
}

/** Adds further faults and calls to long ones, aimed at the events that those bring about. */
function planCombinations(
  { seed, model }: SearchContext,
  starts: readonly FuzzCase[],
  lengthsUs: readonly Micros[],
  stream: number,
  size: number,
): TestPart {
  function* generate(): Schedules {
    const pickLength = (rng: Rng) =>
      Math.ceil((pickOne(rng, lengthsUs) * pickOne(rng, [100, 100, 30 + rng(120)])) / 100);
    const trials = generateTargetedTrials({ ...model, starts, pickLength }, seed, 1_000 * (stream + 1));
    let trial = trials.next().value;
    for (let i = 0; i < size; i++)
      trial = trials.next((yield { ...trial, name: 'several long faults' }).trace).value;
  }
  return { category: 'random', size, generate };
}

/**
 * Returns the parts that follow the fault-free run.
 * @param faultFree The outcome of `context.baseline`.
 * @param planSearch Plans one of the searches that exercises use too.
 * @param randomSchedules Replaces the number of random schedules, and scales the other random searches with it.
 * @throws {CodeError} If a sandbox fails, a check has a mistake, or the work budget is used up.
 */
export function planDesign(
  context: SearchContext,
  faultFree: TrialResult,
  planSearch: (context: SearchContext, search: Search) => readonly TestPart[],
  randomSchedules = RANDOM_SCHEDULES,
): TestPart[] {
  const { program } = context;
  const { code } = program.exercise.declaration as Declaration;
  const starts = findCalendarStarts(program, code, context.baseline, faultFree.coverage ?? NO_COVERAGE);
  const dated: TestPart[] = [];
  for (const baseline of starts) {
    const trace: Entry[] = [];
    const outcome = judgeTrial(program, baseline, { trace });
    const first = createShuffledPart(context, [baseline]);
    if (outcome.violation) return [first];
    // Daily work may go wrong only when it is due again.
    const { startUs = 0, minEndUs = 0 } = baseline.calendar ?? {};
    const nextDay = { ...baseline, calendar: { startUs, minEndUs: minEndUs + DAY_US } };
    const count = Math.ceil(randomSchedules / MAX_STARTS);
    dated.push(
      first,
      createShuffledPart(context, [nextDay]),
      ...planFromStart({ ...context, baseline, trace }, outcome, planSearch, count),
    );
  }
  return [...dated, ...planFromStart(context, faultFree, planSearch, randomSchedules)];
}

/** Plans the runs that start at the same date as `context.baseline`. */
function planFromStart(
  context: SearchContext,
  faultFree: TrialResult,
  planSearch: (context: SearchContext, search: Search) => readonly TestPart[],
  randomSchedules: number,
): TestPart[] {
  const { baseline, model, trace } = context;
  const outages = listOutages(model, baseline, trace);
  const own = faultFree.coverage ?? NO_COVERAGE;
  const discovered = discoverDurations(context, outages, own);
  // Backoff grows with the outage, so no outage can be longer than all its waits. Only the first is required.
  const required = listDurations([...listBounds(own, 'maxUs'), ...listBounds(discovered, 'minUs')]);
  const all = listDurations([...required, ...listBounds(discovered, 'maxUs')]);
  const longUs = getLongerThanAll(required);
  const listNear = (durations: readonly Micros[]) =>
    // An expiry often has its effect only after a poll or a retry, which takes one of the shorter durations.
    [
      ...new Set(
        durations.flatMap((us, i) => [
          us - MARGIN_US,
          us + MARGIN_US,
          sum(durations.slice(0, i + 1)) + MARGIN_US,
        ]),
      ),
    ].filter((us) => us > 0);
  const lengthsUs = [...listNear(required), longUs];
  const furtherUs = [...listNear(all.filter((us) => !required.includes(us))), getLongerThanRetries(all)];
  const listTrials = (lengths: readonly Micros[]) => outages.flatMap((outage) => lengths.map(outage));
  const longest = listTrials([longUs]);
  const lateUs = Math.floor(0.75 * longUs);
  const withLateCalls = longest.flatMap((trial) => postponeCalls(trial, lateUs) ?? []);
  // Calls that keep coming can renew what should expire during the outage.
  const renewalUs = Math.floor(RENEWAL_GAP * (required.at(-1) ?? longUs));
  const withSteadyCalls = longest.flatMap((trial) => postponeCalls(trial, renewalUs, renewalUs) ?? []);
  const listOutagesBy = (verb: Verb) =>
    outages.filter((outage) => {
      const [first] = outage(longUs).faults;
      return first && 'command' in first && first.command.verb === verb;
    });
  const gaps = listGaps(context, lengthsUs);

  // Periodic messages would crowd out those that matter.
  const events = new Set(listDistinctHandlers(trace).map(([{ event }]) => event));
  const distinct = trace.filter(({ type, event }) => type !== 'sent' || event === 0 || events.has(event));
  const typicalWork = measure(context, { ...baseline, seed: 1 }).work;
  const count = Math.min(randomSchedules, Math.ceil(RANDOM_WORK / typicalWork));
  const size = Math.ceil(randomSchedules / 6);
  const starts = [baseline, ...gaps, ...longest, ...withLateCalls];
  const [firstRandom, ...otherRandom] = planSearch(context, { kind: 'random', count });
  const shuffle = (trials: readonly NamedTrial[]) => [createShuffledPart(context, trials)];
  const streams = (length: number) => Array.from({ length }, (_, i) => i);
  const nearTrials = listTrials(listNear(required));

  const searches: readonly (readonly [Requirement, readonly TestPart[]])[] = [
    ['all', planSearch({ ...context, trace: distinct }, { kind: 'single-faults' })],
    ['finished', planSearch(context, { kind: 'authored' })],
    ['finished', firstRandom ? [firstRandom] : []],
    ['all', shuffle(gaps)],
    ['all', shuffle(longest)],
    ['all', shuffle(withLateCalls)],
    ['optional', shuffle(withSteadyCalls)],
    [
      'optional',
      shuffle(
        listGaps(
          context,
          required.flatMap((us) => RACE_OFFSETS_US.map((byUs) => us + byUs)),
        ),
      ),
    ],
    [
      'optional',
      (['pause', 'delay'] as const).map((verb) => planOverlaps(listOutagesBy(verb), longUs, lateUs)),
    ],
    ['finished', streams(2).flatMap((half) => shuffle(nearTrials.filter((_, i) => i % 2 === half)))],
    [
      'finished',
      streams(Math.min(3, model.callPool.length)).map((i) => planTiming(context, lengthsUs, i, size)),
    ],
    ['optional', shuffle(listTrials(furtherUs))],
    ['optional', planSearch({ ...context, trace: distinct }, { kind: 'recovery' })],
    [
      'optional',
      streams(outages.length > 0 ? 2 : 0).map((i) => planCombinations(context, starts, lengthsUs, i, size)),
    ],
    ['optional', shuffle(longest.flatMap((trial) => moveEarlierCalls(trial, lateUs)))],
    ['finished', otherRandom],
  ];
  const isBeyondReach =
    faultFree.isCutShort || listBounds(discovered, 'minUs').some((us) => us > MAX_DURATION_US);
  const unreachable: TestPart = {
    category: null,
    size: 0,
    // biome-ignore lint/correctness/useYield: it only reports what planning has found.
    *generate() {
      return 'incomplete';
    },
  };
  return [
    ...(isBeyondReach ? [unreachable] : []),
    ...searches.flatMap(([requirement, parts]) =>
      parts
        .filter((part) => part.size > 0)
        .map((part) => limitPart(context, part, isBeyondReach ? 'optional' : requirement)),
    ),
  ];
}
