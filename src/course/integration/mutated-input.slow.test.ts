/** Injects hostile values into valid links. Limits are on work, not on time. */

import { base64urlnopad } from '@scure/base';
import fc from 'fast-check';
import { strToU8, zlibSync } from 'fflate';
import { expect, it } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { buildConfig } from '#/engine/scenario/build-config';
import { openLink } from '#/engine/share-links/open';
import { createPayload } from '#/engine/share-links/payload';
import { Recording } from '#/engine/sim';
import { isSampleRun } from '#/engine/sim/testing/sample.fixture';
import { applyMutations, expectSafeMessage, mutations } from '#/engine/text-input/hostile-values.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { parseContent } from '../parse-content';

const scenarioNames = ['home', 'call', 'register', 'two-phase-commit-tla'] as const;
const scenarios = await Promise.all(
  scenarioNames.map(async (name) => ({ source: name, data: await loadScenario(name) })),
);
const { content } = parseContent({ lessons: [], scenarios });

const payloads = await Promise.all(
  Object.values(content.scenarios).map(async (scenario) => {
    const module = await loadProtocol(scenario.protocol);
    const recording = new Recording(buildConfig(scenario, module), module.protocol);
    recording.advance(60_000);
    const [node] = scenario.nodes;
    if (node) recording.applyCommand(60_000, { verb: 'pause', node: node.id });
    recording.advance(200_000);
    const index = recording.frontier();
    const { seed, workload = [] } = scenario;
    const params = { ...module.protocol.params, ...scenario.params };
    const variant = { seed, params, script: [], workload };
    return createPayload({ scenario, module, variant, recording, index, at: 200_000 });
  }),
);

/** A run is replayed for up to 20,000 events. If that fails, it is retimed for 20,000 and adapted for 40,000. */
const MAX_HANDLER_CALLS = 120_000;

/** Wraps a protocol so that `count` is called on every handler invocation. */
function withHandlerCounter(module: ProtocolModule, count: () => void): ProtocolModule {
  const wrap = <F>(handler: F): F =>
    typeof handler !== 'function'
      ? handler
      : (((...args: unknown[]) => {
          count();
          return handler(...args);
        }) as F);
  const roles = Object.entries(module.protocol.roles).map(([name, role]) => [
    name,
    {
      ...role,
      init: wrap(role.init),
      onMessage: wrap(role.onMessage),
      onTimer: wrap(role.onTimer),
      onInvoke: wrap(role.onInvoke),
    },
  ]);
  return { ...module, protocol: { ...module.protocol, roles: Object.fromEntries(roles) } };
}

it('opens or rejects mutated links with bounded work', async () => {
  const numRuns = isSampleRun ? 250 : 10_000;
  let handlerCalls = 0;
  const load = async (name: string) =>
    withHandlerCounter(await loadProtocol(name), () => void handlerCalls++);
  const open = (payload: unknown) => {
    handlerCalls = 0;
    const packed = zlibSync(strToU8(JSON.stringify(payload))).slice(2, -4);
    return openLink(`#s=v2.${base64urlnopad.encode(packed)}`, content, load);
  };
  for (const payload of payloads) {
    await open(payload);
    expect(handlerCalls).toBeGreaterThan(0);
  }
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...payloads), mutations, async (payload, edits) => {
      const result = await open(applyMutations(payload, edits));
      if (!result.ok) expectSafeMessage(result.reason);
      expect(handlerCalls).toBeLessThanOrEqual(MAX_HANDLER_CALLS);
    }),
    { numRuns },
  );
});
