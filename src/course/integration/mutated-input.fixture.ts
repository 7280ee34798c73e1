/**
 * Property tests that inject hostile values into valid links and history files. Limits are on work, not on
 * time.
 */

import fc from 'fast-check';
import { strToU8, zlibSync } from 'fflate';
import { expect } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { escapeInvisible } from '#/engine/history-formats/escape-invisible';
import { parseInput } from '#/engine/history-formats/parse-input';
import { buildConfig } from '#/engine/scenario/build-config';
import { toBase64 } from '#/engine/share-links/base64';
import { openLink } from '#/engine/share-links/open';
import { createPayload } from '#/engine/share-links/payload';
import { Recording } from '#/engine/sim';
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
    if (node) recording.applyCommand(recording.frontier(), 60_000, { verb: 'pause', node: node.id });
    recording.advance(200_000);
    const index = recording.frontier();
    const { seed, workload = [] } = scenario;
    const params = { ...module.protocol.params, ...scenario.params };
    const variant = { seed, params, script: [], workload };
    return createPayload({ scenario, module, variant, recording, index, at: 200_000 });
  }),
);

/** Extreme numbers, JavaScript built-in names, long or control-character strings, and arbitrary JSON. */
const hostileValue = fc.oneof(
  fc.constantFrom<unknown>(
    0,
    1,
    -1,
    0.5,
    1e9,
    1e12,
    9_007_199_254_740_992,
    1e308,
    true,
    false,
    null,
    '',
    [],
    {},
  ),
  fc.constantFrom(
    'constructor',
    '__proto__',
    'toString',
    '\u202e\u001b[2J',
    'W'.repeat(5_000),
    'tm',
    'alice',
  ),
  fc.jsonValue({ maxDepth: 3 }),
);

/** Returns a copy of `data` with `value` at a path of key indexes, one per level. */
function setAtPath(data: unknown, [at = 0, ...rest]: readonly number[], value: unknown): unknown {
  if (data === null || typeof data !== 'object' || Object.keys(data).length === 0) return value;
  const keys = Object.keys(data);
  const key = keys[at % keys.length] as string;
  const child = rest.length === 0 ? value : setAtPath((data as Record<string, unknown>)[key], rest, value);
  if (Array.isArray(data)) return data.map((item, i) => (String(i) === key ? child : item));
  return { ...data, [key]: child };
}
const mutations = fc.array(fc.tuple(fc.array(fc.nat(40), { minLength: 1, maxLength: 6 }), hostileValue), {
  minLength: 1,
  maxLength: 3,
});
const applyMutations = (data: unknown, edits: readonly (readonly [readonly number[], unknown])[]): unknown =>
  edits.reduce((current, [path, value]) => setAtPath(current, path, value), data);

/** Asserts that an error message is a sentence of bounded length without control characters. */
function expectSafeMessage(reason: string): void {
  expect(reason).toMatch(/^[^\s].*[.?)]$/su);
  expect(escapeInvisible(reason)).toBe(reason);
  expect(reason.length).toBeLessThan(8_000);
}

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

export async function fuzzLinks(numRuns: number): Promise<void> {
  let handlerCalls = 0;
  const load = async (name: string) =>
    withHandlerCounter(await loadProtocol(name), () => void handlerCalls++);
  const open = (payload: unknown) => {
    handlerCalls = 0;
    const packed = zlibSync(strToU8(JSON.stringify(payload))).slice(2, -4);
    return openLink(`#s=v2.${toBase64(packed)}`, content, load);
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
}

const history = {
  name: 'a history',
  initial: null,
  ops: [
    { process: 'a', type: 'write', value: 1, start: 0, end: 1 },
    { process: 'b', type: 'read', value: 1, start: 2, end: 3 },
    { process: 'b', type: 'cas', value: [1, 2], start: 4, end: null },
  ],
};
const jepsenLog = 'INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n';

export const fuzzHistoryFiles = async (numRuns: number): Promise<void> =>
  fc.assert(
    fc.property(mutations, fc.nat(jepsenLog.length), fc.string({ maxLength: 20 }), (edits, at, junk) => {
      const files = [
        JSON.stringify(applyMutations(history, edits)),
        jepsenLog.slice(0, at) + junk + jepsenLog.slice(at),
      ];
      for (const text of files) {
        const result = parseInput(text);
        if (!result.ok) expectSafeMessage(result.reason);
        else expect(escapeInvisible(JSON.stringify(result))).toBe(JSON.stringify(result));
      }
    }),
    { numRuns },
  );
