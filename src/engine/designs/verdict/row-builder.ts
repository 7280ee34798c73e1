/** Gives each group of findings a title, and a run for each cause that ends with that title true. */

import type { Program } from '../program';
import type { FailureSite } from '../search/state-space';
import { getPart, listFailureSites } from './causes';
import type { Finding } from './ending-classifier';
import type { Ending } from './endings';
import type { Claim } from './explainer';
import { dedupe } from './group-by';
import {
  compareFindings,
  compareStories,
  type FindingGroup,
  findTwin,
  getRunKey,
  hasServiceCrash,
} from './group-findings';
import { listOverlap } from './races';
import type { Survey } from './survey-design';
import type { TitleWriter } from './title-writer';

/** Each title that is tried can cost some passes over the search's graph. */
const MAX_TITLES = 4;

/** A run that stands for one cause. */
export interface CauseRun extends Ending {
  /** The same for runs with the same race, or the same single failure, and for all with more failures. */
  readonly cause: string;
  /** Set if it has a single failure. */
  readonly site: FailureSite | undefined;
}

export interface CauseFinding extends Finding {
  readonly ending: CauseRun;
}

interface Title {
  readonly claim: Claim;
  /** The finding that it words. */
  readonly subject: Finding;
}

/** One entry in the list of problems. All its runs make its claim true. */
export interface Row extends Title {
  readonly story: CauseFinding;
  /** The best story comes first. */
  readonly causes: readonly CauseFinding[];
  /** What it stands for, including all else that is wrong with the same runs. */
  readonly findings: readonly Finding[];
}

const listKeys = (findings: readonly Finding[]): string[] => dedupe(findings.map(({ ending }) => ending.key));

const compareRuns = (a: Ending, b: Ending): number =>
  Number(a.isBeforeExpiry) - Number(b.isBeforeExpiry) || compareStories(a, b);

const listMissing = (runs: readonly CauseRun[], found: readonly CauseFinding[]): CauseRun[] =>
  runs.filter(({ cause }) => !found.some(({ ending }) => ending.cause === cause));

/** Whether a finding's run can stand in a row about another. An unexpected state is known by its title alone. */
const isCompatible = (finding: Finding, { severity, key }: Finding): boolean =>
  severity === 'unexpected' ? finding.severity !== 'broken' : finding.key === key;

/** Whether two rows have the same title, or each one's story makes the other's title true. */
const isSameHarm = (a: Row, b: Row): boolean =>
  [a, b].every(({ story }) => story.severity === 'unexpected') &&
  (a.claim.title === b.claim.title ||
    (a.claim.isTrue(b.story.ending.state) && b.claim.isTrue(a.story.ending.state)));

const joinGroups = (first: FindingGroup, second: FindingGroup): FindingGroup => ({
  findings: [...first.findings, ...second.findings],
  examples: first.examples,
  members: [...first.members, ...second.members],
});

export class RowBuilder {
  constructor(
    private readonly program: Program,
    private readonly titles: TitleWriter,
    private readonly listCauses: Survey['listCauses'],
  ) {}

  /** Returns a row for each group, and further rows for the causes whose runs can't end as its title says. */
  createRows(groups: readonly FindingGroup[]): Row[] {
    const drafts: { group: FindingGroup; runs: CauseRun[]; row: Row }[] = [];
    const createDraft = (group: FindingGroup) => {
      const runs = this.listRuns(group);
      return { group, runs, row: this.createRow(group, runs) };
    };
    for (const group of groups) {
      const draft = createDraft(group);
      const same = drafts.find(({ row }) => isSameHarm(row, draft.row));
      if (same) Object.assign(same, createDraft(joinGroups(same.group, group)));
      else drafts.push(draft);
    }
    const rows = drafts.map(({ row }) => row);
    for (const { group, runs, row } of drafts) {
      let missing = listMissing(runs, row.causes).filter(({ failures }) => failures < 2);
      while (missing.length > 0) missing = listMissing(missing, this.addRuns(rows, group.members, missing));
    }
    return rows.sort((a, b) => compareFindings(a.story, b.story));
  }

  private addCause(ending: Ending): CauseRun {
    const { program } = this;
    const { failures, moves } = ending;
    const site = failures === 1 ? listFailureSites(program, moves)[0] : undefined;
    return {
      ...ending,
      site,
      cause: JSON.stringify(failures === 0 ? listOverlap(program, moves) : (site ?? null)),
    };
  }

  /** Lists runs for all of a group's causes. */
  private listRuns({ members, examples }: FindingGroup): CauseRun[] {
    const { property, ending: example } = examples[0] as Finding;
    if (typeof property === 'object' && 'possible' in property) return [];
    const keys = listKeys(members);
    // These may come from random runs, which the search doesn't know.
    const own =
      example.failures === 1
        ? members.map(({ ending }) => ending).filter(({ failures }) => failures === 1)
        : [];
    const runs = [...dedupe(own, ({ key }) => key), ...this.listCauses(keys, keys)]
      .sort(compareRuns)
      .map((ending) => this.addCause(ending));
    return this.omitServiceCrashes(runs);
  }

  /** Leaves out a crash of several flows where that of one is enough. */
  private omitServiceCrashes(runs: readonly CauseRun[]): CauseRun[] {
    const crashing = runs.flatMap((run) =>
      run.site?.kind === 'crash' && !hasServiceCrash(run) ? getPart(this.program, run.site) : [],
    );
    return runs.filter(({ site }) => !crashing.some((part) => part === site?.place));
  }

