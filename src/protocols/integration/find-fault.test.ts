import { expect, it } from 'vitest';
import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getNodeLinks } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { extractHistory, nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import sharding from '../sharding/scenarios/sharding';

const scenario = schema.parse(sharding);
const getLinks = (shard: string) => getNodeLinks(scenario, nodeId('app'), nodeId(shard));
const { history } = simulateFullRun(scenario, await loadProtocol(scenario.protocol), {}, [
  { at: 100, command: { verb: 'rule', links: getLinks('shard1'), rules: { delayUs: 50 } } },
  { at: 200, command: { verb: 'cut', links: getLinks('shard1') } },
  { at: 300, command: { verb: 'heal', links: getLinks('shard1') } },
  { at: 400, command: { verb: 'crash', node: nodeId('shard2'), disk: 'kept' } },
]);

it.each([
  ['prefers a repaired cut to a delay', 'shard1', 250, 0, 'the link app–shard1 was cut'],
  ['ignores a cut that had ended', 'shard1', 350, 0, 'the link app–shard1 is slow'],
  ['ignores a short delay', 'shard1', 350, 60, null],
  ['ignores other links, and a later crash', 'shard2', 250, 0, null],
  ['finds a crash during the request', 'shard2', 395, 0, 'shard2 is down'],
])('%s', (_, shard, startedAt, minDelayUs, expected) => {
  const fault = findFault(
    extractHistory(history),
    ['app', shard],
    { startedAt, endedAt: startedAt + 10 },
    minDelayUs,
  );
  expect(fault && formatFault({ getName: String }, fault)).toBe(expected);
});
