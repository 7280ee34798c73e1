import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { database, ms, orders, runChain, stock, web } from './cascade.fixture';

it('satisfies all properties under overload, crashes, duplication and loss', () => {
  const links = [
    { from: nodeId(web), to: nodeId(orders) },
    { from: nodeId(database), to: nodeId(stock) },
  ];
  for (let seed = 1; seed <= 12; seed++) {
    const { violated, users: clientState } = runChain({
      seed,
      params: {
        callsPerSecond: 400,
        workDistribution: 'long-tailed',
        retries: 3,
        userRetries: 1,
        queueCapacity: 20,
        workers: 10,
        databaseWorkers: 2,
        timeoutUs: ms(20),
        timeoutStepUs: ms(10),
        userTimeoutUs: ms(100),
        breaker: seed % 4 === 1,
        budget: seed % 3 === 1,
        propagatesDeadline: seed % 2 === 0,
        shedsExpired: seed % 4 === 2,
        deadlineUs: seed % 5 === 0 ? ms(150) : 0,
        arrivals: seed % 6 === 0 ? 'closed' : 'open',
      },
      script: [
        [0, { verb: 'rule', links, rules: { loss: 0.1, duplicate: 0.1 } }],
        [500, { verb: 'crash', node: nodeId(stock), disk: 'kept' }],
        [600, { verb: 'restart', node: nodeId(stock) }],
      ],
      untilMs: 1500,
    });
    expect(clientState.lastId).toBeGreaterThan(100);
    expect(violated).toEqual([]);
  }
});
