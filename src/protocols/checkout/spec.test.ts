import { describe, expect, it } from 'vitest';
import { formatStatus } from '#/engine/results/format-result';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import lampShop from './scenarios/outbox';
import busyShop from './scenarios/starting-small';

const module = await loadProtocol('checkout');

type Knobs = Variant['knobs'];
type Case = [title: string, knobs: Knobs, commands: readonly TimedCommand[], expected: string];

const simulate = (scenario: Scenario, knobs: Knobs, commands: readonly TimedCommand[]) =>
  getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands));

const reboot = (node: string, atMs: number, disk: 'kept' | 'lost' = 'kept'): TimedCommand[] => [
  { at: atMs * 1000, command: { verb: 'crash', node: nodeId(node), disk } },
  { at: atMs * 1000, command: { verb: 'restart', node: nodeId(node) } },
];

describe('the small shop', () => {
  const scenario = schema.parse(lampShop) as Scenario;
  const outbox = { notification: 'outbox', down: 0 };
  const safeOutbox = { ...outbox, deduplicates: true };
  const allSent = '4 orders saved, 4 parcels sent.';
  const oneRepeat = 'violated: wrong: 4 orders saved, 5 parcels sent. 1 parcel was a repeat.';

  it.each<Case>([
    ['no crash', { down: 0 }, [], `ok: ${allSent}`],
    ['a crash after saving', {}, [], 'violated: lost: 1 parcel will never ship.'],
    [
      'a crash before saving',
      { notification: 'before saving' },
      [],
      'violated: wrong: 3 orders saved, 4 parcels sent. 1 parcel had no order.',
    ],
    [
      'a crash with an outbox',
      { notification: 'outbox' },
      [],
      `degraded: ${allSent} 1 customer got no answer.`,
    ],
    [
      'customers who are down',
      outbox,
      reboot('customers', 350).slice(0, 1),
      'ok: 1 order saved, 1 parcel sent.',
    ],
    ['a crash before the acknowledgement', outbox, reboot('shop', 600), oneRepeat],
    ['an ignored repeat', safeOutbox, reboot('shop', 600), `ok: ${allSent}`],
    ['a lossy link', { ...safeOutbox, lost: 50 }, [], `ok: ${allSent}`],
    ['new order numbers after a restart', safeOutbox, reboot('customers', 900), `ok: ${allSent}`],
    ['parcels sent before a disk was lost', safeOutbox, reboot('warehouse', 900, 'lost'), `ok: ${allSent}`],
    [
      'lost orders',
      safeOutbox,
      reboot('shop', 900, 'lost'),
      'violated: wrong: The shop lost 1 order that it had confirmed.',
    ],
  ])('judges %s', (_, knobs, commands, expected) => {
    const result = simulate(scenario, knobs, commands);
    expect(`${formatStatus(result)}: ${result.text}`).toBe(expected);
  });

  it('counts parcels and unanswered customers under different names', () => {
    expect(simulate(scenario, {}, reboot('warehouse', 0).slice(0, 1))).toMatchObject({
      text: '4 parcels will never ship.',
      requests: { total: 4, unanswered: 1 },
    });
  });
});

