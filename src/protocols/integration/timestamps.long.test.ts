/**
 * Checks logical timestamps against the causal order of the trace, for every scenario with random
 * seeds.
 */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import { causalPast, findPredecessors, hybridClock, vectorClock } from '#/engine/sim';
import { computeTimestamps } from '#/engine/sim/clocks/compute-timestamps.fixture';
import { loadProtocol } from '../load-protocol';
import { loadAllScenarios } from '../scenarios.fixture';

const cases = await Promise.all(
  (await loadAllScenarios()).map(async (scenario) => {
    return { scenario, module: await loadProtocol(scenario.protocol) };
  }),
);

it.each(cases.map((testCase) => [testCase.scenario.name, testCase] as const))(
  '%s: vector clocks match happens-before exactly, and Lamport and hybrid clocks never contradict it',
  (_, { scenario, module }) => {
    fc.assert(
      fc.property(fc.nat(4_000_000_000), fc.nat(1_000_000), (seed, index) => {
        const links = scenario.links.flatMap(({ between: [from, to] }) => [
          { from, to },
          { from: to, to: from },
        ]);
        const rules = { loss: 0.1, duplicate: 0.2, reorder: 0.3 };
        const script = [{ at: 0, command: { verb: 'rule', links, rules } as const }];
        // Limit the run, because some scenarios have millions of events.
        const truncated = { ...scenario, stop: { ...scenario.stop, events: 1000 } };
        const { trace } = runToEnd(truncated, module, { seed, script });
        const [lamportTimestamps, vectorTimestamps, hybridTimestamps] = [
          computeTimestamps(trace, 'lamport'),
          computeTimestamps(trace, 'vector'),
          computeTimestamps(trace, 'hlc'),
        ];
        const id = index % trace.length;
        if (trace[id]?.node === null) return;
        const causalPastIds = causalPast(trace, id, findPredecessors(trace));
        let mismatch = '';
        for (const { id: otherId, node } of trace) {
          if (node === null || otherId === id) continue;
          const [eventVector, otherVector] = [vectorTimestamps[id], vectorTimestamps[otherId]];
          if (!eventVector || !otherVector) mismatch = `no timestamp: ${otherId}`;
          else if ((vectorClock.compare(otherVector, eventVector) === -1) !== causalPastIds.has(otherId))
            mismatch = `vector of ${otherId}`;
          if (!causalPastIds.has(otherId)) continue;
          if ((lamportTimestamps[otherId] as number) >= (lamportTimestamps[id] as number))
            mismatch = `Lamport of ${otherId}`;
          if (hybridClock.compare(hybridTimestamps[otherId] as never, hybridTimestamps[id] as never) !== -1)
            mismatch = `HLC of ${otherId}`;
        }
        expect(mismatch).toBe('');
      }),
      { numRuns: 25 },
    );
  },
);
