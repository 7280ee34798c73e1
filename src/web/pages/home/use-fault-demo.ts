/** The state of the home page's demo. One fault is active at a time, and each choice restarts the run. */
import { useEffect, useState } from 'react';
import type { ProtocolModule } from '#/engine/contracts';
import type { Result } from '#/engine/results/result';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, Micros } from '#/engine/sim';
import { animationTicker, Player } from '#/web/player';
import { useStateOfPlayer } from '#/web/stage/player-context';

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
  readonly player: Player;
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
  const system = { scenario, module, ticker: animationTicker };
  const [player, setPlayer] = useState(() => new Player({ ...system, opening: { atUs: INITIAL_TIME_US } }));
  useEffect(() => player.pause, [player]);
  const isPlaying = useStateOfPlayer(player, (state) => state.mode === 'playing');
  // Re-render after each event, to update the result.
  useStateOfPlayer(player, (state) => state.index);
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
    const { command } = scenario.actions.find(({ id }) => id === next) ?? {};
    const commands = command ? [{ at: FAULT_AT_US, command }] : [];
    const nextPlayer = new Player({ ...system, commands, opening: { atUs: FAULT_AT_US } });
    nextPlayer.play();
    setPlayer(nextPlayer);
    setCondition(next);
    setObservations((previous) => ({ ...previous, [next]: observeRun(nextPlayer) }));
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
const observeRun = (player: Player): DemoResult | undefined =>
  findObservation('A', player.recording.trace) ?? undefined;
