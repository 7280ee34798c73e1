/** Results under faults that the scenarios don't script. */

import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

type Knobs = NonNullable<Variant['knobs']>;
type CommandBuilder = (scenario: Scenario) => readonly TimedCommand[];
/** The title, settings and steps of a run, and its expected status and sentence. */
type Case = readonly [string, Knobs, readonly CommandBuilder[], string];

const fault =
  (kind: NodeFault, node: string, atMs: number): CommandBuilder =>
  (scenario) =>
    getFaultCommands(scenario, nodeId(node), kind, atMs * 1000);
const reboot =
  (node: string, atMs: number, disk: 'kept' | 'lost' = 'kept'): CommandBuilder =>
  () => [
    { at: atMs * 1000, command: { verb: 'crash', node: nodeId(node), disk } },
    { at: atMs * 1000, command: { verb: 'restart', node: nodeId(node) } },
  ];
const wipe = (node: string, atMs: number) => reboot(node, atMs, 'lost');
const invoke =
  (node: string, f: string, atMs: number, value: number | null = null): CommandBuilder =>
  () => [{ at: atMs * 1000, command: { verb: 'invoke', node: nodeId(node), op: { f, value } } }];

const deduplicated = { deduplication: 'with the work', lost: 0 };
const atomic = { 'saves-key': 'with the work', crashes: false, 'no-receipts': 0.3 };
const plainText = { encrypt: false, attack: 'read' };

// biome-ignore format: one case per line
const CASES = {
  'network-is-reliable': [
    ['counts the customers of an app that is down from the start', {}, [fault('crash', 'app', 0)], 'degraded: 0 orders, 0 pizzas. 6 of 6 customers stay hungry.'],
    ['counts an order that the app forgot to repeat', {}, [fault('crash', 'app', 150)], 'degraded: 3 orders, 2 pizzas. 4 of 6 customers stay hungry.'],
    ['resumes with new order numbers', deduplicated, [reboot('app', 140)], 'ok: 6 orders, 6 pizzas. Every customer got one.'],
    ['reuses order numbers without its disk', deduplicated, [wipe('app', 140)], 'violated: 3 orders were confirmed, but never baked.'],
    ['counts pizzas on a lost disk', deduplicated, [wipe('kitchen', 5000)], 'ok: 6 orders, 6 pizzas. Every customer got one.'],
  ],
  'network-is-secure': [
    ['remembers a stolen card number', plainText, [reboot('router', 1000)], 'violated: Nora gets her pizza. You have her card number.'],
    ['promises no pizza from a crashed kitchen', plainText, [fault('crash', 'kitchen', 240)], 'violated: You have Nora’s card number.'],
    ['credits the MAC', { encrypt: true, mac: true, attack: 'flip' }, [], 'degraded: Sam rejected the changed order. Nora gets no pizza.'],
    ['doesn’t mistake a lost session key for an attack', { encrypt: true, mac: true, attack: 'none' }, [reboot('kitchen', 240)], 'degraded: The card number stayed secret, but Nora gets no pizza.'],
  ],
  'topology-does-not-change': [
    ['counts orders to a crashed old kitchen', { 'grace-period': 12 }, [fault('crash', 'old', 8000)], 'degraded: 43 orders: 30 baked, 11 not baked, 2 just placed.'],
    ['keeps the grace period after a restart', { 'grace-period': 12 }, [reboot('old', 9000)], 'ok: No order was misdirected. It took 9 lookups.'],
    ['is stuck without the new address', {}, [wipe('book', 10_000)], 'violated: The new address is lost. Orders go to the hairdresser.'],
    ['counts orders that found no address', {}, [fault('partition', 'book', 9000)], 'degraded: 20 orders got no answer, and 11 went to the hairdresser.'],
    ['remembers misdirected orders', {}, [reboot('old', 20_000)], 'degraded: 11 orders went to the hairdresser, for 8 s after the move.'],
  ],
  'one-administrator': [
    ['counts orders to a crashed kitchen', {}, [fault('crash', 'kitchen', 0)], 'degraded: 16 of 16 orders got no answer.'],
    ['ends the dual read after a restart', { 'dual-read': 4 }, [reboot('kitchen', 4000)], 'violated: 1 pizza had no address, and nobody saw an error.'],
    ['mentions no errors only if there were none', {}, [fault('partition', 'web', 7000)], 'violated: 8 pizzas had no address, and 3 orders got no answer.'],
  ],
  'network-is-homogeneous': [
    ['puts a long outage first', {}, [fault('crash', 'kitchen', 700)], 'degraded: 9 of 12 orders got no answer. 1 false alarm.'],
    ['reports a late alarm', { timeout: 2000 }, [], 'degraded: Late alarm: after the crash, the office waited 2 s.'],
    ['is degraded by the crash itself', { 'timeout-mode': 'adaptive' }, [], 'degraded: No false alarm. After the crash, the office waited 23 ms.'],
  ],
  'idempotency-keys': [
    ['counts a charge on a lost disk', atomic, [wipe('till', 205)], 'violated: Nora paid $20 for a $10 pizza.'],
    ['doesn’t blame the service for a crashed phone', atomic, [fault('crash', 'phone', 100)], 'ok: Nora paid $10 for a $10 pizza.'],
    ['uses a new key after a restart', atomic, [reboot('phone', 1000), invoke('phone', 'pay', 1100, 10)], 'ok: Nora paid $20 for 2 pizzas.'],
  ],
  'optimistic-ui': [
    ['has nothing to check if the phone is down', {}, [fault('crash', 'phone', 0)], 'untested: No work was done, so there is nothing to check.'],
    ['reports a confirmed comment that is lost', { 'no-signal': 0 }, [wipe('server', 1000)], 'violated: The server confirmed your comment, but lost it.'],
    ['accepts “not sent” after the server lost the comment', {}, [wipe('server', 500)], 'degraded: Your phone says “not sent”, and that’s true.'],
    ['accepts a refusal', { 'no-signal': 0 }, [invoke('server', 'move out', 0)], 'ok: Your phone says “refused”, and that’s true.'],
  ],
} satisfies Record<string, readonly Case[]>;

