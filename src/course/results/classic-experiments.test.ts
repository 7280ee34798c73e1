/** What a teacher would show with a partition, a delay or a crash ends on the stage as the lesson's article says. */

import { describe, expect, it } from 'vitest';
import { formatReason, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getNodeLinks, type TimedCommand } from '#/engine/scenario/faults';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { crashAt, restartAt } from '#/protocols/spec-results.fixture';
import { expectTrueResults, getLessonScenario } from './lesson-results.fixture';

function createExperiment(slug: string) {
  const scenario = getLessonScenario(slug);
  const getLinks = (node: string, peers: readonly string[]) =>
    peers.flatMap((peer) => getNodeLinks(scenario, nodeId(node), nodeId(peer)));
  return {
    /** Cuts a node off from its peers, and repairs the links later. */
    partition: (fromMs: number, toMs: number, node: string, ...peers: string[]): TimedCommand[] => [
      { at: fromMs * 1000, command: { verb: 'cut', links: getLinks(node, peers) } },
      { at: toMs * 1000, command: { verb: 'heal', links: getLinks(node, peers) } },
    ],
    delay: (delayMs: number, node: string, ...peers: string[]): TimedCommand[] => [
      { at: 0, command: { verb: 'rule', links: getLinks(node, peers), rules: { delayUs: delayMs * 1000 } } },
    ],
    /** Checks a run with the oracles, and returns "status: headline reason". */
    async play(knobs: NonNullable<Variant['knobs']>, commands: readonly TimedCommand[]): Promise<string> {
      await expectTrueResults(scenario, () => [{ variant: { knobs }, commands }]);
      const module = await loadProtocol(scenario.protocol);
      const run = simulateFullRun(scenario, module, { knobs }, commands);
      const result = getResult(scenario, module, run);
      return `${result.status}: ${result.text} ${formatReason(result)}`;
    },
  };
}

const outage = (fromMs: number, toMs: number, node: string) => [
  ...crashAt(fromMs, node),
  ...restartAt(toMs, node),
];

describe('cap', () => {
  const { partition, play } = createExperiment('cap');
  const cutOffLeader = partition(0, 0, 'A', 'B', 'C').slice(0, 1);

  it('says that a majority lacks its leader only if there is a majority', async () => {
    expect(await play({ policy: 'majority', cut: 0 }, cutOffLeader)).toContain('needs its leader');
    expect(await play({ policy: 'majority' }, cutOffLeader)).toContain('didn’t hear from a majority');
  });
});

describe('pacelc', () => {
  const { partition, play } = createExperiment('pacelc');

  it.each([
    ['write-quorum', outage(25, 4000, 'dublin')],
    ['read-quorum', partition(0, 4000, 'york', 'dublin', 'singapore')],
  ])('reaches a %s of 3 after a repair', async (knob, commands) => {
    expect(await play({ [knob]: 3 }, commands)).toMatch(/^ok: All customers saw \$12/);
  });
});

describe('causal', () => {
  const { delay, play } = createExperiment('causal');

  it('goes on until a very late message has arrived', async () => {
    expect(await play({}, delay(12_000, 'Ann', 'Bob'))).toMatch(/^ok: No answer came before its question/);
  });

  it('blames the crash of the phone that lacks the messages', async () => {
    const crashes = [...crashAt(3000, 'Cem'), ...crashAt(5600, 'Bob')];
    expect(await play({}, crashes)).toContain('missing on Cem’s phone. Cem’s phone is down.');
  });
});

describe('vector-clocks', () => {
  const { partition, delay, play } = createExperiment('vector-clocks');
  const vectors = { version: 'siblings' };

  it.each([
    ['a short partition', partition(0, 300, 'A', 'B', 'C')],
    ['a partition that is repaired at the end', partition(50, 2000, 'A', 'B', 'C')],
    ['a crash', outage(50, 2000, 'C')],
    ['a delay', delay(500, 'A', 'B', 'C')],
  ])('syncs after %s, and keeps both plans only with version vectors', async (_, commands) => {
    expect(await play(vectors, commands)).toContain('ok: All phones show 2 plans: pizza and sushi.');
    expect(await play({}, commands)).toContain('violated: The plan is sushi. Pizza is gone');
  });

  it('suggests the repair while Ann is cut off', async () => {
    const cut = partition(50, 2000, 'A', 'B', 'C').slice(0, 1);
    expect(await play(vectors, cut)).toMatch(/^degraded: .*Repair the network and see/);
  });
});

