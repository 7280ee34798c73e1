/** Groups a survey's endings into one list of problems. */

import { formatList } from '#/engine/text';
import { describeRun } from '../describe-run';
import { formatFact } from '../format-design';
import { isFailure, type Move } from '../moves';
import { NO_USER, type Program } from '../program';
import { isFinished, listFactItems, listFacts, matchesFacts, type Property } from '../promises';
import type { DesignPromise, Fact } from '../schema';
import type { Attack } from '../search/attacks';
import type { FailureSite } from '../search/state-space';
import { createInitialState, getFlow, type State } from '../state';
import {
  type Cause,
  formatCauses,
  formatFailures,
  getCause,
  getPart,
  getScope,
  listFailureSites,
} from './causes';
import {
  breaksPromise,
  EndingClassifier,
  type Finding,
  SEVERITIES,
  type Severity,
} from './ending-classifier';
import type { Ending } from './endings';
import { Explainer, type Wording } from './explainer';
import { FactReader, isUnsure, type View } from './fact-reader';
import { describeOverlap, describeOverwrite, findStaleRead, type StaleRead } from './races';
import { listSerialRuns, MAX_SERIAL_RUNS, type Run } from './serial-runs';
import type { Survey } from './survey-design';

/** A run to show, with words for its own final state. */
export interface Story {
  readonly title: string;
  readonly moves: readonly Move[];
  /** What the users saw, as sentences. Empty if there are no users. */
  readonly seen: string;
  /** What is left in stores, queues and outside services. */
  readonly left: readonly string[];
  /** The promise that it breaks, or one that would rule it out. A good day has none. */
  readonly property?: Property;
}

/** @sideTools */
export interface SiteStory extends Story {
  readonly site: FailureSite;
}

interface CauseStory extends Story {
  /** Sentences on what leads there. */
  readonly reason: string;
}

/** Final states that are wrong in the same way. Its story has the fewest failures. */
export interface Problem extends CauseStory, Wording {
  /** Stays the same after an edit, if the same thing is still wrong. */
  readonly key: string;
  readonly severity: Severity;
  readonly property: Property;
  readonly failures: number;
  /** What the nearest good day has instead. */
  readonly expected: readonly string[];
  /** Other ways there, which may need a fix of their own: other races, failures in other flows, and a pair of failures. */
  readonly otherStories: readonly CauseStory[];
  /** Each single failure that causes it, and a run for each place of one. */
  readonly causes: readonly Cause[];
  readonly siteStories: readonly SiteStory[];
  /** The promises that would rule it out, and the items that set it apart. Empty if it breaks a promise. */
  readonly prohibitions: readonly DesignPromise[];
  readonly items: readonly string[];
}

const MINOR_SUMMARIES = {
  refusal: 'an unnecessary refusal',
  lease: 'work waits for an expiry',
  token: 'a token differs',
};

const compareSeverity = (a: { severity: Severity }, b: { severity: Severity }): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);

/** A lost reply or a late step is two things in one move, so a crash is easier to follow. */
const EXTRA_MOVES: Partial<Record<Move['kind'], number>> = {
  'lost reply': 2,
  late: 3,
  slow: 2,
};

const hasServiceCrash = ({ moves }: Run): boolean => moves.some(({ kind }) => kind === 'service crash');

const hasGivenUp = ({ moves }: Run): boolean => moves.some(({ kind }) => kind === 'give up');

/** Harm after an ok is worse than after an error, so that is the story to tell. Of those, it is the simplest. */
function compareStories(a: Run, b: Run): number {
  const isServed = ({ state }: Run) => Number(state.users.every(({ told }) => told === 'ok'));
  const measure = ({ moves }: Run) => moves.reduce((sum, { kind }) => sum + 1 + (EXTRA_MOVES[kind] ?? 0), 0);
  return (
    Number(hasServiceCrash(a)) - Number(hasServiceCrash(b)) ||
    isServed(b) - isServed(a) ||
    measure(a) - measure(b)
  );
}

/** Groups entries by a key's JSON, in the order of each group's first entry. */
function groupBy<T>(list: readonly T[], getKey: (entry: T) => unknown): T[][] {
  const groups = new Map<string, T[]>();
  for (const entry of list) {
    const key = JSON.stringify(getKey(entry));
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(entry);
  }
  return [...groups.values()];
}

