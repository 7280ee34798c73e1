/** Groups a survey's endings into one list of problems. */

import { describeRun } from '../describe-run';
import { isFailure, type Move } from '../moves';
import { NO_USER, type Program } from '../program';
import { listFactItems, listFacts, type Property } from '../promises';
import type { DesignPromise, Fact } from '../schema';
import type { Attack } from '../search/attacks';
import type { FailureSite } from '../search/state-space';
import { createInitialState, getFlow, type State } from '../state';
import { type Cause, formatCauses, formatFailures, getCause, getScope } from './causes';
import { breaksPromise, EndingClassifier, type Finding, type Severity } from './ending-classifier';
import type { Ending } from './endings';
import { Explainer, type Wording } from './explainer';
import { FactReader } from './fact-reader';
import { dedupe, groupBy } from './group-by';
import { getRunKey, groupFindings } from './group-findings';
import { describeOverlap, describeOverwrite, findStaleRead } from './races';
import { type CauseFinding, type CauseRun, type Row, RowBuilder } from './row-builder';
import { listSerialRuns, MAX_SERIAL_RUNS, type Run } from './serial-runs';
import type { Survey } from './survey-design';
import { TitleWriter } from './title-writer';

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

/** Final states that are wrong in the same way. Its story has the fewest failures, and all its stories make its title true. */
export interface Problem extends CauseStory, Wording {
  /** Stays the same after an edit, if the same thing is still wrong. */
  readonly key: string;
  readonly severity: Severity;
  readonly property: Property;
  /** All that its story breaks. Empty unless its severity is `broken`. */
  readonly brokenPromises: readonly Property[];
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

const hasGivenUp = ({ moves }: Run): boolean => moves.some(({ kind }) => kind === 'give up');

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

const getMovesKey = ({ ending }: Finding): string => JSON.stringify(ending.moves);

/** Groups the ways to a problem that probably share a fix. The first group has the row's own story. */
function groupCauses({ story, causes }: Row): [CauseFinding[], ...CauseFinding[][]] {
  if (story.severity === 'minor') return [[story, ...causes]];
  const byFailures = causes.toSorted((a, b) => a.ending.failures - b.ending.failures);
  const isOneRace =
    dedupe(
      causes.filter(({ ending }) => ending.failures === 0),
      ({ ending }) => ending.cause,
    ).length < 2;
  const listed = byFailures.filter(({ ending }) => ending.failures > 0 || !isOneRace);
  const groups = groupBy([story, ...listed], ({ ending: { site, cause } }) =>
    site ? ['scope', getScope(site)] : cause,
  );
  return groups as [CauseFinding[], ...CauseFinding[][]];
}

/** Compares the endings of a design with its good days. */
export class ProblemFinder {
  /** Whether there were too many serial orders to list. */
  readonly lacksOrders: boolean;
  private readonly reader: FactReader;
  private readonly classifier: EndingClassifier;
  private readonly explainer: Explainer;
  private readonly titles: TitleWriter;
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
    this.titles = new TitleWriter(this.reader, this.classifier, this.explainer);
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

  /** Lists the facts about items and calls that change if the users come in another order, and get the same answers. */
  listOrderedFacts(): Fact[] {
    const { reader } = this;
    const days = groupBy(this.goodDays, ({ state }) => state.users.map(({ told }) => told));
    const facts = days.flatMap((alike) => {
      const views = alike.map(({ state }) => ({ state, user: NO_USER }));
      // Users who only swap their own rows, such as ticket numbers, have the same day.
      const isOneDay = dedupe(alike, ({ key }) => key).length === 1;
      return views
        .flatMap((view) => reader.listFacts(view))
        .filter((fact) => !(isOneDay && fact.user) && !views.every((view) => reader.isTrue(view, fact)));
    });
    return facts.filter((fact) => !listFactItems(fact).some((item) => reader.isCachedCopy(item)));
  }

  private listSharedFacts(state: State) {
    const facts = this.reader.listFacts({ state, user: NO_USER });
    return facts.filter((fact) => 'item' in fact).filter(({ user }) => !user);
  }

