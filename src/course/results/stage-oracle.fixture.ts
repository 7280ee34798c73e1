/** An oracle for what the stage says at the end of a try: it must describe no future, and leave out no user. */

import type { ProtocolModule } from '#/engine/contracts';
import { createMarker, createSceneRun, getScene } from '#/engine/presentation/scenes';
import { findSafetyViolations } from '#/engine/results/findings';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { getDisplayStatus, getResult, type Result } from '#/engine/results/result';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import { type FullRun, simulateFullRun } from '#/engine/runs/full-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Command, extractHistory, type Micros } from '#/engine/sim';
import { findMatch } from '#/engine/sim/trace/pattern';
import { findHarmErrors } from './harm-oracle.fixture';
import type { LearnerTrial } from './result-oracle.fixture';
import { findSceneErrors } from './scene-oracle.fixture';

const MAX_TRACE_ENTRIES = 200_000;
/** Random arrivals differ between two runs. */
const ARRIVAL_TOLERANCE = 0.15;

export class StageOracle {
  /** @param computeResult The code under test. */
  constructor(
    private readonly scenario: Scenario,
    private readonly module: ProtocolModule,
    private readonly computeResult = (run: FullRun) => getResult(scenario, module, run),
  ) {}

  /** Lists what is false at the end of a trial, and after its crashes and cuts are repaired at that end. */
  check(trial: LearnerTrial): string[] {
    const run = this.simulate(trial);
    const result = this.computeResult(run);
    const errors = [
      ...this.findPictureErrors(run, result),
      ...this.findUncountedRequests(trial, run, result),
      ...this.findRepairErrors(trial, run, result),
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
    // A puzzle's run has a fixed length, which would leave the repair no time to work.
    const repaired = this.simulate({ ...trial, commands }, { ...this.scenario, runLength: undefined });
    const late = this.computeResult(repaired);
    const formatOutcome = ({ text, requests, effects }: Result) => `${text} ${requests.answered} ${effects}`;
    const isPaused = nodes.some(({ status }) => status === 'paused');
    if (result.suggestion && !isPaused && !this.module.meter && formatOutcome(late) === formatOutcome(result))
      errors.push(`“${result.suggestion}” changes nothing`);
    if (result.harm !== null && late.status === 'ok') errors.push(`a repair undoes “${result.text}”`);
    const lateErrors = this.findPictureErrors(repaired, late);
    return [...errors, ...lateErrors.map((error) => `after a late repair, ${error}`)];
  }

  /** Harm that the stage names must stay, and all that a repair leaves or brings out must be found. */
  private findRepairErrors({ variant, commands }: LearnerTrial, run: FullRun, result: Result): string[] {
    const { scenario, module } = this;
    const { result: later, isRepaired } = judgeWithRepair(scenario, module, variant, commands, run);
    return [
      ...(isRepaired && result.harm === null ? [] : findHarmErrors(scenario, module, run, result)),
      ...(isRepaired ? findHarmErrors(scenario, module, run, later) : []),
    ];
  }

  private simulate({ variant, commands }: LearnerTrial, scenario = this.scenario): FullRun {
    return simulateFullRun(scenario, this.module, variant, commands, MAX_TRACE_ENTRIES);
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
    const marks = scene.draw(sceneRun);
    const spec = getSpec(scenario, module);
    const isUnsafe = () => findSafetyViolations(spec, spec.measure(history)).some(({ harm }) => harm);
    const isCut = view.links.some(({ cut }) => cut);
    const isStopped = view.nodes.some(({ status }) => status !== 'running');
    return [
      ...findSceneErrors(scenario, { history: run.history, view, result, marks }),
      result.harm === 'wrong' && !isUnsafe() && `“${result.text}” is in the future`,
      result.suggestion !== null && !isCut && !isStopped && 'suggests a repair, but nothing is broken',
    ].filter((error) => error !== false);
  }

  /** The requests that a crashed node starts in the trial without crashes must not vanish from a green result. */
  private findUncountedRequests(trial: LearnerTrial, run: FullRun, result: Result): string[] {
    const crashed = trial.commands.flatMap(({ command }) => (command.verb === 'crash' ? command.node : []));
    if (crashed.length === 0) return [];
    const { ignoredOps = [], countUnstarted } = getSpec(this.scenario, this.module).requests;
    const countRequests = ({ history }: FullRun) =>
      extractHistory(history).requests.filter(
        ({ node, f }) => crashed.includes(node) && !ignoredOps.includes(f),
      ).length;
    const commands = trial.commands.filter(({ command }) => command.verb !== 'crash');
    // A call that reacts to an event, such as a second press after a timeout, was never due if that event didn't happen.
    const omitUntriggered = <Owner extends Pick<Variant, 'script'>>(owner: Owner): Owner => ({
      ...owner,
      script: owner.script?.filter(
        (item) =>
          !(
            'when' in item &&
            item.command.verb === 'invoke' &&
            run.trace &&
            !findMatch(item.when, run.trace)
          ),
      ),
    });
    const scheduled = countRequests(
      this.simulate({ variant: omitUntriggered(trial.variant), commands }, omitUntriggered(this.scenario)),
    );
    const counted = countRequests(run) + result.unstarted;
    const mustCount = countUnstarted !== undefined || getDisplayStatus(result) === 'ok';
    const isTooLow = counted < (1 - ARRIVAL_TOLERANCE) * scheduled;
    return mustCount && isTooLow ? [`counts ${counted} of ${scheduled} scheduled requests`] : [];
  }
}
