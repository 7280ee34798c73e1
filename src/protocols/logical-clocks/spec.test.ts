import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { apply, crash, cut, invoke, restart, runWithFaults } from '../time/run-faults.fixture';
import pizzaLogs from './scenarios/lamport';

const unlock = invoke('kitchen', 1300, 'notify', 'door');

it.each([
  ['ok: Every line comes after its cause.', [crash('payment', 700), restart('payment', 800)]],
  ['ok: Every line comes after its cause.', [crash('payment', 0, 'lost'), restart('payment', 10)]],
  ['violated: The log never gets 2 lines, such as “taco paid”.', [crash('payment', 700)]],
  ['degraded: The log is missing “door opened”.', [crash('door', 0)]],
  ['degraded: A message from Kitchen didn’t reach Door.', [cut('kitchen', 'door'), unlock]],
  ['violated: 1 log line was written and then lost.', [crash('shop', 700, 'lost'), restart('shop', 800)]],
] as const)('sorted by number %#: %s', async (line, faults) => {
  expect((await runWithFaults(pizzaLogs, { sort: 'number' }, faults)).line).toBe(line);
});

it('keeps a number that it has only received across a restart', async () => {
  const { numbers } = await runWithFaults(pizzaLogs, {}, [
    unlock,
    crash('door', 1400),
    restart('door', 1500),
  ]);
  expect(numbers['number of door']).toBe(5);
});

it('reports a server’s own lines that a clock step has reordered', async () => {
  const step = apply(800, { verb: 'clock', node: nodeId('shop'), stepUs: -600_000 });
  const { text } = await runWithFaults(pizzaLogs, { 'payment-clock': 0 }, [step]);
  expect(text).toBe('The log says: taco ordered, then pizza ordered.');
});

it.each([
  ['Payment’s clock was 200 ms slow, and the events were really 40 ms apart.', {}, []],
  ['Payment’s clock was 100 ms fast, and the events were really 40 ms apart.', { 'payment-clock': 100 }, []],
  ['Payment’s clock was 30 ms slow, but the lines were 40 ms apart.', { 'payment-clock': -30 }, []],
  ['All clocks agreed.', { 'payment-clock': 0 }, []],
  ['Each server counted on from the number that it received.', { sort: 'number' }, []],
  ['The link Shop–Payment is cut, and a lost message is never sent again.', {}, [cut('shop', 'payment')]],
] as const)('explains: %s', async (why, knobs, faults) => {
  expect((await runWithFaults(pizzaLogs, knobs, faults)).why).toBe(why);
});
