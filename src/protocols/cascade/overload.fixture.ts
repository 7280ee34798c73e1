/** Runs a cascade whose database is temporarily three times slower. */

import { Simulation, type SimulationConfig } from '#/engine/sim';
import { second } from '#/engine/units';
import { requireState } from '../meter.fixture';
import { findBrokenLaws } from './accounting.fixture';
import { createChainConfig } from './chain.fixture';
import type { ClientState } from './client';
import { cascade } from './index';

interface SlowdownOptions {
  readonly params: NonNullable<SimulationConfig['params']>;
  readonly seed: number;
  /** The start and end of the slowdown, and the end of the run, in seconds. */
  readonly fromS: number;
  readonly toS: number;
  readonly untilS: number;
}

/**
 * Returns the goodput (answered calls per second) `before` the slowdown, `during` its last second and `after`
 * it, in the run's last five seconds. `violated` lists the properties that do not hold.
 */
export function measureGoodput({ params, seed, fromS, toS, untilS }: SlowdownOptions) {
  const script = [
    [fromS * second, { verb: 'set', param: 'slowdown', value: 3 }],
    [toS * second, { verb: 'set', param: 'slowdown', value: 1 }],
  ] as const;
  const simulation = new Simulation(
    createChainConfig({ params, script, seed, untilUs: untilS * second }),
    cascade.protocol,
    {
      trace: null,
    },
  );
  const countAnsweredAt = (atS: number): number => {
    simulation.run(atS * second);
    return requireState<ClientState>(simulation.view().nodes[0]).answered;
  };
  const before = countAnsweredAt(fromS) / fromS;
  const answeredBeforeLastSlowSecond = countAnsweredAt(toS - 1);
  const during = countAnsweredAt(toS) - answeredBeforeLastSlowSecond;
  const answeredBeforeEnd = countAnsweredAt(untilS - 5);
  const violated = findBrokenLaws(simulation.view());
  return { before, during, after: (countAnsweredAt(untilS) - answeredBeforeEnd) / 5, violated };
}
