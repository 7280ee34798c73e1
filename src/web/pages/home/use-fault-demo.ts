/** The state of the home page's demo. One fault is active at a time, and each choice restarts the run. */
import { useEffect, useState } from 'react';
import type { ProtocolModule } from '#/engine/contracts';
import type { Result } from '#/engine/results/result';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, Micros } from '#/engine/sim';
import { usePlayer, usePlayerState } from '#/web/pages/lesson/players/use-player';

export interface DemoResult {
  /** When the reply arrived or the timeout fired. */
  readonly untilUs: Micros;
  readonly hasReply: boolean;
}

/** Returns what a client observed, or null if it is still waiting. */
function findObservation(client: string, trace: readonly Entry[]): DemoResult | null {
  for (const entry of trace) {
    if (entry.node !== client) continue;
    if (entry.type === 'delivered') return { untilUs: entry.at, hasReply: true };
    if (entry.type === 'timer fired' && entry.name !== 'heartbeat')
      return { untilUs: entry.at, hasReply: false };
  }
  return null;
}

/** The IDs of the scenario's actions. */
export const faults = ['cut', 'crash', 'slow'] as const;
export type Fault = (typeof faults)[number];
export type DemoCondition = Fault | 'healthy';

/** The time at which the figure is paused initially, with the reply in flight. */
const INITIAL_TIME_US = 140_000;
/** The request is in flight at this time, so every fault affects it. */
const FAULT_AT_US = 40_000;

export interface FaultDemoState {
  readonly player: ReturnType<typeof usePlayer>;
  readonly condition: DemoCondition;
  readonly isPlaying: boolean;
  /** What A observed under each condition tried so far. */
  readonly observations: Readonly<Partial<Record<DemoCondition, DemoResult | undefined>>>;
  /** True once every fault has been played to its end. */
  readonly isComplete: boolean;
  readonly result: Result;
  /** Injects the fault, or removes it if it is active, and replays the request. */
  readonly toggleFault: (fault: Fault) => void;
}

export function useFaultDemo(scenario: Scenario, module: ProtocolModule): FaultDemoState {
  const player = usePlayer({ scenario, module, opening: { atUs: INITIAL_TIME_US } });
  const isPlaying = usePlayerState(player, (state) => state.mode === 'playing');
  // Re-render after each event, to update the result.
  usePlayerState(player, (state) => state.index);
  const [condition, setCondition] = useState<DemoCondition>('healthy');
  const [observations, setObservations] = useState<FaultDemoState['observations']>(() => ({
    healthy: observeRun(player),
  }));
  const [isComplete, setComplete] = useState(false);
  const hasTriedAll = faults.every((fault) => observations[fault] !== undefined);
  useEffect(() => {
    if (hasTriedAll && !isPlaying) setComplete(true);
  }, [hasTriedAll, isPlaying]);

  const toggleFault = (fault: Fault): void => {
    const next = condition === fault ? 'healthy' : fault;
    player.reset();
    player.seek(FAULT_AT_US);
    const action = scenario.actions.find(({ id }) => id === next);
    if (action) player.runAction(action);
    else player.play();
    setCondition(next);
    setObservations((previous) => ({ ...previous, [next]: observeRun(player) }));
  };

  return {
    player,
    condition,
    isPlaying,
    observations,
    isComplete,
    result: player.result(),
    toggleFault,
  };
}

/** Reads from the precomputed run, so the observation is available before playback ends. */
const observeRun = (player: ReturnType<typeof usePlayer>): DemoResult | undefined =>
  findObservation('A', player.lookahead()?.trace ?? []) ?? undefined;
