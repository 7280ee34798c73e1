/** Runs every single fault that a learner can inject into a lesson, and groups the runs by what the stage says. */

import type { ProtocolModule } from '#/engine/contracts';
import { formatReason, getDisplayStatus, getResult, type Result } from '#/engine/results/result';
import { type FullRun, simulateFullRun } from '#/engine/runs/full-run';
import { getRepairCommands } from '#/engine/runs/repair';
import { findPlaybackEnd } from '#/engine/runs/run-end';
import { getFaultDefaults, getNodeLinks, type TimedCommand } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, LinkRef, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { NamedRun } from './puzzle-runs.fixture';

const MAX_TRACE_ENTRIES = 50_000;
/** The suggested delay, and the longest one. */
const DELAY_FACTORS = [1, 3];

interface Fault extends TimedCommand {
  readonly name: string;
  readonly repair: Command;
}

export interface FaultRun {
  /** The fault, its repair and the settings: "crash B, repair at the end (wait = 1)". */
  readonly name: string;
  readonly run: FullRun;
  readonly result: Result;
  /** The result that suggested this run's repair, if any. */
  readonly suggestedBy?: Result;
}

function listFaults(scenario: Scenario): Fault[] {
  const { atUs, delayUs } = getFaultDefaults(scenario);
  const createCut = (name: string, links: readonly LinkRef[]): Fault => ({
    name,
    at: atUs,
    command: { verb: 'cut', links },
    repair: { verb: 'heal', links },
  });
  const nodeFaults = scenario.nodes.flatMap(({ id: node }) => {
    const crash: Fault = {
      name: `crash ${node}`,
      at: atUs,
      command: { verb: 'crash', node, disk: 'kept' },
      repair: { verb: 'restart', node },
    };
    const links = getNodeLinks(scenario, node);
    return links.length > 2 ? [crash, createCut(`cut off ${node}`, links)] : [crash];
  });
  const linkFaults = scenario.links.flatMap(({ between: [a, b] }) => {
    const links = getNodeLinks(scenario, a, b);
    const delays = DELAY_FACTORS.map(
      (factor): Fault => ({
        name: `delay ${a}–${b} by ${formatDuration(factor * delayUs)}`,
        at: scenario.tryStartUs ?? 0,
        command: { verb: 'rule', links, rules: { delayUs: factor * delayUs } },
        repair: { verb: 'rule', links, rules: { delayUs: 0 } },
      }),
    );
    return [createCut(`cut ${a}–${b}`, links), ...delays];
  });
  return [...nodeFaults, ...linkFaults];
}

/** Yields the run without faults, and each fault's: unrepaired, repaired soon, and repaired where playback ends. */
export function* runSingleFaults(system: NamedRun, module: ProtocolModule): Generator<FaultRun> {
  const { scenario, variant } = system;
  function play(name: string, commands: readonly TimedCommand[]): FaultRun {
    const run = simulateFullRun(scenario, module, variant, commands, MAX_TRACE_ENTRIES);
    const result = getResult(scenario, module, run);
    return { name: system.name ? `${name} (${system.name})` : name, run, result };
  }
  const getEnd = ({ run, result }: FaultRun): Micros =>
    run.trace ? findPlaybackEnd({ ...run, trace: run.trace }, module, result.isSettled) : run.view.at;

  yield play('no fault', []);
  const { atUs, downtimeUs } = getFaultDefaults(scenario);
  for (const { name, repair, ...fault } of listFaults(scenario)) {
    const unrepaired = play(name, [fault]);
    yield unrepaired;
    yield play(`${name}, repair soon`, [fault, { at: atUs + downtimeUs, command: repair }]);

    const { run, result } = unrepaired;
    const repairs = result.suggestion
      ? getRepairCommands(scenario, run.view, run.history).filter(({ verb }) =>
          ['heal', 'resume', 'restart'].includes(verb),
        )
      : [repair];
    const at = getEnd(unrepaired);
    const late = play(`${name}, repair at the end`, [fault, ...repairs.map((command) => ({ at, command }))]);
    yield result.suggestion ? { ...late, suggestedBy: result } : late;
  }
}

/** Formats all that the stage says of a result: "degraded: Headline. | Reason." */
export const formatStageResult = (result: Result): string =>
  [`${getDisplayStatus(result)}: ${result.text}`, formatReason(result)].filter(Boolean).join(' | ');

/** Returns a key that is equal for results that differ only in their numbers and the names of nodes. */
export function getWording({ nodes }: Scenario, result: Result): string {
  const names = nodes.map(({ id, label = id }) => label.replace(/\W/g, '\\$&'));
  return formatStageResult(result)
    .replace(new RegExp(`\\b(${names.join('|')})\\b`, 'g'), '*')
    .replace(/\d+([,.]\d+)*(\sm?s\b)?/g, '#');
}