describe('the busy shop', () => {
  const scenario = schema.parse({ ...busyShop, spec: 'dashboard' }) as Scenario;
  const fault = (node: string, kind: NodeFault, atUs = 15_000_000) =>
    getFaultCommands(scenario, nodeId(node), kind, atUs);
  const noOutbox = { incident: 'full link', timeouts: true, retries: true, breaker: true, review: true };
  const outbox = { ...noOutbox, outbox: true };
  const calm = { ...outbox, incident: 'none' };
  const healthy = 'ok: 90 paid, and no parcel is missing.';

  it.each<Case>([
    ['lost replies', {}, [], 'violated: wrong: The shop stopped, and 1 customer paid twice.'],
    ['a full link', noOutbox, [], 'violated: lost: 12 paid parcels will never ship.'],
    ['a full link with an outbox', outbox, [], healthy],
    [
      'a warehouse restart',
      noOutbox,
      fault('warehouse', 'restart'),
      'violated: lost: 20 paid parcels will never ship.',
    ],
    ['a warehouse restart with an outbox', outbox, fault('warehouse', 'restart'), healthy],
    [
      'a payments crash',
      outbox,
      fault('payments', 'crash'),
      'degraded: For 21 s, most customers couldn’t buy. 52 saw an error.',
    ],
    [
      'a warehouse that stays down',
      outbox,
      fault('warehouse', 'crash'),
      'degraded: 53 parcels wait in the outbox.',
    ],
    [
      'a crash between charging and saving',
      outbox,
      fault('shop', 'crash'),
      'violated: lost: 1 paid parcel will never ship. 53 got no answer.',
    ],
    [
      'workers without timeouts',
      { incident: 'none' },
      fault('payments', 'restart'),
      'violated: stuck: The shop stopped. Every worker will wait forever.',
    ],
    ['a crowd that resumes', calm, fault('train', 'restart'), 'ok: 88 paid, and no parcel is missing.'],
    ['parcels sent before a disk was lost', calm, reboot('warehouse', 15_200, 'lost'), healthy],
    [
      'charges made before a disk was lost',
      calm,
      reboot('payments', 15_200, 'lost'),
      'violated: wrong: Payments lost its record of 38 charges.',
    ],
  ])('judges %s', (_, knobs, commands, expected) => {
    const result = simulate(scenario, knobs, commands);
    expect(`${formatStatus(result)}: ${result.text}`).toBe(expected);
  });

  it('names the charges without a parcel', () => {
    const { harmed } = simulate(scenario, noOutbox, []);
    expect(harmed).toMatchObject(Array(12).fill({ name: 'charges' }));
  });

  const getDashboard = (commands: readonly TimedCommand[]) =>
    simulate(scenario, noOutbox, commands).properties.flatMap(({ property, verdict }) =>
      ['nobody sees an error', 'answers are fast'].includes(property) ? [verdict] : [],
    );

  it('has a green dashboard while parcels are missing', () => expect(getDashboard([])).toEqual(['ok', 'ok']));

  it.each([0, 15_000_000, 35_500_000])('has a red dashboard if the shop crashes at %i µs', (atUs) => {
    expect(getDashboard(fault('shop', 'crash', atUs))).toEqual(['violated', 'violated']);
  });

  it.each([8_000, 17_000])('finds the new payments address despite a restart at %i ms', (atMs) => {
    const { numbers } = simulate(scenario, { ...outbox, incident: 'new address' }, reboot('shop', atMs));
    expect(numbers.paid).toBeGreaterThan(55);
  });

  it('doesn’t take a receipt from before a restart for another customer’s', () => {
    const receipt = { from: nodeId('payments'), to: nodeId('shop'), kind: 'receipt', nth: 1 };
    const charge = { from: nodeId('shop'), to: nodeId('payments'), kind: 'charge', nth: 2 };
    const { numbers } = simulate(scenario, { incident: 'none' }, [
      { at: 210_000, command: { verb: 'delay', message: receipt, byUs: 350_000 } },
      ...reboot('shop', 300),
      { at: 530_000, command: { verb: 'drop', message: charge } },
    ]);
    // The second customer's card is charged only when the order is submitted again.
    expect(numbers).toMatchObject({ paid: 90, shipped: 90, timeouts: 2 });
  });

  it('frees the worker of a duplicated page request', () => {
    const commands = [1, 2, 3, 4].map(
      (nth): TimedCommand => ({
        at: nth * 200_000 - 140_000,
        command: {
          verb: 'duplicate',
          message: { from: nodeId('customers'), to: nodeId('shop'), kind: 'page', nth },
        },
      }),
    );
    expect(simulate(scenario, calm, commands).status).toBe('ok');
  });
});

it.each([
  ['timeouts', 'replies lost', 'the shop is open'],
  ['retries', 'replies lost', 'everybody pays once'],
  ['breaker', 'no payments', 'no needless calls'],
  ['outbox', 'full link', 'one parcel per payment'],
  ['review', 'new address', 'the shop is open'],
])('needs the safeguard %s in the incident “%s”', (safeguard, incident, property) => {
  const scenario = schema.parse(busyShop) as Scenario;
  const all = { timeouts: true, retries: true, breaker: true, outbox: true, review: true, incident };
  const holds = (knobs: Knobs) =>
    getResult(scenario, module, runToEnd(scenario, module, { knobs })).properties.find(
      (other) => other.property === property,
    )?.verdict === 'ok';
  expect([holds(all), holds({ ...all, [safeguard]: false })]).toEqual([true, false]);
});
