import { applyMove } from '../apply-move';
import { listFreeMoves, type Move } from '../moves';
import type { Program } from '../program';
import type { Attack } from '../search/attacks';
import {
  type CheckOptions,
  createReport,
  DEFAULT_MAX_BYTES,
  DEFAULT_MAX_FAILURES,
  type DesignReport,
  explore,
} from '../search/check-design';
import { type FailureSite, StateSpace } from '../search/state-space';
import { createInitialState, getFlow, type State } from '../state';
import { CauseFinder } from './cause-finder';
import { type Ending, EndingReader } from './endings';
import { mergeEndings, sampleEndings } from './sample-endings';
import { type Run, settle } from './serial-runs';
import { splitByUser } from './split-by-user';

/** The share of each budget for a design that publishes or counts in a loop, which would spend any budget. */
const LOOP_BUDGET_SHARE = 0.1;

/** The search's report, with every way in which the runs have ended. */
export interface Survey {
  readonly report: DesignReport;
  /** By failures, and then by moves. */
  readonly endings: readonly Ending[];
  /** Where the first failure of a run can strike. */
  readonly firstSites: readonly FailureSite[];
  /** Takes the endings with these keys for one harm, and lists a run for each cause that can lead to one of `endKeys`. */
  readonly listCauses: (keys: readonly string[], endKeys: readonly string[]) => Ending[];
}

interface SurveyOptions extends CheckOptions {
  /** Gets the survey of single failures, before the search goes on to more. */
  readonly onInterim?: (survey: Survey) => void;
}

const sortRuns = <Each extends Ending | Attack>(runs: readonly Each[]): Each[] =>
  runs.toSorted((a, b) => a.failures - b.failures || a.moves.length - b.moves.length);

const unite = <Entry>(a: readonly Entry[], b: readonly Entry[]): Entry[] => [...new Set([...a, ...b])];

/** Joins the reports on two users who were searched apart. */
function mergeReports(a: DesignReport, b: DesignReport): DesignReport {
  const [attack] = sortRuns([a.attack ?? [], b.attack ?? []].flat());
  const isFirstWorse = attack ? attack === a.attack : b.verdict === 'holds';
  const report = {
    ...(isFirstWorse ? a : b),
    searchedFailures: Math.min(a.searchedFailures, b.searchedFailures),
    stateCount: a.stateCount + b.stateCount,
    bounds: unite(a.bounds, b.bounds),
  };
  if (report.verdict !== 'holds') return report;
  return {
    ...report,
    ineffectiveSteps: a.ineffectiveSteps.filter((step) => b.ineffectiveSteps.includes(step)),
    delayedProperties: unite(a.delayedProperties, b.delayedProperties),
    finalAnswers: unite(a.finalAnswers, b.finalAnswers),
  };
}

function readSurvey(spaces: readonly StateSpace[], options: CheckOptions): Survey {
  const endings = new Map<string, Ending>();
  const sources = spaces.map((space) => ({
    reader: new EndingReader(space),
    finder: new CauseFinder(space),
  }));
  for (const found of sources.flatMap(({ reader }) => reader.listEndings())) {
    const known = endings.get(found.key);
    endings.set(found.key, known ? mergeEndings(known, found) : found);
  }
  return {
    report: spaces.map((space) => createReport(space, { ...options, needsMap: false })).reduce(mergeReports),
    endings: sortRuns([...endings.values()]),
    firstSites: sources.flatMap(({ finder }) => finder.firstSites),
    listCauses: (keys, endKeys) =>
      sources.flatMap(({ reader, finder }) => reader.listCauses(keys, endKeys, finder)),
  };
}

/** Whether one run of a timer publishes or changes a row, or would but for a bound. */
function hasWork(program: Program, before: State, tick: Move): boolean {
  let { state } = applyMove(program, before, tick);
  while (state.executions.length > 0) {
    const next = applyMove(program, state, { kind: 'step', execution: 0 });
    if (next.bound) return true;
    state = next.state;
  }
  return state.messages !== before.messages || JSON.stringify(state.rows) !== JSON.stringify(before.rows);
}

/** Returns the name of a flow that still has work long after a good day, if any. */
function findLoopingFlow(program: Program): string | undefined {
  const start: Run = { moves: [], state: createInitialState(program) };
  const served = program.users.reduce(
    (run, _, user) => settle(program, run, { kind: 'request', user }),
    start,
  );
  const { state } = settle(program, served);
  const starts = listFreeMoves(program, state).filter((move) => 'flow' in move);
  const looping =
    starts.find((move) => move.kind === 'tick' && hasWork(program, state, move)) ??
    starts.find(({ kind }) => kind === 'deliver');
  return looping && getFlow(program, looping).name;
}

/** Searches as far as the budget allows, and samples the rest. It works in slices, as `searchDesign` does. */
export function* surveyDesign(compiled: Program, options: SurveyOptions = {}): Generator<number, Survey> {
  const { maxFailures = DEFAULT_MAX_FAILURES, maxBytes = DEFAULT_MAX_BYTES, onInterim } = options;
  const program = { ...compiled, passesViolations: true };
  const spaces = (options.isReduced !== false && splitByUser(program)) || [
    new StateSpace(program, options.isReduced),
  ];
  const loopingFlow = findLoopingFlow(program);
  let budgetShare = loopingFlow ? LOOP_BUDGET_SHARE : 1;
  function* exploreAll(failures: number): Generator<number> {
    const limits = { ...options, maxFailures: failures, maxBytes: maxBytes / spaces.length };
    for (const space of spaces)
      for (const stateCount of explore(space, limits)) {
        // Many failures fill a queue without any loop.
        const fillsQueue = space.bounds.has('copies') && space.searchedFailures < 1;
        if (fillsQueue || space.bounds.has('numbers')) budgetShare = LOOP_BUDGET_SHARE;
        if (space.estimatedBytes > budgetShare * limits.maxBytes) break;
        yield stateCount;
      }
  }
  yield* exploreAll(Math.min(1, maxFailures));
  if (maxFailures > 1 && spaces.every((space) => space.searchedFailures === 1)) {
    onInterim?.(readSurvey(spaces, options));
    yield* exploreAll(maxFailures);
  }
  const searched = readSurvey(spaces, options);
  const { attack, searchedFailures } = searched.report;
  if (searchedFailures === maxFailures) return searched;

  const sampled = yield* sampleEndings(program, searched.endings, searchedFailures, maxFailures, budgetShare);
  const endings = sortRuns(sampled.endings);
  const [found] = endings.flatMap(({ broken, failures, moves }) =>
    broken.map((property) => ({ property, failures, moves })),
  );
  const report = { ...searched.report, loopingFlow, sampleCount: sampled.sampleCount };
  return {
    ...searched,
    endings,
    report: found ? { ...report, verdict: 'breaks', attack: attack ?? found } : report,
  };
}
