// Compares the simulator, with trace and digest, to a bare event loop with the same workload.
import { Simulation } from '#/engine/sim';
import { runBaselineLoop } from './baseline-loop';
import { createFiveNodesConfig, createForwardingProtocol, tickingProtocol } from './five-node-workloads';
import { median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const EVENTS = 300_000;
const IN_FLIGHT = 40;
const ROUNDS = 9;
/** Catches a regression: releases have measured 0.28 to 0.55, depending on the machine. */
const MIN_SPEED_RATIO = 0.25;

const formatRate = (times: readonly number[]): string =>
  `${(EVENTS / median(times) / 1000).toFixed(2)} M events/s`;

export function run(): ReportRow[] {
  const protocol = createForwardingProtocol(IN_FLIGHT / 5);
  // Keep instances alive, as a real page does. V8 discards the hidden classes of collected objects.
  const keepAlive = [
    new Simulation(createFiveNodesConfig(1_000), protocol).run(),
    runBaselineLoop(1_000, IN_FLIGHT),
  ];
  const times = timeInterleaved(
    {
      baseline: () => runBaselineLoop(EVENTS, IN_FLIGHT).length,
      integerTime: () => runBaselineLoop(EVENTS, IN_FLIGHT, true).length,
      simulator: () => new Simulation(createFiveNodesConfig(EVENTS), protocol).run().trace.length,
      untraced: () => new Simulation(createFiveNodesConfig(EVENTS), protocol, { trace: null }).run().digest,
      faulty: () => new Simulation(createFiveNodesConfig(EVENTS, 0.1), tickingProtocol).run().trace.length,
    },
    ROUNDS,
  );
  const speedRatio = medianRatio(times.baseline, times.simulator);
  return [
    { label: 'baseline loop', measured: formatRate(times.baseline) },
    { label: 'simulator, trace and digest on', measured: formatRate(times.simulator) },
    {
      label: 'simulator relative to the baseline',
      measured: `${speedRatio.toFixed(2)} of its speed`,
      goal: `at least ${MIN_SPEED_RATIO}`,
      isMet: speedRatio >= MIN_SPEED_RATIO && keepAlive.length > 0,
    },
    { label: 'baseline loop with integer time', measured: formatRate(times.integerTime) },
    { label: 'simulator without keeping the trace', measured: formatRate(times.untraced) },
    { label: 'simulator with timers, loss and duplication', measured: formatRate(times.faulty) },
  ];
}