const dedupe = <T>(list: readonly T[], getKey: (entry: T) => unknown = (entry) => entry): T[] =>
  groupBy(list, getKey).map(([first]) => first as T);

/** Names the users in their order, after any timer that comes first. */
function formatOrder(program: Program, moves: readonly Move[]): string {
  const [first] = moves;
  const names = moves.flatMap((move) => (move.kind === 'request' ? program.users[move.user]?.name : []));
  if (first?.kind === 'tick') names.unshift(`“${getFlow(program, first).name}”`);
  return names.length > 1 ? ` (${names.join(', then ')})` : '';
}

const listItems = (property: Property): string[] =>
  typeof property === 'string' ? [] : listFacts(property).flatMap(listFactItems);

/** Returns the sentence of a run's last refused statement, which says why. */
const describeRefusal = (program: Program, moves: readonly Move[]): string | undefined =>
  describeRun(program, moves).events.findLast(
    ({ step, outcome }) => step?.kind === 'statement' && outcome === 'refused',
  )?.text;

/** Maps each finding to one that it repeats, except that a further failure has cost a user the answer. */
function findEchoes(findings: readonly Finding[]): Map<Finding, Finding> {
  const repeats = (echo: Finding, original: Finding) =>
    echo.severity !== 'broken' &&
    compareSeverity(original, echo) <= 0 &&
    original.ending.failures < echo.ending.failures &&
    echo.ending.state.users.every(
      ({ told }, user) => isUnsure(told) || told === original.ending.state.users[user]?.told,
    );
  const originals = new Map<Finding, Finding>();
  for (const group of groupBy(findings, ({ ending: { state } }) => [state.rows, state.effects]))
    for (const finding of group) {
      const repeated = group.filter((other) => repeats(finding, other));
      const original = repeated.find(({ key }) => key === finding.key) ?? repeated[0];
      if (original && (original.key !== finding.key || originals.has(original)))
        originals.set(finding, original);
    }
  return originals;
}

/** Its run has a single failure. */
interface SiteFinding extends Finding {
  readonly site: FailureSite;
}

/** A run to show, and the single failures that it stands for. */
interface CauseGroup {
  readonly example: Finding;
  readonly causes: readonly SiteFinding[];
}

/** Compares the endings of a design with its good days. */
export class ProblemFinder {
  /** Whether there were too many serial orders to list. */
  readonly lacksOrders: boolean;
  private readonly reader: FactReader;
  private readonly classifier: EndingClassifier;
  private readonly explainer: Explainer;
  private readonly goodDays: readonly Ending[];

  /** @param endings By failures, and then by moves. */
  constructor(
    private readonly program: Program,
    private readonly endings: readonly Ending[],
    private readonly listCauses: Survey['listCauses'],
  ) {
    const serialRuns = listSerialRuns(program);
    this.lacksOrders = serialRuns.length >= MAX_SERIAL_RUNS;
    const serialStates = serialRuns.map(({ state }) => state);
    this.reader = new FactReader(
      program,
      serialStates,
      endings.map(({ state }) => state),
    );
    this.classifier = new EndingClassifier(this.reader, serialStates);
    this.explainer = new Explainer(this.reader);
    this.goodDays = serialRuns
      .filter(({ state }) => state.users.every(({ phase }) => phase !== 'new'))
      .map((run) => ({
        ...run,
        key: this.reader.getMirrorKey(this.reader.listFacts({ state: run.state, user: NO_USER })),
        failures: 0,
        broken: [],
        isBeforeExpiry: run.state.rows.some((row) => row?.expires),
        isExample: false,
      }));
  }

  /** Lists each order of the users that ends differently, except for mirror images, because the order may be the bug. */
  listGoodDays(): Story[] {
    const { program } = this;
    return dedupe(this.goodDays, ({ key, state }) => [key, this.listSharedFacts(state)]).map((run) => ({
      ...this.describeEnd(run),
      title: [
        'Good day',
        formatOrder(program, run.moves),
        breaksPromise(program, run.state) ? ', which breaks a promise' : '',
      ].join(''),
    }));
  }

