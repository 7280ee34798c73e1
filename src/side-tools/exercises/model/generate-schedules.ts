/**
 * Decides which fault schedules a test runs, and splits them into parts that are independent of each other.
 * Simple ones come first, because they shrink to clearer failures.
 */

import { generateSchedule } from '#/engine/search/fuzz/fault-schedule';
import { createNemesisConfig } from '#/engine/search/fuzz/nemesis';
import { createRng } from '#/engine/search/fuzz/rng';
import type { FuzzCase } from '#/engine/search/trial';
import { type Entry, type Micros, type NodeId, Simulation } from '#/engine/sim';
import type { Exercise, PlannedCall, Search } from './exercise';
import { getCallPool, getFaultFreeRun, getWorkload } from './exercise-run';
import { createConfig, getLastFaultEnd, judgeTrial, MAX_EVENTS_PER_RUN } from './judge-trial';
import { LeaderSearch } from './leader-search';
import type { Program } from './program';
import { type FaultModel, generateUnstableRun, generateWorkload } from './random-workload';
import {
  getFurtherCrashes,
  getInterruptedRecoveries,
  getLateCopies,
  getRaces,
  getSingleFaults,
  getTwoDigitFaults,
} from './systematic-faults';
import { generateTargetedTrials, RUNS_PER_SEQUENCE } from './targeted-faults';
import type { NamedTrial, Schedules, SearchContext, TestPart } from './test-part';

export interface ScheduleOptions {
  /** Selects the random schedules. */
  readonly seed?: number;
  /** Replaces the `count` of each search. */
  readonly randomSchedules?: number;
}

const DEFAULT_SEARCHES: readonly Search[] = [
  { kind: 'single-faults' },
  { kind: 'authored' },
  { kind: 'recovery' },
  { kind: 'random', count: 600 },
];
/** Two of three random schedules are targeted, so a part of this size holds whole sequences of them. */
const SCHEDULES_PER_PART = 3 * RUNS_PER_SEQUENCE;
const MAX_FAULTS = 6;
/** Enough calls for a counter to reach two digits. */
const TWO_DIGIT_CALLS = 12;
/** Untargeted faults end at 70 % of the time of the last call plus this. */
const FAULT_WINDOW_US = 3_000_000;
/** How late the latest copies of messages are. Periodic traffic makes the longer time too slow to simulate. */
const LATE_COPY_US = { quiet: 600_000_000, periodic: 90_000_000 };
/** A longer authored schedule is too slow to derive many others from. */
const MAX_START_US = 11_000_000;
/** An outage of at least this length is tried again, as many times longer as the limits below allow. */
const LONG_OUTAGE_US = 60_000_000;
const MAX_STRETCH = 20;
const MAX_STRETCHED_EVENTS = 8_000;

/** Returns a trial with a longer outage, to catch code that gives up or forgets after some minutes. */
function stretchOutage(trial: FuzzCase, events: number): NamedTrial[] {
  const factor = Math.min(MAX_STRETCH, Math.floor(MAX_STRETCHED_EVENTS / events));
  if (factor < 2 || !trial.faults.some(({ at }) => at >= LONG_OUTAGE_US)) return [];
  const stretch = <Timed extends { at: Micros }>(item: Timed): Timed =>
    item.at >= LONG_OUTAGE_US ? { ...item, at: item.at * factor } : item;
  const [faults, calls] = [trial.faults.map(stretch), trial.calls.map(stretch)];
  return [{ ...trial, name: 'an outage of many minutes', faults, calls }];
}

const getCalls = (exercise: Exercise, calls?: readonly PlannedCall[]) =>
  getWorkload(exercise, getFaultFreeRun(exercise, calls).calls);

const isShort = (trial: FuzzCase, baseline: FuzzCase): boolean =>
  getLastFaultEnd(trial) <= MAX_START_US && trial.calls.length <= baseline.calls.length;

const createPart = (category: TestPart['category'], trials: readonly NamedTrial[]): TestPart => ({
  category,
  size: trials.length,
  *generate() {
    for (const trial of trials) yield trial;
  },
});

/** Splits `count` random schedules into parts. `generate` yields those with indexes from `start` to `end - 1`. */
const createRandomParts = (count: number, generate: (start: number, end: number) => Schedules): TestPart[] =>
  Array.from({ length: Math.ceil(count / SCHEDULES_PER_PART) }, (_, i) => {
    const start = i * SCHEDULES_PER_PART;
    const end = Math.min(count, start + SCHEDULES_PER_PART);
    return { category: 'random', size: end - start, generate: () => generate(start, end) };
  });

function planSingleFaults({ baseline, trace, model }: SearchContext): TestPart {
  const schedules = getSingleFaults(trace, model.verbs, model.mayCrash);
  function* generate(): Schedules {
    const races = [];
    for (const schedule of schedules)
      races.push(...getRaces(schedule.faults, trace, (yield { ...baseline, ...schedule }).trace));
    for (const race of races) yield { ...baseline, ...race };
  }
  return { category: 'singleFault', size: schedules.length, generate };
}