  /** Returns those of `runs` that make a claim true, and for the other causes a run that does, if there is one. */
  private fitRuns(
    claim: Claim,
    example: Finding,
    members: readonly Finding[],
    runs: readonly CauseRun[],
  ): CauseFinding[] {
    const compatible = members.filter((member) => isCompatible(member, example));
    const fit = (ending: CauseRun) => {
      const finding = compatible.find((each) => each.ending.key === ending.key);
      return finding && claim.isTrue(ending.state) ? { ...finding, ending } : [];
    };
    const found = runs.flatMap(fit);
    if (listMissing(runs, found).length === 0) return found;
    const fitting = compatible.filter(({ ending }) => claim.isTrue(ending.state));
    // An example also stands for states that differ from it, so it is the second choice.
    const choices = dedupe([listKeys(fitting.filter(({ ending }) => !ending.isExample)), listKeys(fitting)]);
    for (const endKeys of choices) {
      const missing = listMissing(runs, found).map(({ cause }) => cause);
      if (missing.length === 0 || endKeys.length === 0) continue;
      const others = this.listCauses(listKeys(members), endKeys).map((ending) => this.addCause(ending));
      found.push(...others.filter(({ cause }) => missing.includes(cause)).flatMap(fit));
    }
    return found.sort((a, b) => compareRuns(a.ending, b.ending));
  }

  /** Lists the runs that can be a row's own story, the best first. */
  private listStories(examples: readonly Finding[], runs: readonly CauseRun[]): CauseFinding[] {
    const searched = runs.flatMap((ending) => {
      const example = ending.failures < 2 && findTwin(examples, ending);
      return example ? { ...example, ending } : [];
    });
    const own = examples.map((example) => ({ ...example, ending: this.addCause(example.ending) }));
    return [...searched, ...own].sort((a, b) => compareRuns(a.ending, b.ending));
  }

  /** Lists the titles that one of some stories makes true: that of the best first, and the vaguest last. */
  private listTitles(stories: readonly Finding[], members: readonly Finding[]): Title[] {
    const first = stories[0] as Finding;
    const alike = members.filter(
      (member) => member.severity === first.severity && isCompatible(member, first),
    );
    const specific = [
      first,
      ...dedupe(stories, ({ ending }) => ending.key).slice(1, 2),
      ...dedupe(alike, ({ key }) => key),
    ]
      .map((subject) => ({ subject, claim: this.titles.describe(subject) }))
      .filter(({ claim }) => stories.some(({ ending }) => claim.isTrue(ending.state)));
    const general = this.titles.describeGenerally(first);
    return [
      ...dedupe(specific, ({ claim }) => claim.title).slice(0, MAX_TITLES),
      ...(general ? [{ subject: first, claim: general }] : []),
    ];
  }

  /** Takes the first title that fits the most causes. */
  private createRow({ findings, examples, members }: FindingGroup, runs: readonly CauseRun[]): Row {
    const first = examples[0] as Finding;
    // Only for a promise is a pair of failures worth another title.
    const needed = dedupe(runs, ({ cause }) => cause).filter(
      ({ failures }) => failures < 2 || first.severity === 'broken',
    );
    const options: (Title & { causes: CauseFinding[]; missingCount: number })[] = [];
    for (const title of this.listTitles(this.listStories(examples, runs), members)) {
      const causes = this.fitRuns(title.claim, first, members, runs);
      const missingCount = listMissing(needed, causes).length;
      options.push({ ...title, causes, missingCount });
      if (missingCount === 0) break;
    }
    const { subject, claim, causes } = options.reduce((best, other) =>
      other.missingCount < best.missingCount ? other : best,
    );
    const stories = this.listStories(examples, [...runs, ...causes.map(({ ending }) => ending)]);
    const runKeys = new Set(findings.map(({ ending }) => getRunKey(ending)));
    const twins = members.filter(({ ending }) => runKeys.has(getRunKey(ending)));
    return {
      subject,
      claim,
      story: stories.find(({ ending }) => claim.isTrue(ending.state)) as CauseFinding,
      causes,
      findings: [...new Set([...findings, ...twins])],
    };
  }

  /** Puts the first of some runs, and all that end like it, into a row that they fit, or else a new one. Returns them. */
  private addRuns(
    rows: Row[],
    members: readonly Finding[],
    runs: readonly CauseRun[],
  ): readonly CauseFinding[] {
    const ending = runs[0] as CauseRun;
    const finding = { ...(members.find((each) => each.ending.key === ending.key) as Finding), ending };
    const findings = [finding, ...members.filter(({ key }) => key === finding.key)];
    const created = this.createRow({ findings, examples: [finding], members }, runs);
    for (const [index, row] of rows.entries()) {
      const hasSameTitle = row.claim.title === created.claim.title && isCompatible(finding, row.story);
      if (!hasSameTitle && row.story.key !== finding.key && !isSameHarm(row, created)) continue;
      const added = hasSameTitle ? created.causes : this.fitRuns(row.claim, row.story, members, runs);
      const [first] = added;
      if (!first) continue;
      const isSimpler =
        (first.ending.failures - row.story.ending.failures ||
          Number(hasServiceCrash(first.ending)) - Number(hasServiceCrash(row.story.ending))) < 0;
      const causes = [...row.causes, ...added];
      const kept = this.omitServiceCrashes(causes.map((each) => each.ending));
      rows[index] = {
        ...row,
        story: isSimpler ? first : row.story,
        findings: [...row.findings, ...added],
        causes: causes.filter((each) => kept.includes(each.ending)),
      };
      return added;
    }
    rows.push(created);
    return [created.story, ...created.causes];
  }
}