  /** Lists the shared items that end with another value if the users come in another order, all with success. */
  listOrderedItems(): string[] {
    const { reader } = this;
    const days = this.goodDays.filter(({ state }) => state.users.every(({ told }) => told === 'ok'));
    const facts = dedupe(days.flatMap(({ state }) => this.listSharedFacts(state)));
    const items = facts.filter(({ is }) => is !== 'missing').map(({ item }) => item);
    return dedupe(items.filter((item, i) => items.indexOf(item) < i && !reader.isCachedCopy(item)));
  }

  private listSharedFacts(state: State) {
    const facts = this.reader.listFacts({ state, user: NO_USER });
    return facts.filter((fact) => 'item' in fact).filter(({ user }) => !user);
  }

  /** Lists the problems by severity, then by failures, and then by the length of their shortest run. */
  listProblems(): Problem[] {
    const { classifier, program } = this;
    const all = this.endings.flatMap((ending) => classifier.classify(ending));
    const originals = findEchoes(all);
    const found = all.filter((finding) => !originals.has(finding));
    const shows = (other: Finding, { ending, pattern }: Finding) =>
      other.ending.failures <= ending.failures && matchesFacts(program, other.ending.state, pattern);
    const oddities = this.goodDays
      .flatMap((day) => classifier.classifyGoodDay(day))
      .filter((oddity) => !found.some((other) => other.severity === 'broken' && shows(other, oddity)));
    // A state before an expiry is a problem of its own only if it shows something that doesn't last.
    const lasting = found.filter(({ ending }) => !ending.isBeforeExpiry);
    for (const finding of [...oddities, ...found]) {
      if (!finding.ending.isBeforeExpiry || finding.severity === 'broken') continue;
      const original = lasting.find((other) => compareSeverity(other, finding) <= 0 && shows(other, finding));
      if (original) originals.set(finding, original);
    }
    // Two bugs in one run can give a new title to facts that one of them causes alone.
    const simple = all.filter(({ ending, severity }) => ending.failures < 2 && severity !== 'minor');
    const listedKeys = new Set(simple.filter((each) => !originals.has(each)).map(({ key }) => key));
    for (const finding of found) {
      const { ending, severity, key, pattern } = finding;
      if (ending.failures < 2 || severity !== 'unexpected' || listedKeys.has(key)) continue;
      const showing = simple
        .filter((other) => isFinished(other.ending.state) && shows(other, finding))
        .filter((other) => ending.isBeforeExpiry || !other.ending.isBeforeExpiry);
      const isShared = (fact: Fact) => pattern.map(formatFact).includes(formatFact(fact));
      const original = showing.find((other) => other.pattern.some(isShared)) ?? showing[0];
      if (original) originals.set(finding, original);
    }
    const getOriginal = (finding: Finding): Finding => {
      const original = originals.get(finding);
      return original ? getOriginal(original) : finding;
    };
    const findings = [...oddities, ...found]
      .filter((finding) => !originals.has(finding))
      .sort(compareSeverity);
    // Patterns that differ only in a bystander get one title, and so share a row.
    const rows = groupBy(
      groupBy(findings, ({ key }) => key),
      (group) => {
        const { key, title, property } = this.createProblem(group, []);
        return typeof property === 'object' && 'forbid' in property ? title : key;
      },
    );
    return rows.map((groups) => {
      const row = new Set(groups.flat());
      // A finding that gets no row of its own can still have a cause of its own.
      return this.createProblem(
        [...row],
        this.findCauses(all.filter((finding) => row.has(getOriginal(finding)))),
      );
    });
  }

  /** Returns a problem's findings again, with a run for each cause. The best story comes first. */
  private findCauses(findings: readonly Finding[]): Finding[] {
    if (findings.some(({ property }) => typeof property === 'object' && 'possible' in property)) return [];
    const searched = this.listCauses(dedupe(findings.map(({ ending }) => ending.key))).map((ending) => ({
      ...(findings.find((finding) => finding.ending.key === ending.key) as Finding),
      ending,
    }));
    // These may come from random runs, which the search doesn't know.
    const own =
      findings[0]?.ending.failures === 1 ? findings.filter(({ ending }) => ending.failures === 1) : [];
    const rank = ({ ending }: Finding) => Number(ending.isBeforeExpiry);
    return [...own, ...searched].sort((a, b) => rank(a) - rank(b) || compareStories(a.ending, b.ending));
  }