function planAuthored({ baseline, authored, model }: SearchContext): TestPart {
  function* generate(): Schedules {
    const variants: NamedTrial[] = [];
    for (const trial of authored) {
      const run = yield trial;
      const crashes = isShort(trial, baseline)
        ? getFurtherCrashes(trial.faults, run.trace, model.mayCrash)
        : [];
      variants.push(...crashes.map((crash) => ({ ...trial, ...crash })), ...stretchOutage(trial, run.events));
    }
    const longCalls = authored.find(({ calls }) => calls.length >= TWO_DIGIT_CALLS)?.calls;
    if (longCalls) {
      const trial = { ...baseline, name: 'a dozen calls', calls: longCalls.slice(0, TWO_DIGIT_CALLS) };
      const schedules = getTwoDigitFaults((yield trial).trace, model.verbs);
      variants.push(...schedules.map((schedule) => ({ ...trial, ...schedule })));
    }
    for (const variant of variants) yield variant;
  }
  return { category: 'authored', size: authored.length, generate };
}

function planRecovery({ program, baseline, trace, config, model }: SearchContext): TestPart {
  const { verbs, mayCrash, links } = model;
  const isQuiet = new Simulation(config, program.module.protocol).run().core.state.queue.length === 0;
  const schedules = [
    ...(verbs.includes('crash')
      ? getInterruptedRecoveries(trace, mayCrash, verbs.includes('cut') ? links : [])
      : []),
    ...(verbs.includes('duplicate')
      ? [getLateCopies(trace, LATE_COPY_US[isQuiet ? 'quiet' : 'periodic'])]
      : []),
  ];
  return createPart(
    'authored',
    schedules.map((schedule) => ({ ...baseline, ...schedule })),
  );
}

function planRandom({ program, seed, baseline, config, model, authored }: SearchContext, count: number) {
  const limits = { mayCrash: model.mayCrash, maxFaults: MAX_FAULTS };
  const { nemesis } = createNemesisConfig(config, program.module.protocol, limits);
  const starts = [baseline, ...authored].filter((trial) => isShort(trial, baseline));
  return createRandomParts(count, function* (start, end) {
    const targeted = generateTargetedTrials({ ...model, starts }, seed, (2 * start) / 3 / RUNS_PER_SEQUENCE);
    let lastTrace: readonly Entry[] = [];
    for (let i = start; i < end; i++) {
      const rng = createRng(~seed, i);
      if (i >= 0.75 * count) yield { name: 'an unstable network', ...generateUnstableRun(rng, model) };
      else if (i % 3 === 0) {
        const calls = i % 2 === 0 ? generateWorkload(rng, model.callPool, 8) : baseline.calls;
        yield { name: 'random faults', calls, ...generateSchedule(nemesis, seed, i + 1) };
      } else {
        const trial = targeted.next(lastTrace).value;
        lastTrace = (yield { ...trial, name: 'random faults aimed at the code’s own events' }).trace;
      }
    }
  });
}

function planLeaderSearch(
  { program, model, trace, seed }: SearchContext,
  count: number,
  getTrial: (search: LeaderSearch, index: number) => NamedTrial,
): TestPart[] {
  const search = new LeaderSearch(program, model, trace, seed);
  return createRandomParts(count, function* (start, end) {
    for (let i = start; i < end; i++) yield getTrial(search, i);
  });
}

function planSearch(context: SearchContext, search: Search): TestPart[] {
  switch (search.kind) {
    case 'single-faults':
      return [planSingleFaults(context)];
    case 'authored':
      return [planAuthored(context)];
    case 'recovery':
      return [planRecovery(context)];
    case 'random':
      return planRandom(context, search.count);
    case 'leaders':
      return planLeaderSearch(context, search.count, (leaders, i) => leaders.getLeaderTrial(i));
    case 'elections':
      return planLeaderSearch(context, search.count, (leaders, i) => leaders.getElectionTrial(i));
  }
}

/**
 * Runs the code without faults, and returns the parts of its test in order. Deterministic.
 * @throws {CodeError} If a sandbox fails, or the work budget is used up.
 */
export function planTest(program: Program, { seed = 1, randomSchedules }: ScheduleOptions = {}): TestPart[] {
  const { exercise } = program;
  program.budget.refill();
  const baseline: NamedTrial = {
    name: 'no faults at all',
    seed: null,
    faults: [],
    calls: getCalls(exercise),
  };
  const trace: Entry[] = [];
  const outcome = judgeTrial(program, baseline, { trace });
  const faultFree = createPart(null, [{ ...baseline, judge: () => outcome }]);
  if (outcome.violation || outcome.events >= MAX_EVENTS_PER_RUN) return [faultFree];

  const config = createConfig(program, baseline, (baseline.calls.at(-1)?.at ?? 0) + FAULT_WINDOW_US);
  const model: FaultModel = {
    verbs: exercise.faults,
    mayCrash: exercise.nodes.flatMap(({ id, service }) => (service ? [] : (id as NodeId))),
    links: config.links.flatMap(({ between: [a, b] }) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
    callPool: getCallPool(exercise),
  };
  const authored = exercise.schedules.map((schedule) => ({
    ...baseline,
    ...schedule,
    calls: getCalls(exercise, schedule.calls),
  }));
  const context = { program, seed, baseline, trace, config, model, authored };
  const searches = (exercise.searches ?? DEFAULT_SEARCHES).map((search) =>
    'count' in search ? { ...search, count: randomSchedules ?? search.count } : search,
  );
  const planned = searches.map((search) => planSearch(context, search));
  // Every search's first part comes early, so that a bug that one finds at once doesn't wait for all of another.
  return [faultFree, ...planned.flatMap((own) => own.slice(0, 1)), ...planned.flatMap((own) => own.slice(1))];
}
