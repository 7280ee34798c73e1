/** A playground that departs from its lesson's system says so in its own section, and not only under Limitations. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MAX_LAG } from '#/protocols/consumer-group/running/roles';
import { MAX_JOBS } from '#/protocols/job-queue/running/roles';
import { MAX_PENDING } from '#/protocols/orders/running/roles';
import { MAX_UNCOMMITTED } from '#/protocols/raft/running/order-roles';
import { MAX_UNFINISHED } from '#/protocols/sagas/running/roles';

/** Returns the text from the playground's heading to the next heading. */
function readPlaygroundSection(slug: string): string | undefined {
  const sections = readFileSync(`lessons/${slug}/lesson.mdx`, 'utf8').split(/^## /m);
  return sections.find((section) => section.includes('<Playground />'));
}

it.each([
  ['raft', 'the logs stay empty'],
  ['raft-log', 'a simplified Raft'],
  ['raft-log', 'no consistency check'],
  ['raft-log', `while ${MAX_UNCOMMITTED} entries are uncommitted`],
  ['two-phase-commit', 'log keeps only the latest commit'],
  ['idempotency-keys', `at most ${MAX_PENDING} receipts`],
  ['optimistic-ui', `at most ${MAX_PENDING} comments`],
  ['sagas', `while it has ${MAX_UNFINISHED} unfinished`],
  ['logs-and-consumers', `At a lag of ${MAX_LAG}, this simplified broker`],
  ['job-queues', `at most ${MAX_JOBS} jobs`],
])('the text beside the playground of %s admits "%s"', (slug, simplification) => {
  expect(readPlaygroundSection(slug)).toContain(simplification);
});