  private describeEnd(run: Run): Omit<Story, 'title'> {
    const { explainer } = this;
    return {
      moves: run.moves,
      seen: explainer.describeAnswers(run),
      left: explainer.describeState(run.state),
    };
  }

  private describeFinding(finding: Finding, view: View, good: View, items: readonly string[]): Wording {
    const { severity, difference, pattern, property, ending } = finding;
    const { explainer, reader, program } = this;
    if (difference) {
      const user = view.state.users.findIndex(
        ({ told }, i) => told === 'refused' && good.state.users[i]?.told !== told,
      );
      const title = {
        refusal: `${program.users[user]?.name ?? 'A user'} was refused unnecessarily, and that request changed nothing`,
        lease: `${formatList(items.filter((item) => reader.isLease(item)))} stays taken, and work waits until it expires`,
        token: `Only ${formatList(items)} ${items.length > 1 ? 'differ' : 'differs'} from a good day`,
      }[difference];
      return { title, summary: MINOR_SUMMARIES[difference] };
    }
    const { title, summary } =
      severity === 'broken'
        ? explainer.describeViolation(view.state, property, good.state)
        : explainer.describePattern(view, pattern, good);
    const expiring = ending.isBeforeExpiry ? reader.listStored({ ...view, user: NO_USER }, true) : [];
    const until = `, until ${formatList(expiring)} ${expiring.length > 1 ? 'expire' : 'expires'}`;
    return { title: expiring.length > 0 ? title + until : title, summary };
  }

  private createProblem(findings: readonly Finding[], caused: readonly Finding[]): Problem {
    const { program, reader } = this;
    const {
      key,
      severity,
      difference,
      ending: { failures },
    } = findings[0] as Finding;
    const nearest = findings.filter(
      (each) => each.severity === severity && each.ending.failures === failures,
    );
    const items = dedupe(
      findings.flatMap(({ property, view }) => [
        ...listItems(property),
        ...(difference === 'lease' ? reader.listStored({ ...view, user: NO_USER }, true) : []),
      ]),
    ).filter((item) => !difference || (difference === 'lease' ? reader.isLease(item) : reader.isGuard(item)));
    const tell = (finding: Finding) => {
      const run = finding.ending;
      const view = { state: run.state, user: finding.view.user };
      const good = this.classifier.findNearestGoodDay(view, finding.pattern);
      return {
        ...this.describeEnd(run),
        ...this.describeFinding(finding, view, good, items),
        property: finding.property,
        expected: this.explainer.describeDifference(run.state, good.state),
      };
    };
    const singles = this.listSingleFailures(caused);
    const [{ example, causes }, ...others] = this.groupCauses(nearest, caused, singles);
    const story = tell(example);
    const staleRead = difference ? undefined : findStaleRead(program, story.moves);
    const refusal = describeRefusal(program, story.moves);
    const conflict = failures === 0 ? (describeOverwrite(program, story.moves, items) ?? refusal) : undefined;
    const detail = difference === 'refusal' ? refusal : (staleRead?.text ?? conflict);
    return {
      ...story,
      title: this.getLabel(example, staleRead) + story.title,
      key,
      severity,
      failures,
      reason: this.explainCauses(example.ending, causes, detail),
      otherStories: others.map((other) => {
        const { ending } = other.example;
        const overlap = ending.failures === 0 ? describeOverlap(program, ending.moves) : undefined;
        return { ...tell(other.example), reason: this.explainCauses(ending, other.causes, overlap) };
      }),
      causes: dedupe(singles.map(({ site }) => getCause(program, site))),
      siteStories: singles.map((each) => ({ ...tell(each), site: each.site })),
      prohibitions:
        severity === 'broken' ? [] : dedupe(findings.map(({ property }) => property as DesignPromise)),
      items: severity === 'broken' ? [] : items,
    };
  }

