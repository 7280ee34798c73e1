/**
 * An oracle for what the stage says at the end of a try. It compares the try with others that lack some of its
 * faults: the result must describe no future, blame no needless fault, and leave out no user.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { createMarker } from '#/engine/scenario/displays';
import type { TimedCommand } from '#/engine/scenario/faults';
import { type FullRun, simulateFullRun } from '#/engine/scenario/full-run';
import { createSnapshot, getSpec, type Result } from '#/engine/scenario/result';
import { createSceneRun, getScene } from '#/engine/scenario/scenes';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { getStageResult } from '#/engine/scenario/stage-result';
import { type Command, extractHistory, type Micros } from '#/engine/sim';
import type { LearnerTrial } from './result-oracle.fixture';
import { findSceneErrors } from './scene-oracle.fixture';

const MAX_TRACE_ENTRIES = 200_000;

/** The words with which a reason blames each kind of fault. */
const BLAMING_WORDS: Partial<Record<Command['verb'], RegExp>> = {
  crash: /\b(down|crashed|disk|didn’t hear)\b/,
  pause: /\b(paused|frozen|didn’t hear)\b/,
  cut: /\b(cut|can’t reach|(was|were) lost|didn’t hear)\b/,
  rule: /\b(delay|is slow|los(es|t) messages|(was|were) lost|didn’t hear)\b/,
  drop: /\b((was|were) lost|didn’t hear)\b/,
  delay: /\b(delay|didn’t hear)\b/,
};

const omitNumbers = (text: string | null) => text?.replace(/\d[\d,.]*/g, '');

const listSubsets = <T>(items: readonly T[]): T[][] =>
  items.reduce<T[][]>((subsets, item) => subsets.flatMap((subset) => [subset, [...subset, item]]), [[]]);

export class StageOracle {
  /** @param computeResult The code under test. */
  constructor(
    private readonly scenario: Scenario,
    private readonly module: ProtocolModule,
    private readonly computeResult = (run: FullRun, steps: LearnerTrial['commands']) =>
      getStageResult(scenario, module, run, steps),
  ) {}

  /** Lists what is false at the end of a trial, and after its crashes and cuts are repaired at that end. */
  check(trial: LearnerTrial): string[] {
    const run = this.simulate(trial);
    const result = this.computeResult(run, trial.commands);
    const errors = [
      ...this.findPictureErrors(run, result),
      ...this.findBlameErrors(trial, result),
      ...this.findUncountedRequests(trial, run, result),
    ];
    const { at, nodes, links } = run.view;
    const repairs = [
      ...links.flatMap(({ from, to, cut }): Command[] =>
        cut ? [{ verb: 'heal', links: [{ from, to }] }] : [],
      ),
      ...nodes.flatMap(({ id, status }): Command[] =>
        status === 'crashed' ? [{ verb: 'restart', node: id }] : [],
      ),
    ];
    if (repairs.length === 0) return errors;
    const commands = [...trial.commands, ...repairs.map((command) => ({ at, command }))];
    const repaired = this.simulate({ ...trial, commands });
    const late = this.computeResult(repaired, []);
    const formatOutcome = ({ text, requests, effects }: Result) => `${text} ${requests.answered} ${effects}`;
    const isPaused = nodes.some(({ status }) => status === 'paused');
    if (result.suggestion && !isPaused && !this.module.meter && formatOutcome(late) === formatOutcome(result))
      errors.push(`“${result.suggestion}” changes nothing`);
    const lateErrors = this.findPictureErrors(repaired, late);
    return [...errors, ...lateErrors.map((error) => `after a late repair, ${error}`)];
  }

  private simulate({ variant, commands }: LearnerTrial): FullRun {
    return simulateFullRun(this.scenario, this.module, variant, commands, MAX_TRACE_ENTRIES);
  }

  private findPictureErrors(run: FullRun, result: Result): string[] {
    const { scenario, module } = this;
    const { view, trace } = run;
    const history = createSnapshot(scenario, module, getSpec(scenario, module), run, true);
    const scene = getScene(scenario, module);
    const mark = createMarker(() => result);
    const display = {
      view,
      history,
      now: view.at,
      hasEnded: true,
      params: view.params,
      getName: history.getName,
      mark,
    };
    const getRecent = (durationUs: Micros) => (trace ?? []).filter(({ at }) => at >= view.at - durationUs);
    const sceneRun = createSceneRun(scenario, scene, 'wide', display, getRecent);
    const [marks, summary] = [scene.draw(sceneRun), scene.summarize(sceneRun)];
    const isUnsafe = result.properties.some(
      ({ kind, verdict }) => kind === 'safety' && verdict === 'violated',
    );
    const isCut = view.links.some(({ cut }) => cut);
    const isStopped = view.nodes.some(({ status }) => status !== 'running');
    return [
      ...findSceneErrors(scenario, { history: run.history, view, result, marks, summary }),
      result.harm !== null &&
        !isUnsafe &&
        (result.harm === 'wrong' || isCut) &&
        `“${result.text}” is in the future`,
      result.suggestion !== null && !isCut && !isStopped && 'suggests a repair, but nothing is broken',
    ].filter((error) => error !== false);
  }

  /** A blamed fault must belong to a minimal set of the trial's faults that has the same result. */
  private findBlameErrors(trial: LearnerTrial, { status, text, why, requests }: Result): string[] {
    const faults = trial.commands.filter(({ command }) => command.verb in BLAMING_WORDS);
    const blamed = faults.filter(({ command }) => BLAMING_WORDS[command.verb]?.test(why ?? ''));
    // After a good result, a fault is named as what the system survived.
    if (status === 'ok' || blamed.length === 0) return [];
    const sufficient = listSubsets(faults).flatMap((kept) => {
      const isKept = (item: TimedCommand) => kept.includes(item) || !faults.includes(item);
      const other = this.computeResult(
        this.simulate({ ...trial, commands: trial.commands.filter(isKept) }),
        [],
      );
      const hasSameLoad = !this.module.meter || other.requests.answered === requests.answered;
      return hasSameLoad && other.status === status && other.text === text ? { kept, why: other.why } : [];
    });
    const minimal = sufficient.filter(
      (set) =>
        !sufficient.some((other) => other !== set && other.kept.every((item) => set.kept.includes(item))),
    );
    // If a minimal set has the same reason, the blame is on one of its faults or of the scenario's.
    const isJustified = minimal.some(
      (set) => omitNumbers(set.why) === omitNumbers(why) || set.kept.some((item) => blamed.includes(item)),
    );
    return isJustified ? [] : [`“${why}” blames a fault that “${text}” doesn’t need`];
  }

  /** A node that crashes must account for every request that it starts in the trial without faults. */
  private findUncountedRequests(trial: LearnerTrial, run: FullRun, { comparison }: Result): string[] {
    const crashed = trial.commands.flatMap(({ command }) => (command.verb === 'crash' ? command.node : []));
    if (crashed.length === 0) return [];
    const { ignoredOps = [] } = getSpec(this.scenario, this.module).requests;
    const countRequests = ({ history }: FullRun) =>
      extractHistory(history).requests.filter(
        ({ node, f }) => crashed.includes(node) && !ignoredOps.includes(f),
      ).length;
    const commands = trial.commands.filter(({ command }) => !(command.verb in BLAMING_WORDS));
    const scheduled = countRequests(this.simulate({ ...trial, commands }));
    const counted = countRequests(run) + (comparison?.unstarted ?? 0);
    return counted < scheduled ? [`counts ${counted} of ${scheduled} scheduled requests`] : [];
  }
}
