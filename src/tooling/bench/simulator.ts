// Compares the simulator, with trace and digest, to a bare event loop with the same workload.
import { Simulation } from '#/sim';
import { runBaselineLoop } from './baseline-loop';
import { busyNodes, fiveNodes, fiveNodesConfig } from './five-nodes';
import { median, type Row, ratio, timeInterleaved } from './measure';

const EVENTS = 300_000;
const IN_FLIGHT = 40;
const ROUNDS = 9;
const GOAL = 0.5;

const perSecond = (times: readonly number[]): string =>
  `${(EVENTS / median(times) / 1000).toFixed(2)} M events/s`;

export function run(): Row[] {
  const plain = fiveNodes(IN_FLIGHT / 5);
  // Keep instances alive, as a real page does. V8 discards the hidden classes of collected objects.
  const keepAlive = [new Simulation(fiveNodesConfig(1_000), plain).run(), runBaselineLoop(1_000, IN_FLIGHT)];
  const times = timeInterleaved(
    {
      bare: () => runBaselineLoop(EVENTS, IN_FLIGHT).length,
      integerTime: () => runBaselineLoop(EVENTS, IN_FLIGHT, true).length,
      simulator: () => new Simulation(fiveNodesConfig(EVENTS), plain).run().trace.length,
      untraced: () => new Simulation(fiveNodesConfig(EVENTS), plain, { trace: null }).run().digest,
      faulty: () => new Simulation(fiveNodesConfig(EVENTS, 0.1), busyNodes).run().trace.length,
    },
    ROUNDS,
  );
  const speedRatio = ratio(times.bare, times.simulator);
  return [
    { label: 'bare heap loop: handlers, messages, kept trace', measured: perSecond(times.bare) },
    { label: 'simulator, trace and digest on', measured: perSecond(times.simulator) },
    {
      label: 'simulator against the bare loop',
      measured: `${speedRatio.toFixed(2)} of its speed`,
      goal: `at least ${GOAL}`,
      isMet: speedRatio >= GOAL && keepAlive.length > 0,
    },
    { label: 'the bare loop in whole microseconds', measured: perSecond(times.integerTime) },
    { label: 'simulator without keeping the trace', measured: perSecond(times.untraced) },
    { label: 'simulator with timers, loss and copies', measured: perSecond(times.faulty) },
  ];
}
