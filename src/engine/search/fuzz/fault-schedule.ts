/**
 * Generates fault schedules. A schedule is a pure function of the nemesis configuration, a seed and an index;
 * index 0 is the fault-free baseline.
 */

import type { Micros } from '#/engine/sim';
import type { FaultEvent, FuzzCase } from '../trial';
import { getWeightedGenerators } from './fault-generators';
import type { NemesisConfig } from './nemesis';
import { createRng, pickLogUniform, pickOne, type Rng } from './rng';

export interface FaultSchedule {
  /** The simulation seed, which varies latencies and random choices. Null selects the scenario's own seed. */
  readonly seed: number | null;
  readonly faults: readonly FaultEvent[];
}

const BASELINE: FaultSchedule = { seed: null, faults: [] };

/** Picks a time at or just before a baseline event, or sometimes a uniformly random one. */
function pickTime(rng: Rng, { eventTimes, faultsEndAt }: NemesisConfig): Micros {
  if (eventTimes.length === 0 || rng(4) === 0) return Math.floor((rng(1 << 20) * faultsEndAt) / (1 << 20));
  const leadUs = rng(2) === 0 ? 0 : rng(20_000);
  return Math.max(0, Math.min(pickOne(rng, pickOne(rng, eventTimes)) - leadUs, faultsEndAt));
}

/** Picks a time near `center`. Clustered faults find bugs that isolated ones do not. */
const pickTimeNear = (rng: Rng, center: Micros, { faultsEndAt }: NemesisConfig): Micros =>
  Math.max(
    0,
    Math.min(
      center + (rng(4) === 0 ? -1 : 1) * Math.floor(pickLogUniform(rng, 1_000, 1_000_000)),
      faultsEndAt,
    ),
  );

/** Restarts and resumes all nodes at the end, so that final-state properties can hold. */
const createRecoveryEvents = ({
  faultsEndAt,
  mayCrash,
  nodes,
  verbs,
}: NemesisConfig): readonly FaultEvent[] => {
  const createCommands = (
    verb: 'disarm' | 'restart' | 'resume',
    targets: NemesisConfig['nodes'],
  ): readonly FaultEvent[] => targets.map((node) => ({ at: faultsEndAt, command: { verb, node } }));
  return [
    ...(verbs.includes('restart')
      ? [...createCommands('disarm', mayCrash), ...createCommands('restart', mayCrash)]
      : []),
    ...(verbs.includes('resume') ? createCommands('resume', nodes) : []),
  ];
};

/** Picks one to three items, or sometimes all of them. */
const pickFew = <T>(rng: Rng, list: readonly T[]): readonly T[] => {
  if (list.length < 3 || rng(3) === 0) return list;
  return Array.from({ length: 1 + rng(3) }, () => pickOne(rng, list));
};

/**
 * Restricts a schedule to a few crash triggers and senders, which it then exercises repeatedly (Groce et al.,
 * "Swarm testing", 2012).
 */
const restrictForSwarm = (rng: Rng, nemesis: NemesisConfig): NemesisConfig => ({
  ...nemesis,
  triggers: pickFew(rng, nemesis.triggers),
  senders: pickFew(rng, nemesis.senders),
});

/** Picks a small, medium or large fault count with equal probability. */
function pickFaultCount(rng: Rng, maxFaults: number): number {
  const sizeClass = rng(3);
  if (sizeClass === 0) return 1 + rng(Math.min(3, maxFaults));
  return 1 + rng(sizeClass === 1 ? maxFaults : 3 * maxFaults);
}

export function generateSchedule(config: NemesisConfig, seed: number, scheduleIndex: number): FaultSchedule {
  const generators = getWeightedGenerators(config);
  if (scheduleIndex === 0) return BASELINE;
  const rng = createRng(seed, scheduleIndex);
  const simulationSeed = rng(1 << 20);
  if (generators.length === 0) return { seed: simulationSeed, faults: [] };
  const nemesis = restrictForSwarm(rng, config);
  const selectedGenerators =
    rng(3) === 0 ? generators : Array.from({ length: 1 + rng(4) }, () => pickOne(rng, generators));
  const count = pickFaultCount(rng, nemesis.maxFaults);
  const faults: FaultEvent[] = [];
  const center = pickTime(rng, nemesis);
  const isClustered = rng(2) === 0;
  for (let i = 0; i < count; i++) {
    const at = isClustered && rng(4) > 0 ? pickTimeNear(rng, center, nemesis) : pickTime(rng, nemesis);
    faults.push(...pickOne(rng, selectedGenerators)(rng, nemesis, at));
  }
  faults.push(...createRecoveryEvents(nemesis));
  faults.sort((a, b) => a.at - b.at);
  return { seed: simulationSeed, faults };
}

const MAX_SHIFT_US = 400_000;

/**
 * Returns a trial with a new simulation seed and some faults shifted in time. A perturbed failure often fails
 * again, sometimes sooner, whereas a fresh schedule rarely fails at all.
 */
export function perturbTrial({ calls, faults }: FuzzCase, seed: number, scheduleIndex: number): FuzzCase {
  const rng = createRng(seed, scheduleIndex);
  const simulationSeed = rng(1 << 20);
  const shiftedFaults = faults.map((fault) => {
    if (rng(2) === 0) return fault;
    const shiftUs = Math.floor(pickLogUniform(rng, 1_000, MAX_SHIFT_US));
    return { ...fault, at: Math.max(0, fault.at + (rng(2) === 0 ? -shiftUs : shiftUs)) };
  });
  return { seed: simulationSeed, faults: shiftedFaults.sort((a, b) => a.at - b.at), calls };
}
