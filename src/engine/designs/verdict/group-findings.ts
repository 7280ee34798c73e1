/** Decides which findings are the same problem. */

import { formatFact } from '../format-design';
import type { Move } from '../moves';
import type { Program } from '../program';
import { isFinished, matchesFacts } from '../promises';
import type { Fact } from '../schema';
import { type Finding, SEVERITIES } from './ending-classifier';
import { type Ending, getResultKey } from './endings';
import { isUnsure } from './fact-reader';
import { groupBy } from './group-by';
import type { Run } from './serial-runs';

export interface FindingGroup {
  /** What is wrong, the worst first, and then by failures. */
  readonly findings: readonly Finding[];
  /** Those of the first that can tell its story. No other group's story ends like them. */
  readonly examples: readonly Finding[];
  /** Also those that only repeat its findings, because they can still have a cause of their own. */
  readonly members: readonly Finding[];
}

/** Maps a finding that needs no row of its own to the one that it repeats. */
type Originals = Map<Finding, Finding>;

const compareSeverity = (a: Finding, b: Finding): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);

/** The order of the list of problems. */
export const compareFindings = (a: Finding, b: Finding): number =>
  compareSeverity(a, b) || a.ending.failures - b.ending.failures;

/** A lost reply or a late step is two things in one move, so a crash is easier to follow. */
const EXTRA_MOVES: Partial<Record<Move['kind'], number>> = {
  'lost reply': 2,
  late: 3,
  slow: 2,
};

export const hasServiceCrash = ({ moves }: Run): boolean =>
  moves.some(({ kind }) => kind === 'service crash');

/** Harm after an ok is worse than after an error, so that is the story to tell. Of those, it is the simplest. */
export function compareStories(a: Run, b: Run): number {
  const isServed = ({ state }: Run) => Number(state.users.every(({ told }) => told === 'ok'));
  const measure = ({ moves }: Run) => moves.reduce((sum, { kind }) => sum + 1 + (EXTRA_MOVES[kind] ?? 0), 0);
  return (
    Number(hasServiceCrash(a)) - Number(hasServiceCrash(b)) ||
    isServed(b) - isServed(a) ||
    measure(a) - measure(b)
  );
}

/** Is the same for runs that end alike, after as many failures. */
export const getRunKey = ({ state, failures }: Ending): string => failures + getResultKey(state);

const shows = (program: Program, other: Finding, { ending, pattern }: Finding): boolean =>
  other.ending.failures <= ending.failures && matchesFacts(program, other.ending.state, pattern);

/** Finds those that repeat another, except that a further failure has cost a user the answer. */
function addEchoes(findings: readonly Finding[], originals: Originals): void {
  const repeats = (echo: Finding, original: Finding) =>
    echo.severity !== 'broken' &&
    compareSeverity(original, echo) <= 0 &&
    original.ending.failures < echo.ending.failures &&
    echo.ending.state.users.every(
      ({ told }, user) => isUnsure(told) || told === original.ending.state.users[user]?.told,
    );
  for (const group of groupBy(findings, ({ ending: { state } }) => [state.rows, state.effects]))
    for (const finding of group.filter((each) => !originals.has(each))) {
      const repeated = group.filter((other) => repeats(finding, other));
      const original = repeated.find(({ key }) => key === finding.key) ?? repeated[0];
      if (original && (original.key !== finding.key || originals.has(original)))
        originals.set(finding, original);
    }
}

/** A state before an expiry is a problem of its own only if it shows something that doesn't last. */
function addLastingHarms(
  program: Program,
  found: readonly Finding[],
  oddities: readonly Finding[],
  originals: Originals,
): void {
  const lasting = found.filter(({ ending }) => !ending.isBeforeExpiry);
  for (const finding of [...oddities, ...found]) {
    if (!finding.ending.isBeforeExpiry || finding.severity === 'broken') continue;
    const original = lasting.find(
      (other) => compareSeverity(other, finding) <= 0 && shows(program, other, finding),
    );
    if (original) originals.set(finding, original);
  }
}

/** Two bugs in one run can give a new title to facts that one of them causes alone. */
function addCombinations(
  program: Program,
  all: readonly Finding[],
  found: readonly Finding[],
  originals: Originals,
): void {
  const simple = all.filter(({ ending, severity }) => ending.failures < 2 && severity !== 'minor');
  const listedKeys = new Set(simple.filter((each) => !originals.has(each)).map(({ key }) => key));
  for (const finding of found) {
    const { ending, severity, key, pattern } = finding;
    if (ending.failures < 2 || severity !== 'unexpected' || listedKeys.has(key)) continue;
    const showing = simple
      .filter((other) => isFinished(other.ending.state) && shows(program, other, finding))
      .filter((other) => ending.isBeforeExpiry || !other.ending.isBeforeExpiry);
    const isShared = (fact: Fact) => pattern.map(formatFact).includes(formatFact(fact));
    const original = showing.find((other) => other.pattern.some(isShared)) ?? showing[0];
    if (original) originals.set(finding, original);
  }
}