  /** Lists the problems by severity, then by failures, and then by the length of their shortest run. */
  listProblems(): Problem[] {
    const { classifier, program, titles } = this;
    const groups = groupFindings(
      program,
      this.endings.flatMap((ending) => classifier.classify(ending)),
      this.goodDays.flatMap((day) => classifier.classifyGoodDay(day)),
      (finding) => titles.describe(finding).title,
    );
    const rows = new RowBuilder(program, titles, this.listCauses).createRows(groups);
    const shown = new Set(rows.map(({ story }) => getMovesKey(story)));
    return rows.map((row) => {
      const { key } = row.story;
      const isFirst = rows.find(({ story }) => story.key === key) === row;
      return { ...this.createProblem(row, shown), key: isFirst ? key : `${key} ${row.claim.title}` };
    });
  }

  private describeEnd(run: Run): Omit<Story, 'title'> {
    const { explainer } = this;
    return {
      moves: run.moves,
      seen: explainer.describeAnswers(run),
      left: explainer.describeState(run.state),
    };
  }

  /** @param shown The runs that have a place in the list. It adds its other stories. */
  private createProblem(row: Row, shown: Set<string>): Omit<Problem, 'key'> {
    const { program, reader, titles } = this;
    const { claim, story, findings } = row;
    const { severity, difference, ending } = story;
    const items = dedupe(
      findings.flatMap(({ property, view }) => [
        ...listItems(property),
        ...(difference === 'lease' ? reader.listStored({ ...view, user: NO_USER }, true) : []),
      ]),
    ).filter((item) => !difference || (difference === 'lease' ? reader.isLease(item) : reader.isGuard(item)));
    const singles = dedupe([story, ...row.causes], ({ ending: { cause } }) => cause).filter(
      (each) => each.ending.site,
    );
    const [main, ...alternatives] = groupCauses(row);
    const others = alternatives.flatMap((group) => {
      const example = group.find((each) => !shown.has(getMovesKey(each)));
      if (!example) return [];
      shown.add(getMovesKey(example));
      return { example, group };
    });
    const runs = [story, ...singles, ...others.map(({ example }) => example)].map((each) => each.ending);
    const title = titles.getLabel(row.subject, runs) + claim.title;
    const tell = ({ ending: run, property }: Finding) => ({ ...this.describeEnd(run), title, property });
    const staleRead = difference ? undefined : findStaleRead(program, ending.moves);
    const refusal = describeRefusal(program, ending.moves);
    const conflict =
      ending.failures === 0 ? (describeOverwrite(program, ending.moves, items) ?? refusal) : undefined;
    const detail = difference === 'refusal' ? refusal : (staleRead?.text ?? conflict);
    const violations = findings.filter(
      (each) => each.severity === 'broken' && getRunKey(each.ending) === getRunKey(ending),
    );
    return {
      ...tell(story),
      summary: claim.summary,
      severity,
      failures: ending.failures,
      brokenPromises:
        severity === 'broken' ? dedupe([story, ...violations].map(({ property }) => property)) : [],
      expected: this.explainer.describeDifference(ending.state, titles.findGoodDay(story).state),
      reason: this.explainCauses(ending, main, detail),
      otherStories: others.map(({ example, group }) => {
        const { failures, moves } = example.ending;
        const race = failures === 0 ? describeOverlap(program, moves) : findStaleRead(program, moves)?.text;
        return { ...tell(example), reason: this.explainCauses(example.ending, group, race) };
      }),
      causes: dedupe(singles.map((each) => getCause(program, each.ending.site as FailureSite))),
      siteStories: singles.map((each) => ({ ...tell(each), site: each.ending.site as FailureSite })),
      prohibitions:
        severity === 'broken' ? [] : dedupe(findings.map(({ property }) => property as DesignPromise)),
      items: severity === 'broken' ? [] : items,
    };
  }

  private explainCauses(run: CauseRun, group: readonly CauseFinding[], detail?: string): string {
    const { program } = this;
    if (this.goodDays.some(({ moves }) => moves === run.moves))
      return 'Nothing has to fail or overlap: a good day ends like this.';
    const failures = formatFailures(program, run.moves);
    const singles = [run, ...group.map(({ ending }) => ending)].flatMap((each) =>
      each.site && run.site ? { cause: getCause(program, each.site), givesUp: hasGivenUp(each) } : [],
    );
    const others = dedupe(singles, ({ cause }) => cause).slice(1);
    const formatOthers = (lead: string, givesUp: boolean) => {
      const causes = others.filter((other) => other.givesUp === givesUp).map(({ cause }) => cause);
      return causes.length > 0 && `${lead} ${formatCauses(causes)}.`;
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
