/** Valid links and files with hostile values put into them, and what must come of each. The limit is on work, not on time. */

import fc from 'fast-check';
import { strToU8, zlibSync } from 'fflate';
import { expect } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { readCatalogue } from '#/course/catalogue/read';
import { openText } from '#/history/open';
import { visible } from '#/history/visible';
import { loadProtocol, type ProtocolModule } from '#/protocols';
import { Recording } from '#/sim';
import { worldConfig } from '../build';
import { toBase64 } from './base64';
import { openLink } from './open';
import { payloadOf } from './payload';

const names = ['home', 'call', 'register', 'two-phase-commit'] as const;
const found = await Promise.all(
  names.map(async (name) => ({ from: name, data: await scenarioLoaders[name]() })),
);
const { catalogue } = readCatalogue({ lessons: [], scenarios: found });

const payloads = await Promise.all(
  Object.values(catalogue.scenarios).map(async (scenario) => {
    const module = await loadProtocol(scenario.protocol);
    const recording = new Recording(worldConfig(scenario, module), module.protocol);
    recording.advance(0, 60_000);
    const [node] = scenario.nodes;
    if (node) recording.act(0, recording.frontier(0), 60_000, { verb: 'pause', node: node.id });
    recording.advance(0, 200_000);
    const index = recording.frontier(0);
    const { seed, workload = [] } = scenario;
    const params = { ...module.protocol.params, ...scenario.params };
    const variant = { seed, params, script: [], workload };
    return payloadOf({ scenario, module, variant, recording, branch: 0, index, at: 200_000 });
  }),
);

/** What breaks things: the ends of numbers, names of the language, long and odd texts, and what is no value of the kind. */
const hostile = fc.oneof(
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

/** Puts a value somewhere into plain data: the place is chosen by numbers, one for each level. */
function put(into: unknown, [at = 0, ...rest]: readonly number[], value: unknown): unknown {
  if (into === null || typeof into !== 'object' || Object.keys(into).length === 0) return value;
  const keys = Object.keys(into);
  const key = keys[at % keys.length] as string;
  const within = rest.length === 0 ? value : put((into as Record<string, unknown>)[key], rest, value);
  if (Array.isArray(into)) return into.map((item, i) => (String(i) === key ? within : item));
  return { ...into, [key]: within };
}
const changes = fc.array(fc.tuple(fc.array(fc.nat(40), { minLength: 1, maxLength: 6 }), hostile), {
  minLength: 1,
  maxLength: 3,
});
const mangled = (data: unknown, all: readonly (readonly [readonly number[], unknown])[]): unknown =>
  all.reduce((before, [place, value]) => put(before, place, value), data);

/** A sentence that changes nothing about how the rest is shown, and is short enough to be read. */
function isSaid(reason: string): void {
  expect(reason).toMatch(/^[^\s].*[.?)]$/su);
  expect(visible(reason)).toBe(reason);
  expect(reason.length).toBeLessThan(8_000);
}

/** A run is replayed up to 20,000 events, and looked at again from a checkpoint to see whether it came out the same. */
const MOST_HANDLED = 50_000;

/** The same protocol, counting how often its nodes have something to do. */
function counting(module: ProtocolModule, count: () => void): ProtocolModule {
  const counted = <F>(handler: F): F =>
    typeof handler !== 'function'
      ? handler
      : (((...given: unknown[]) => {
          count();
          return handler(...given);
        }) as F);
  const roles = Object.entries(module.protocol.roles).map(([name, role]) => [
    name,
    {
      ...role,
      init: counted(role.init),
      onMessage: counted(role.onMessage),
      onTimer: counted(role.onTimer),
      onInvoke: counted(role.onInvoke),
    },
  ]);
  return { ...module, protocol: { ...module.protocol, roles: Object.fromEntries(roles) } };
}

export async function everyLinkAnswers(numRuns: number): Promise<void> {
  let handled = 0;
  const load = async (name: string) => counting(await loadProtocol(name), () => void handled++);
  const open = (payload: unknown) => {
    handled = 0;
    const packed = zlibSync(strToU8(JSON.stringify(payload))).slice(2, -4);
    return openLink(`#s=v1.${toBase64(packed)}`, catalogue, load);
  };
  for (const payload of payloads) {
    await open(payload);
    expect(handled).toBeGreaterThan(0);
  }
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...payloads), changes, async (payload, all) => {
      const opened = await open(mangled(payload, all));
      if (!opened.ok) isSaid(opened.reason);
      expect(handled).toBeLessThanOrEqual(MOST_HANDLED);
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
const log = 'a {"a":1}\nbegins\nb {"a":1,"b":1}\nhears of it\n';

export const everyFileAnswers = async (numRuns: number): Promise<void> =>
  fc.assert(
    fc.property(changes, fc.nat(log.length), fc.string({ maxLength: 20 }), (all, at, junk) => {
      const files = [JSON.stringify(mangled(history, all)), log.slice(0, at) + junk + log.slice(at)];
      for (const text of files) {
        const opened = openText(text);
        if (!opened.ok) isSaid(opened.reason);
        else expect(visible(JSON.stringify(opened))).toBe(JSON.stringify(opened));
      }
    }),
    { numRuns },
  );