/** Lists the findings that are as bad as the first, and take as few failures. The best story comes first. */
function listNearest(findings: readonly Finding[]): Finding[] {
  const { severity, ending } = findings[0] as Finding;
  return findings
    .filter((each) => each.severity === severity && each.ending.failures === ending.failures)
    .sort((a, b) => compareStories(a.ending, b.ending));
}

/** Returns a finding whose run ends like this one. */
export const findTwin = (findings: readonly Finding[], ending: Ending): Finding | undefined => {
  const key = getRunKey(ending);
  return findings.find(
    (other) => other.ending.failures === ending.failures && getRunKey(other.ending) === key,
  );
};

interface Draft {
  readonly findings: readonly Finding[];
  examples: readonly Finding[];
  /** The runs that it takes from later groups. */
  readonly taken: readonly Finding[];
}

/**
 * Gives each group runs of its own, because one run is one problem. A group whose simplest runs all show other harms
 * too takes those runs, and the other harms then need a run of their own to be listed.
 */
function assignRuns(groups: readonly (readonly Finding[])[], originals: Originals): Draft[] {
  const drafts: Draft[] = [];
  const waiting = [...groups];
  for (let findings = waiting.shift(); findings; findings = waiting.shift()) {
    const nearest = listNearest(findings);
    const free = nearest.filter((each) => drafts.every(({ taken }) => !findTwin(taken, each.ending)));
    const isTold = ({ examples, taken }: Draft) =>
      taken.length > 0 && examples.some((each) => findTwin(nearest, each.ending));
    // A broken promise is named beside the run that breaks it, so that run must be shown.
    const isBroken = nearest[0]?.severity === 'broken';
    const owner =
      free.length === 0 &&
      drafts.find((draft) =>
        isBroken ? isTold(draft) : nearest.some((each) => findTwin(draft.taken, each.ending)),
      );
    if (owner) {
      if (isBroken) owner.examples = owner.examples.filter((each) => findTwin(nearest, each.ending));
      for (const finding of findings) {
        const twin = findTwin(owner.findings, finding.ending);
        if (twin) originals.set(finding, twin);
      }
      addEchoes(findings, originals);
      const rest = findings.filter((finding) => !originals.has(finding));
      if (rest.length > 0) waiting.push(rest);
      waiting.sort(([a], [b]) => compareFindings(a as Finding, b as Finding));
      continue;
    }
    const candidates = free.length > 0 ? free : nearest;
    const later = waiting.flatMap(listNearest);
    const own = candidates.filter((each) => !findTwin(later, each.ending) && !hasServiceCrash(each.ending));
    drafts.push(
      own.length > 0
        ? { findings, examples: own, taken: [] }
        : { findings, examples: candidates, taken: candidates },
    );
  }
  return drafts;
}

/**
 * Groups findings into problems, the worst first.
 * @param all Those of the search, by failures and then by moves.
 * @param goodDayFindings What is odd about the good days.
 * @param getTitle Patterns that differ only in a bystander get one title, and so are one problem.
 */
export function groupFindings(
  program: Program,
  all: readonly Finding[],
  goodDayFindings: readonly Finding[],
  getTitle: (finding: Finding) => string,
): FindingGroup[] {
  const originals: Originals = new Map();
  addEchoes(all, originals);
  const found = all.filter((finding) => !originals.has(finding));
  const oddities = goodDayFindings.filter(
    (oddity) => !found.some((other) => other.severity === 'broken' && shows(program, other, oddity)),
  );
  addLastingHarms(program, found, oddities, originals);
  addCombinations(program, all, found, originals);
  const listed = [...oddities, ...found].filter((finding) => !originals.has(finding)).sort(compareSeverity);
  const groups = groupBy(
    groupBy(listed, ({ key }) => key),
    (findings) => {
      const example = listNearest(findings)[0] as Finding;
      return example.severity === 'unexpected' ? getTitle(example) : example.key;
    },
  ).map((similar) => similar.flat());
  const getOriginal = (finding: Finding): Finding => {
    const original = originals.get(finding);
    return original ? getOriginal(original) : finding;
  };
  return assignRuns(groups, originals).map(({ findings, examples }) => {
    const own = new Set(findings);
    return {
      findings,
      examples,
      members: [...oddities, ...all].filter((each) => own.has(getOriginal(each))),
    };
  });
}
