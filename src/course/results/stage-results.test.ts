/** What the stage says after faults that no lesson asks for, and that its oracle catches the false versions. */

import { expect, it } from 'vitest';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { formatReason, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { type Command, nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { getLessonScenario } from './lesson-results.fixture';
import { StageOracle } from './stage-oracle.fixture';

const crash = (node: string): Command => ({ verb: 'crash', node: nodeId(node), disk: 'kept' });
const getLinks = (node: string, ...peers: string[]) =>
  peers.flatMap((peer) => [
    { from: nodeId(node), to: nodeId(peer) },
    { from: nodeId(peer), to: nodeId(node) },
  ]);

async function play(slug: string, command: Command, knobs = {}, at?: number) {
  const scenario = getLessonScenario(slug);
  const module = await loadProtocol(scenario.protocol);
  const commands = [{ at: at ?? getFaultDefaults(scenario).atUs, command }];
  const trial = { variant: { knobs }, commands };
  const result = getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands));
  expect(new StageOracle(scenario, module).check(trial)).toEqual([]);
  return {
    said: `${result.status}: ${result.text} ${formatReason(result)}`,
    /** What the oracle finds if the stage shows the repaired run's result instead. */
    plainErrors: new StageOracle(
      scenario,
      module,
      () => judgeWithRepair(scenario, module, { knobs }, commands).result,
    )
      .check(trial)
      .join(),
  };
}

it('suggests a restart, and doesn’t report what would follow it', async () => {
  const { said, plainErrors } = await play('job-queues', crash('queue'));
  expect(said).toMatchInlineSnapshot(
    `"degraded: Ann has a book, but the job is still in the queue. The queue is down. Restart Queue and see."`,
  );
  expect(plainErrors).toContain('is in the future');
});

it('counts the users of an entry node that is down', async () => {
  const { said } = await play('sharding', crash('app'));
  expect(said).toMatchInlineSnapshot(
    `"degraded: 357 of 400 comments got no answer. While the app was down, it took no comments. Restart App and see."`,
  );
});

it('tells a stuck order from a broken backup, and suggests no restart that wouldn’t help', async () => {
  const { said } = await play('hybrid-clocks', crash('payment'), { timestamps: 'hybrid' });
  expect(said).toMatchInlineSnapshot(
    `"violated: The backup is consistent, but the order is stuck forever. Payment is down, and a lost message is never sent again."`,
  );
});

it('says why a majority without its leader can’t pay', async () => {
  const { said } = await play(
    'cap',
    { verb: 'cut', links: getLinks('A', 'B', 'C') },
    { policy: 'majority', cut: 0 },
    0,
  );
  expect(said).toMatchInlineSnapshot(
    `"degraded: Nothing was paid out. Alice and Bob got an error. Even a majority needs its leader: A is cut off, and this bank has no failover."`,
  );
});

it('accepts an alarm that follows a crash within the same microsecond', async () => {
  const loss: Command = { verb: 'rule', links: getLinks('monitor', 'A'), rules: { loss: 1 } };
  const { said } = await play('partial-failure', loss, { limit: 1 }, 375_000);
  expect(said).toMatchInlineSnapshot(
    `"degraded: 3 servers were declared dead. 2 of them were alive. Server B was paused and server C was cut off, which looks like a crash."`,
  );
});

it('stays red if a cut changes nothing about a lost order', async () => {
  const { said } = await play('outbox', { verb: 'cut', links: getLinks('shop', 'warehouse') }, {}, 7_900_000);
  expect(said).toMatch(/^violated: /);
});

const cut = (node: string, peer: string): Command => ({ verb: 'cut', links: getLinks(node, peer) });

it.each<[string, string, Record<string, string | number | boolean>, Record<number, Command>, string]>([
  [
    'doesn’t pass abandoned calls off as answered',
    'timeouts',
    { slowdown: 6, 'propagate-deadline': true },
    { 7000: crash('users') },
    'Of 291 calls, 19 got no answer and 60 an error.',
  ],
  [
    'knows that a delayed picture may have left the queue',
    'bandwidth-is-infinite',
    { picture: 300, link: 205 },
    { 70000: { verb: 'rule', links: getLinks('camera', 'tablet'), rules: { delayUs: 15_000_000 } } },
    'had to queue, and is still on its way',
  ],
  [
    'counts the pizza that a duplicate hides',
    'network-is-reliable',
    { lost: 60 },
    { 285: crash('app') },
    '1 is a duplicate, 1 is missing.',
  ],
  [
    'gives each of two harms its cause',
    'correct',
    { retries: false, outbox: true },
    { 26747: cut('shop', 'warehouse') },
    'ships again. Also, the link Shop–Warehouse is cut.',
  ],
  [
    'names the fault before the phone’s crash',
    'latency-is-zero',
    { strategy: 'parallel' },
    { 45: cut('phone', 'server'), 400: crash('phone') },
    'The link Nora–London is cut.',
  ],
  [
    'blames the cached address for orders to a crashed old kitchen',
    'topology-does-not-change',
    { 'address-ttl': 20 },
    { 6400: crash('old') },
    'Phones kept the old address after the move',
  ],
])('%s, in %s', async (_, slug, knobs, commandsByMs, expected) => {
  const scenario = getLessonScenario(slug);
  const module = await loadProtocol(scenario.protocol);
  const commands = Object.entries(commandsByMs).map(([ms, command]) => ({ at: Number(ms) * 1000, command }));
  const run = simulateFullRun(scenario, module, { knobs }, commands);
  const { text, why } = getResult(scenario, module, run);
  expect(`${text} ${why}`).toContain(expected);
  expect(new StageOracle(scenario, module).check({ variant: { knobs }, commands })).toEqual([]);
});