  /** Groups the ways to a problem that probably share a fix. The first is the best story among the `nearest`. */
  private groupCauses(
    nearest: readonly Finding[],
    caused: readonly Finding[],
    singles: readonly SiteFinding[],
  ): [CauseGroup, ...CauseGroup[]] {
    const best = nearest.toSorted((a, b) => compareStories(a.ending, b.ending))[0] as Finding;
    const isMinor = best.severity === 'minor';
    const listRuns = (failures: number): CauseGroup[] =>
      caused.flatMap((example) =>
        !isMinor && example.ending.failures === failures ? { example, causes: [] } : [],
      );
    const scopes = groupBy(singles, ({ site }) => isMinor || getScope(site)).map((group) => ({
      example: group[0] as Finding,
      causes: group,
    }));
    const races = listRuns(0);
    const pairs = best.ending.failures < 2 ? listRuns(2).slice(0, 1) : [];
    const groups = [...(races.length > 1 ? races : []), ...scopes, ...pairs];
    const main = groups.find(({ example: { ending } }) =>
      nearest.some((each) => each.ending.key === ending.key && each.ending.failures === ending.failures),
    );
    return [main ?? { example: best, causes: [] }, ...groups.filter((group) => group !== main)];
  }

  /** Keeps one run with a single failure for each site, and no crash of several flows where that of one is enough. */
  private listSingleFailures(caused: readonly Finding[]): SiteFinding[] {
    const { program } = this;
    const singles = caused
      .filter(({ ending }) => ending.failures === 1)
      .map((finding) => ({
        ...finding,
        site: listFailureSites(program, finding.ending.moves)[0] as FailureSite,
      }));
    const crashing = singles
      .filter(({ site, ending }) => site.kind === 'crash' && !hasServiceCrash(ending))
      .map(({ site }) => getPart(program, site));
    return dedupe(singles, ({ site }) => site).filter(
      ({ site }) => !crashing.some((part) => part === site.place),
    );
  }

  /** Returns the field's name for a problem, where its run shows that the name fits. */
  private getLabel({ property, severity }: Finding, staleRead: StaleRead | undefined): string {
    const items = severity === 'minor' ? [] : listItems(property);
    const copy = items.find((item) => this.reader.isCachedCopy(item));
    if (copy)
      return this.reader.roles.get(copy)?.originals.some((item) => items.includes(item))
        ? 'Stale cache: '
        : '';
    if (staleRead?.isLostUpdate && items.includes(staleRead.item)) return 'Lost update: ';
    const facts = severity === 'minor' || typeof property === 'string' ? [] : listFacts(property);
    return facts.some((fact) => 'askedAfter' in fact) ? 'Out of order: ' : '';
  }

  private explainCauses(run: Run, causes: readonly SiteFinding[], detail?: string): string {
    const { program } = this;
    if (this.goodDays.some((day) => day === run))
      return 'Nothing has to fail or overlap: a good day ends like this.';
    const failures = formatFailures(program, run.moves);
    const others = dedupe(causes, ({ site }) => getCause(program, site)).slice(1);
    const formatOthers = (lead: string, givesUp: boolean) => {
      const group = others.filter(({ ending }) => hasGivenUp(ending) === givesUp);
      return group.length > 0 && `${lead} ${formatCauses(group.map(({ site }) => getCause(program, site)))}.`;
    };
    const start = failures.length > 1 ? `With ${failures.length} failures, for example if` : 'If';
    const sentences = [
      failures.length > 0 ? `${start} ${failures.join('; and then ')}.` : 'Nothing has to fail.',
      detail,
      formatOthers('Also if', hasGivenUp(run)),
      formatOthers(`When ${hasGivenUp(run) ? 'nobody' : 'a user'} gives up, also if`, !hasGivenUp(run)),
    ];
    return sentences.filter(Boolean).join(' ');
  }
}

/** Words one run that breaks a promise, as the list of problems would. */
export function explainAttack(program: Program, { property, moves }: Omit<Attack, 'failures'>): Problem {
  const state = describeRun(program, moves).events.at(-1)?.state ?? createInitialState(program);
  const failures = moves.filter(isFailure).length;
  const ending = {
    key: '',
    moves,
    state,
    failures,
    broken: [property],
    isBeforeExpiry: false,
    isExample: true,
  };
  return new ProblemFinder(program, [ending], () => []).listProblems()[0] as Problem;
}
