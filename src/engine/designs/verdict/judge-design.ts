/** The one verdict on a design, for briefs, dares, the editor and the command line. */

import { formatCount, formatList } from '#/engine/text';
import type { Program } from '../program';
import { listFactItems, listFacts } from '../promises';
import type { DesignPromise, Fact } from '../schema';
import { type CheckOptions, type DesignReport, searchDesign } from '../search/check-design';
import {
  changesSharedItem,
  formatFailureLimit,
  formatReach,
  listBounds,
  listCoverage,
  listGaps,
  listNotes,
  listUnchecked,
  listUntried,
  type Untried,
} from './coverage';
import { omitSubjects } from './ending-classifier';
import { MAX_ENDINGS } from './endings';
import { createFailureTable, type FailureRow } from './failure-table';
import { explainAttack, type Problem, ProblemFinder, type Story } from './problems';
import { type Survey, surveyDesign } from './survey-design';

/** `listSerialRuns` has room for every order of this many users. */
const MAX_ORDERED_USERS = 4;

const METHOD =
  'A problem is an ending that serving the users one by one couldn’t leave. A stale read that leaves no trace isn’t one, and only a “never” promise catches what is wrong for a moment.';

/**
 * The first that applies. `breaks`: a run breaks a promise. `has problems`: a problem isn't minor. `too large`: the
 * search didn't finish. `no problem found`: no promise is stated. Otherwise, it `holds`.
 * @sideTools
 */
export const DESIGN_STATUSES = ['breaks', 'has problems', 'too large', 'no problem found', 'holds'] as const;

/** Plain data, so that a worker can send it. */
export interface DesignVerdict {
  readonly status: (typeof DESIGN_STATUSES)[number];
  /** Whether it holds, and there is no gap, nothing untried, and no result that only the order decides. */
  readonly isGreen: boolean;
  readonly headline: string;
  /** The sentences that must be read with the headline, because they narrow it. */
  readonly caveats: readonly string[];
  readonly untried: readonly Untried[];
  /** The stated promises that no run breaks, if there is no gap and nothing untried. */
  readonly keptPromises: readonly DesignPromise[];
  readonly goodDays: readonly Story[];
  /** The worst first. */
  readonly problems: readonly Problem[];
  /** Empty unless every run with one failure was tried. */
  readonly table: readonly FailureRow[];
  /** What was tried, for whom, and what it assumes. */
  readonly coverage: readonly string[];
  /** The search's own answer, which knows only promises. */
  readonly report: DesignReport;
}

interface JudgeOptions extends CheckOptions {
  /** Gets the verdict for single failures, before the search goes on to more. */
  readonly onInterim?: (verdict: DesignVerdict) => void;
}

const count = (problems: readonly Problem[], severity: Problem['severity']): number =>
  problems.filter((problem) => problem.severity === severity).length;

function getStatus(
  { design }: Program,
  { report, endings }: Survey,
  problems: readonly Problem[],
): DesignVerdict['status'] {
  if (report.attack) return 'breaks';
  if (count(problems, 'unexpected') > 0) return 'has problems';
  if (report.verdict !== 'holds' || endings.length >= MAX_ENDINGS) return 'too large';
  return design.promises.length > 0 ? 'holds' : 'no problem found';
}

/** Words what some facts are about: "the value of x, and whether “email” happens". */
function formatSubjects(facts: readonly Fact[]): string {
  const items = [...new Set(facts.flatMap(listFactItems))];
  const calls = [...new Set(facts.flatMap((fact) => ('effect' in fact ? `“${fact.effect}”` : [])))];
  const phrases = [
    items.length > 0 && `the value of ${formatList(items)}`,
    calls.length > 0 && `whether ${formatList(calls, 'or')} happens`,
  ];
  return phrases.filter(Boolean).join(', and ');
}

/** Returns the clause that keeps a headline from reading as a pass. */
function formatLimit(gaps: readonly string[], untried: readonly Untried[], ordered: readonly Fact[]): string {
  const order = ordered.length > 0 && `the order of the requests decides ${formatSubjects(ordered)}`;
  if (gaps.length > 0) return ` so far, but ${order ? `${order}, and ` : ''}the check has gaps`;
  if (order) return `, but ${order}`;
  return untried.length > 0 ? ` so far, but you haven’t tried ${formatList(untried, 'or')}` : '';
}

function formatHeadline(
  { design }: Program,
  report: DesignReport,
  status: DesignVerdict['status'],
  problems: readonly Problem[],
  limit: string,
): string {
  const broken = new Set(problems.flatMap(({ brokenPromises }) => brokenPromises)).size;
  const holds = design.promises.length > 1 ? 'The promises hold' : 'The promise holds';
  const isOnlyMinor = count(problems, 'unexpected') === 0;
  const rest = problems.length - count(problems, 'broken');
  const others = formatCount(rest, isOnlyMinor ? 'minor problem' : 'other problem');
  const unfinished = `The search didn’t finish.${rest > 0 ? ` ${formatCount(rest, 'problem')} found so far.` : ''}`;
  switch (status) {
    case 'breaks':
      return `${formatCount(broken, 'promise breaks', 'promises break')}.${rest > 0 ? ` ${others} found.` : ''}`;
    case 'has problems':
      if (design.promises.length === 0) return `${formatCount(rest, 'problem')} found.`;
      return report.verdict === 'holds'
        ? `${holds}, but ${others} ${rest > 1 ? 'were' : 'was'} found.`
        : unfinished;
    case 'too large':
      return unfinished;
    case 'no problem found':
      return `${rest > 0 ? others : 'No problem'} found${limit}.`;
    case 'holds':
      return `${holds}${limit}.${rest > 0 ? ` ${others} found.` : ''}`;
  }
}

