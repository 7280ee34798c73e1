/** Turns any scenario into a system that takes every fault and setting. */

import { tickStep } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import { createExtraKnobs } from '#/engine/scenario/extra-knobs';
import { getInitialKnobValue, validateKnobValue } from '#/engine/scenario/knobs';
import { command as commandSchema } from '#/engine/scenario/schema/command';
import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { seed as seedSchema } from '#/engine/scenario/schema/zod';
import { getRecoveryPeriod, withTimeLimit } from '#/engine/scenario/time-limit';
import { getLinkedScenario } from '#/engine/share-links/open';
import type { RunPayload } from '#/engine/share-links/payload';
import { readTry } from '../puzzles/live';
import { getLiveMoveId } from '../puzzles/live-moves';
import type { ExtraMoves, LiveSystem } from '../schema/live-system';
import type { Chart } from '../schema/puzzle';
import { findCluster } from './cluster';
import { readMoves } from './read-moves';

/** The id of the setting that is no knob. A knob's id is in lower case. */
export const SEED_SETTING = 'Seed';
/** How many settling times a run can grow by. Heavy traffic takes too long to simulate for more. */
const MAX_EXTENSIONS = { usual: 50, stream: 2 };
const CHART_BARS = 30;

export type LinkedRun = Pick<RunPayload, 'variant' | 'untilUs' | 'steps' | 'cursor'>;

export interface LabSystem extends LiveSystem {
  readonly extraMoves: ExtraMoves;
  /** The scenario's own knobs, the primary ones first. Each `default` is the value with which the system opens. */
  readonly knobs: readonly Knob[];
  /** One for each other parameter, and for each rule of each direction of a link. */
  readonly extraKnobs: readonly Knob[];
}

function createChart({ stop, script = [] }: Scenario): Chart {
  const fault = script.map(({ command }) => command).find((command) => command.verb === 'set');
  return {
    title: 'Requests',
    stepUs: tickStep(0, stop.atUs, CHART_BARS),
    max: 1,
    series: [
      { outcomes: ['ok'], label: 'served', tone: 'ok' },
      { outcomes: ['failed', 'unknown'], label: 'failed', tone: 'failed' },
    ],
    band: fault && { param: fault.param, label: 'fault' },
  };
}

function listKnobs({ knobs, primaryKnobs = [] }: Scenario, link: LinkedRun | undefined): Knob[] {
  const primary = primaryKnobs.flatMap((id) => knobs.filter((knob) => knob.id === id));
  return [...new Set([...primary, ...knobs])].map((knob) => ({
    ...knob,
    default: getInitialKnobValue(knob, link?.variant?.knobs),
  }));
}

/**
 * @param link A run that replays in the scenario. Its variant becomes the system's, and its steps `linked.moveIds`.
 * @throws {SimulationError} If the link's variant is invalid.
 */
export function createLabSystem(scenario: Scenario, module: ProtocolModule, link?: LinkedRun): LabSystem {
  const { variant = {}, steps = [] } = link ?? {};
  const cluster = findCluster(scenario.name);
  const isStream = getScene(scenario, module).sampleEvery !== undefined;
  const settleUs = cluster?.settleUs ?? getRecoveryPeriod(scenario);
  const lastStepUs = steps.at(-1)?.at ?? 0;
  const knobs = listKnobs(scenario, link);
  const extra = createExtraKnobs(scenario, module, variant);
  const maxExtensionUs = settleUs * MAX_EXTENSIONS[isStream ? 'stream' : 'usual'];
  const extraMoves: ExtraMoves = {
    isCommand: (value) => commandSchema.safeParse(value).success,
    isValidSetting(id, value) {
      if (id === SEED_SETTING) return seedSchema.safeParse(value).success;
      return [...knobs, ...extra.knobs].some(
        (knob) => knob.id === id && validateKnobValue(knob, value) === null,
      );
    },
    getVariant: ({ [SEED_SETTING]: seed, ...values }) =>
      extra.toBaseVariant({
        ...variant,
        ...(seed !== undefined && { seed: Number(seed) }),
        knobs: { ...variant.knobs, ...values },
      }),
  };
  const system: LabSystem = {
    scenario: withTimeLimit(scenario, cluster?.settleUs),
    variant,
    settleUs,
    chart: isStream ? createChart(scenario) : undefined,
    knobs,
    extraKnobs: extra.knobs,
    // A link's faults may begin while the scenario sets itself up.
    faultWindow: { fromUs: 0, toUs: Math.max(scenario.stop.atUs, lastStepUs) + maxExtensionUs },
    isContinuous: cluster !== null,
    hasOwnFaults: true,
    extraMoves,
  };
  if (!link) return system;
  const untilUs = link.untilUs ?? (cluster ? Math.max(link.cursor.at, lastStepUs + settleUs) : undefined);
  const setup = { scenario: getLinkedScenario(scenario, { ...link, untilUs }), variant, commands: steps };
  const moveIds = readTry(system, module, readMoves(system.scenario, steps).map(getLiveMoveId)).moves.map(
    getLiveMoveId,
  );
  return { ...system, linked: { moveIds, setup } };
}