// biome-ignore format: one case per line
const REASONS: readonly (readonly [scenario: string, Knobs, readonly CommandBuilder[], string])[] = [
  ['network-is-reliable', {}, [fault('partition', 'app', 0)], 'No answer came in time: the link App–Sam is cut.'],
  ['network-is-reliable', { lost: 0 }, [fault('crash', 'app', 150)], 'App is down. It has forgotten its orders, and places no more.'],
  ['network-is-secure', { attack: 'none' }, [fault('crash', 'router', 240)], 'No answer came in time: Router is down.'],
  ['network-is-secure', { attack: 'none' }, [reboot('kitchen', 240)], 'No answer came in time: Sam was down.'],
  ['topology-does-not-change', { 'book-down': 5 }, [], 'The address book was down, and a phone without a copy can’t order.'],
  ['topology-does-not-change', { 'grace-period': 12 }, [fault('partition', 'new', 9000), fault('crash', 'old', 19_000)], 'No answer came in time: Oak St is cut off.'],
  ['topology-does-not-change', { 'grace-period': 15 }, [() => [{ at: 22_800_001, command: { verb: 'crash', node: nodeId('ben'), disk: 'kept' } }, { at: 26_800_001, command: { verb: 'restart', node: nodeId('ben') } }]], 'Ben was down for a while, and placed no orders then.'],
  ['one-administrator', { 'kitchen-deploys': 6 }, [], 'An old order was still on its way when Sam stopped reading “address”.'],
  ['one-administrator', { 'kitchen-deploys': 8 }, [], 'An app wrote “deliverTo” before Sam could read it.'],
  ['network-is-homogeneous', { timeout: 200 }, [], 'An answer to the train took 380 ms, but its app gave up after 200 ms.'],
];

it.each(REASONS)('explains %s with %j', async (name, knobs, steps, expected) => {
  const scenario = await loadScenario(name);
  const module = await loadProtocol(scenario.protocol);
  const commands = steps.flatMap((step) => step(scenario));
  expect(getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands)).why).toBe(
    expected,
  );
});

describe.each(Object.keys(CASES) as (keyof typeof CASES)[])('%s', (name) => {
  it.each<Case>(CASES[name])('%s', async (_, knobs, steps, expected) => {
    const scenario = await loadScenario(name);
    const module = await loadProtocol(scenario.protocol);
    const commands = steps.flatMap((step) => step(scenario));
    const { status, text } = getResult(
      scenario,
      module,
      simulateFullRun(scenario, module, { knobs }, commands),
    );
    expect(`${status}: ${text}`).toBe(expected);
  });
});
