import { claim, run } from '#/author';
import { afterwards, answered, before, during, of } from './measures';
import * as world from './worlds';

export default [
  claim.run('collapse', world.collapse, {
    text: 'The database is fast again at 16 s. From 18 s to the end at 38 s, not one call is answered.',
    checks: [
      answered(before, { atLeast: 45 }),
      answered(during, { atMost: 0 }),
      answered(afterwards, { atMost: 0 }),
      { measure: 'tries', node: 'database', ...afterwards, atLeast: 3.5, atMost: 4.5 },
    ],
  }),
  claim.run('at-first', world.noRetries, {
    text: 'Without retries, the shop answers at least 45 calls per second again from 18 s on.',
    checks: [answered(during, { atMost: 0 }), answered(afterwards, { atLeast: 45 })],
  }),
  claim.run('product', world.oneCall, {
    text: 'If the database’s answers get lost, one call from a user becomes 27 requests to the database.',
    checks: [run.has({ type: 'sent', kind: 'request', to: 'database' }, 27)],
  }),
  claim.run('ended-by-less', world.allRejected, {
    text: 'If every call is rejected from 25 s to 30 s, the shop answers at least 45 calls per second afterwards.',
    checks: [answered(of(18, 25), { atMost: 0 }), answered(of(31, 38), { atLeast: 45 })],
  }),
  claim.run('budget', world.withBudget, {
    text: 'With a retry budget, at least 45 calls per second are answered from 18 s on.',
    checks: [answered(during, { atMost: 0 }), answered(afterwards, { atLeast: 45 })],
  }),
];