/** A run in which a user retries for ever isn't judged, so it can hide another broken promise. */
function listKeptPromises({ design }: Program, { endings }: Survey): DesignPromise[] {
  const broken = endings.flatMap((ending) => ending.broken);
  return broken.includes('completion') ? [] : design.promises.filter((promise) => !broken.includes(promise));
}

function formatScope({ users }: Program, report: DesignReport, unchecked: readonly string[]): string {
  const who = users.length > 0 ? `${formatCount(users.length, 'user')} and ` : '';
  const rest = unchecked.length > 0 ? ` Not checked: ${formatList(unchecked)}.` : '';
  return `Checked with ${who}${formatFailureLimit(report.maxFailures)}.${rest}`;
}

function createVerdict(program: Program, survey: Survey): DesignVerdict {
  const { report, endings } = survey;
  const { reliable = [], promises } = program.design;
  const finder = new ProblemFinder(program, endings, survey.listCauses);
  const problems = finder.listProblems();
  const status = getStatus(program, survey, problems);
  const isComplete = report.searchedFailures === report.maxFailures;
  const isEverOk = endings.some(({ state }) => state.users.some(({ told }) => told === 'ok'));
  const gaps = [
    ...(isComplete ? [] : [formatReach(report)]),
    ...(endings.length >= MAX_ENDINGS
      ? ['There are too many endings to list them all. Try fewer users.']
      : []),
    ...(finder.lacksOrders
      ? ['There are too many orders of users to compare with, so a row may be a false alarm.']
      : []),
    ...(program.users.length > 0 && !isEverOk
      ? ['No user was told ok in any run. Check the Reply cards.']
      : []),
    ...listGaps(program, report),
  ];
  const untried = listUntried(program);
  const isPass = status === 'holds' || status === 'no problem found';
  const ordered = finder.listOrderedFacts();
  // Where a promise says what the result must be, any order that keeps it is fine.
  const unpromised = isPass ? omitSubjects(ordered, promises.flatMap(listFacts)) : [];
  const limit = formatLimit(gaps, untried, unpromised);
  return {
    status,
    isGreen: status === 'holds' && limit === '',
    headline: formatHeadline(program, report, status, problems, limit),
    caveats: [
      ...(status === 'no problem found'
        ? [
            'Without promises, only final states are compared with the good day. Check that it is what you want.',
          ]
        : []),
      ...(isPass || (promises.length > 0 && report.verdict === 'holds')
        ? [formatScope(program, report, listUnchecked(program))]
        : []),
      ...(reliable.length > 0
        ? [`This assumes that ${formatList(reliable)} never ${reliable.length > 1 ? 'fail' : 'fails'}.`]
        : []),
      ...(ordered.length > unpromised.length
        ? [`The order of the requests decides ${formatSubjects(ordered)}, so check each good day.`]
        : []),
      ...gaps,
      ...listNotes(program, report),
    ],
    untried,
    keptPromises: gaps.length + untried.length > 0 ? [] : listKeptPromises(program, survey),
    goodDays: finder.listGoodDays(),
    problems,
    table: report.searchedFailures >= 1 ? createFailureTable(program, survey.firstSites, problems) : [],
    coverage: [...listCoverage(program, report), METHOD],
    report,
  };
}

/** Searches a design, and lists its problems. It works in slices, as `searchDesign` does. */
export function* judgeDesign(
  compiled: Program,
  options: JudgeOptions = {},
): Generator<number, DesignVerdict> {
  const { onInterim, ...checkOptions } = options;
  const needsOrder = compiled.users.length <= MAX_ORDERED_USERS && changesSharedItem(compiled);
  const program = { ...compiled, tracksOrder: compiled.tracksOrder || needsOrder };
  const survey = yield* surveyDesign(program, {
    ...checkOptions,
    ...(onInterim && { onInterim: (interim: Survey) => onInterim(createVerdict(program, interim)) }),
  });
  return createVerdict(program, survey);
}

/**
 * Judges a puzzle's design, whose author has promised all that matters. So its only problem is the shortest attack,
 * and it has no good days and no table.
 */
export function* judgePromises(program: Program): Generator<number, DesignVerdict> {
  const report = yield* searchDesign(program);
  const { verdict: status, attack } = report;
  const problems = attack ? [explainAttack(program, attack)] : [];
  return {
    status,
    isGreen: status === 'holds',
    headline: formatHeadline(program, report, status, problems, ''),
    caveats: [status === 'holds' ? formatScope(program, report, []) : formatReach(report)],
    untried: [],
    keptPromises: status === 'holds' ? program.design.promises : [],
    goodDays: [],
    problems,
    table: [],
    coverage: [...listCoverage(program, report), ...listBounds(program, report)],
    report,
  };
}
