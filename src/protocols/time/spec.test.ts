import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { apply, crash, cut, restart, runWithFaults } from './run-faults.fixture';
import cancelledOrder from './scenarios/central-time';
import replicatedLamp from './scenarios/clocks';
import ntp from './scenarios/ntp';

it.each([
  ['ok: The lamp is off, as Ann wanted.', {}, []],
  ['violated: The lamp is still on. Ann was told it’s off.', { 'b-clock': -120 }, []],
  ['degraded: No server saved “on”, and Ann got no answer.', {}, [cut('ann', 'A')]],
  ['degraded: The servers disagree: A has “on”, B has “off”.', {}, [cut('A', 'B')]],
  ['ok: Every server has “off”.', {}, [crash('ann', 430), restart('ann', 450)]],
  [
    'violated: “off” was confirmed, but no server has it any more.',
    {},
    [cut('A', 'B'), crash('B', 600, 'lost')],
  ],
] as const)('lamp %#: %s', async (line, knobs, faults) => {
  expect((await runWithFaults(replicatedLamp, { 'b-clock': 0, ...knobs }, faults)).line).toBe(line);
});

it.each([
  ['violated: An unpaid pizza gets baked. Saving took 6 ms.', {}, []],
  ['ok: The order is cancelled. Saving took 20 ms.', { wait: 14 }, []],
  ['degraded: No server saved “ordered”, and Shop got no answer.', {}, [cut('shop', 'A')]],
  [
    'degraded: No server saved “ordered”, and Shop got no answer.',
    { timestamps: 'oracle' },
    [crash('time', 0)],
  ],
  ['ok: Every server has “ordered”.', { wait: 14 }, [crash('bank', 0)]],
] as const)('order %#: %s', async (line, knobs, faults) => {
  expect((await runWithFaults(cancelledOrder, knobs, faults)).line).toBe(line);
});

it.each([
  ['The clocks were 100 ms apart, but the writes only 60 ms apart.', replicatedLamp, {}, []],
  ['The two clocks agreed.', replicatedLamp, { 'a-clock': -100 }, []],
  ['Both timestamps came from one clock: A’s.', replicatedLamp, { 'both-replicas': false }, []],
  [
    'The servers haven’t synced, because the link A–B is cut.',
    replicatedLamp,
    { 'b-clock': 0 },
    [cut('A', 'B')],
  ],
  ['The write is sent only once, and the link Ann–B is cut.', replicatedLamp, {}, [cut('ann', 'B')]],
  [
    'Server B hadn’t heard of the first timestamp, so it used its own clock.',
    cancelledOrder,
    { timestamps: 'hybrid' },
    [],
  ],
  ['The clocks were 14 ms apart, and the wait was only 4 ms.', cancelledOrder, { wait: 4 }, []],
  [
    'The clocks were 14 ms apart, more than the wait, so the right order was luck.',
    cancelledOrder,
    { wait: 8 },
    [],
  ],
  ['The clocks were 14 ms apart, and the wait of 14 ms covered that.', cancelledOrder, { wait: 14 }, []],
  ['Server A crashed before it stored the write.', cancelledOrder, { wait: 14 }, [crash('A', 30)]],
  [
    'Server A can’t save without a timestamp, and it got none.',
    cancelledOrder,
    { timestamps: 'oracle' },
    [crash('time', 30)],
  ],
] as const)('explains: %s', async (why, scenario, knobs, faults) => {
  expect((await runWithFaults(scenario, knobs, faults)).why).toBe(why);
});

it('names the bound that commit wait assumes', async () => {
  expect((await runWithFaults(cancelledOrder, { wait: 14, error: 20 }, [])).why).toBe(
    'The clocks were 40 ms apart, and the wait was only 14 ms.',
  );
});

it('keeps a client’s hybrid timestamp across a restart', async () => {
  const [on, off] = replicatedLamp.workload ?? [];
  // A restarted client starts at its home replica again, so the read moves its next write to B.
  const workload = [on, { at: 455_000, node: 'ann', op: { f: 'read' } }, off];
  const scenario = {
    ...replicatedLamp,
    workload,
    params: { ...replicatedLamp.params, timestamps: 'hybrid' },
  };
  const knobs = { 'a-clock': 300, 'b-clock': 0, 'replication-delay': 400 };
  const faults = [cut('ann', 'A', 445), crash('ann', 445), restart('ann', 450)];
  const { text } = await runWithFaults(
    { ...scenario, params: { ...scenario.params, timeoutUs: 50_000 } },
    knobs,
    faults,
  );
  expect(text).toBe('1 of 3 requests got no answer.');
});

it.each([
  ['violated: Server A’s wall clock measured 40 ms as −20 ms.', {}, []],
  ['degraded: Server B’s clock is the furthest off: 129 ms slow.', { discipline: 'off' }, []],
  ['ok: Every running clock is within 1 ms of the time server.', {}, [crash('A', 0)]],
  ['ok: Every clock is within 1 ms of the time server.', { 'request-delay': 0, 'reply-delay': 0 }, []],
] as const)('ntp %#: %s', async (line, knobs, faults) => {
  expect((await runWithFaults(ntp, knobs, faults)).line).toBe(line);
});

it('finds no harm in the jump that a repair gives two equally fast clocks', async () => {
  const knobs = { 'a-clock': 300, 'b-clock': 300, gap: 100 };
  const { status } = await runWithFaults(replicatedLamp, knobs, [
    apply(450, { verb: 'pause', node: nodeId('ann') }),
  ]);
  expect(status).toBe('degraded');
});