describe('clocks', () => {
  const { partition, play } = createExperiment('clocks');

  it.each([600, 5000])('keeps the later timestamp after a partition that ends at %i ms', async (toMs) => {
    const commands = partition(0, toMs, 'A', 'B');
    expect(await play({}, commands)).toContain('violated: The lamp is still on.');
    expect(await play({ 'b-clock': 0 }, commands)).toContain('ok: The lamp is off');
  });

  it('brings a restarted replica up to date', async () => {
    expect(await play({ 'b-clock': 0 }, outage(450, 600, 'A'))).toContain('ok: The lamp is off');
  });
});

describe('central-time', () => {
  const { partition, play } = createExperiment('central-time');

  it('orders the writes by commit wait, although A and B can’t talk', async () => {
    const commands = partition(0, 200, 'A', 'B');
    expect(await play({}, commands)).toContain('violated: An unpaid pizza gets baked.');
    expect(await play({ wait: 14 }, commands)).toContain('ok: The order is cancelled.');
  });
});

describe('byzantine', () => {
  const { partition, delay, play } = createExperiment('byzantine');

  it.each([
    ['down', outage(0, 500, 'A')],
    ['cut off', partition(0, 500, 'A', 'B', 'C')],
    ['slow', delay(500, 'A', 'B', 'C')],
  ])('reports silence, not a lie, if A was %s', async (_, commands) => {
    const result = await play({}, commands);
    expect(result).toContain('B and C don’t pay. No order came from A in time.');
    expect(result).not.toContain('lied');
  });

  it('lets four servers disagree if a cut comes on top of a lie', async () => {
    const result = await play({ 'fourth-server': true }, partition(0, 500, 'C', 'A', 'B', 'D'));
    expect(result).toContain('violated: B and D pay, and C doesn’t pay.');
  });
});

describe('sharding', () => {
  const { play } = createExperiment('sharding');

  it('blames the hot key for the rejections, although another shard crashed', async () => {
    const commands = outage(2500, 2800, 'shard2');
    expect(await play({}, commands)).toContain('The viral video overloaded Shard B. Also, Shard C was down.');
    expect(await play({ hot: 0 }, commands)).not.toContain('viral');
  });
});

describe('starting-small', () => {
  const { delay, play } = createExperiment('starting-small');

  it.each([1500, 3000])(
    'counts those who paid and saw an error if payments is %i ms away',
    async (delayMs) => {
      const result = await play({ timeouts: true, retries: true }, delay(delayMs, 'shop', 'payments'));
      expect(result).toMatch(
        /^\w+: \d\d (paid but saw an error|customers saw an error, but .*charged anyway)/,
      );
    },
  );
});

describe('circuit-breaker', () => {
  const { play } = createExperiment('circuit-breaker');

  it('counts the customers who came while the shop was down', async () => {
    expect(await play({}, outage(1000, 8000, 'shop'))).toMatch(
      /^degraded: 5\d % got a receipt.* Shop was down/,
    );
  });

  it('names a service that crashed twice only once', async () => {
    expect(await play({}, crashAt(11_000, 'payments'))).toContain(
      'Payments is down, and the shop kept calling.',
    );
  });
});

describe('retries', () => {
  const { partition, play } = createExperiment('retries');

  it('goes on until every phone is back after a short cut', async () => {
    expect(await play({}, partition(500, 1500, 'phones', 'service'))).toMatch(/The last was back .* was cut/);
  });
});

describe('timeouts', () => {
  const { delay, partition, play } = createExperiment('timeouts');

  it('saves users with a deadline only while the margin covers the network', async () => {
    const knobs = { 'propagate-deadline': true };
    expect(await play(knobs, delay(10, 'web', 'database'))).toMatch(/ [1-9]\d % served/);
    expect(await play(knobs, delay(200, 'web', 'database'))).toContain(
      ' 0 % served. The link Web–Database is slow.',
    );
  });

  it('blames the overload for the calls that failed before a late cut', async () => {
    expect(await play({}, partition(12_000, 13_000, 'web', 'database'))).toContain(
      ' 0 % served. The slow database couldn’t keep up. Also, the link Web–Database was cut.',
    );
  });
});

describe('failover', () => {
  const { play } = createExperiment('failover');

  it('says that the running primary waits, and not the replica that crashed', async () => {
    expect(await play({ wait: 2 }, crashAt(400, 'B'))).toContain('C waits for 2 replicas');
  });

  it('says why nothing replaces a primary that crashes after the last order', async () => {
    expect(await play({ wait: 1 }, [...restartAt(2000, 'A'), ...crashAt(3900, 'B')])).toContain(
      'Now B is down. The shop fails over only when',
    );
  });

  it('fails over again if the new primary crashes while orders wait', async () => {
    expect(await play({ wait: 1 }, [...restartAt(1400, 'A'), ...crashAt(1500, 'B')])).toMatch(
      /^ok: Database [AC] took over/,
    );
  });
});

describe('sagas', () => {
  const { delay, play } = createExperiment('sagas');

  it('is degraded by a timeout, even if the late answer is a rejection', async () => {
    expect(await play({ late: 0 }, delay(1000, 'site', 'hotel'))).toMatch(/^degraded: The site gave up/);
  });
});

describe('byzantine with a slow link', () => {
  const { delay, play } = createExperiment('byzantine');

  it('blames silence only if the missing message could have changed a decision', async () => {
    expect(await play({}, delay(150, 'B', 'C'))).toContain('A gave them different orders');
    expect(await play({ 'fourth-server': true }, delay(150, 'B', 'C'))).toContain('C didn’t hear from B');
  });
});

describe('an error or a timeout doesn’t mean that nothing happened', () => {
  it('names the customers who were charged after a cut', async () => {
    const { partition, play } = createExperiment('starting-small');
    expect(
      await play(
        { timeouts: true, retries: true, outbox: true },
        partition(7700, 36_700, 'shop', 'payments'),
      ),
    ).toMatchInlineSnapshot(
      `"degraded: 43 customers saw an error, but were charged anyway. The link Shop–Payments was cut. The shop kept retrying after the error."`,
    );
  });

  it('names the customers who were charged over a slow link', async () => {
    const { delay, play } = createExperiment('correct');
    expect(await play({ outbox: true }, delay(3000, 'shop', 'payments'))).toMatchInlineSnapshot(
      `"degraded: 90 customers saw an error, but 24 were charged anyway. The link Shop–Payments is slow, so the shop got no receipt in time."`,
    );
  });

  it('counts the comments that were saved without an answer', async () => {
    const { delay, play } = createExperiment('sharding');
    expect(await play({ placement: 'ring', hot: 10 }, delay(600, 'app', 'shard2'))).toMatchInlineSnapshot(
      `"degraded: 92 of 400 comments got no answer. The link App–Shard C is slow. 92 of them were saved anyway."`,
    );
  });
});

describe('a result names the real cause', () => {
  it('calls a lost push lost', async () => {
    const { partition, play } = createExperiment('transport-is-free');
    expect(
      await play({ delivery: 'push' }, partition(3500, 28_000, 'phone', 'tracker')),
    ).toMatchInlineSnapshot(
      `"degraded: Nora missed 1 report. Bill: $5.40 per million customers. The link Nora–Tracker was cut. A push was lost, and pushes aren’t repeated."`,
    );
  });

  it('calls a move unfinished that hasn’t fenced a video yet', async () => {
    expect(await createExperiment('sharding').play({}, crashAt(900, 'shard0'))).toMatchInlineSnapshot(
      `"degraded: The move is unfinished. 111 comments went unconfirmed. Shard A is down, so the app can’t move 9 videos. Restart Shard A and see."`,
    );
  });

  it('runs until the longest drain and the longest TTL are over', async () => {
    const { play } = createExperiment('topology-does-not-change');
    expect(await play({ 'address-ttl': 20, 'grace-period': 15 }, [])).toMatchInlineSnapshot(
      `"degraded: 3 orders went to the hairdresser, for 18 s after the move. The old kitchen closed while orders for its address were still coming."`,
    );
  });

  it('accounts for every order if the old kitchen crashes before the move', async () => {
    expect(
      await createExperiment('topology-does-not-change').play({}, crashAt(6600, 'old')),
    ).toMatchInlineSnapshot(
      `"degraded: 43 orders: 28 baked, 13 not baked, 2 just placed. Phones kept the old address after the move, and the kitchen there was down."`,
    );
  });

  it.each(['Payments', 'Warehouse'])('says that the workers wait for %s', async (name) => {
    const { play } = createExperiment('starting-small');
    expect(await play({}, crashAt(3000, name.toLowerCase()))).toContain(`waits for ${name} to answer`);
  });

  it('blames a long pause for a false alarm, and not a cut just before it', async () => {
    const { partition, play } = createExperiment('partial-failure');
    expect(await play({ limit: 7 }, partition(4024, 9000, 'monitor', 'B'))).toContain('B was paused');
  });

  it('blames a majority that came back too late', async () => {
    const { play } = createExperiment('raft-log');
    expect(await play({}, [...crashAt(445, 'S2'), ...outage(445, 1700, 'S3')])).toMatchInlineSnapshot(
      `"degraded: Bob’s read request got no answer. For 600 ms of Bob’s wait, no server could reach a majority."`,
    );
  });
});
