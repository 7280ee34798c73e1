/**
 * Pins the digest, result and share link of every scenario, so that refactoring cannot change a run or break a link.
 * After a deliberate change, run `npx vitest run src/cli/golden.test.ts --update` and give the reason in the commit.
 */

import { describe, expect, it } from 'vitest';
import { readCatalogue } from '#/course/catalogue/read';
import { worldConfig } from '#/scenario/build';
import { openLink } from '#/scenario/link/open';
import { payloadOf } from '#/scenario/link/payload';
import { encodeLink } from '#/scenario/link/text';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, type Variant, variant as variantSchema } from '#/scenario/schema/scenario';
import { type Command, digestText, nodeId, Recording } from '#/sim';
import { findOnDisk } from './disk';

const EVENTS_BETWEEN_FAULTS = 15;
const MAX_TIME_US = 60_000_000;

const sources = await findOnDisk();
const { catalogue } = readCatalogue(sources);

async function describeRun(scenario: Scenario, variant: Variant = {}): Promise<string> {
  const module = await loadProtocol(scenario.protocol);
  const run = wholeRun(scenario, module, variant);
  const result = resultAt(scenario, module, run)?.says ?? 'no result';
  return `${digestText(run.view.digest)}, ${run.view.index} events: ${result}`;
}

/** Returns a link to a run in which the last node crashes and restarts, so that recovery is pinned too. */
async function createShareLink(scenario: Scenario): Promise<string> {
  const module = await loadProtocol(scenario.protocol);
  const recording = new Recording(worldConfig(scenario, module), module.protocol);
  const advance = () => {
    recording.advance(0, MAX_TIME_US, EVENTS_BETWEEN_FAULTS);
    const index = recording.frontier(0);
    return { index, at: recording.timeAt(0, index) };
  };
  const node = nodeId(scenario.nodes.at(-1)?.id ?? '');
  const faults: Command[] = [
    { verb: 'crash', node, disk: 'kept' },
    { verb: 'restart', node },
  ];
  for (const fault of faults) {
    const { index, at } = advance();
    recording.act(0, index, at, fault);
  }
  return encodeLink(payloadOf({ scenario, module, recording, branch: 0, ...advance() })) ?? '';
}

describe('golden files', () => {
  it('match the run and share link of every scenario', async () => {
    const lines: string[] = [];
    for (const scenario of Object.values(catalogue.scenarios)) {
      const link = await createShareLink(scenario);
      expect((await openLink(link, catalogue, loadProtocol)).ok, scenario.name).toBe(true);
      lines.push(`${scenario.name}: ${await describeRun(scenario)}\n  ${link}\n`);
    }
    await expect(lines.sort().join('')).toMatchFileSnapshot('golden/scenarios.txt');
  });

  it('match the run of every lesson variant', async () => {
    const lines: string[] = [];
    for (const { slug, data } of catalogue.lessons) {
      const exports = sources.lessons.find((lesson) => lesson.slug === slug)?.worlds ?? {};
      for (const [name, value] of Object.entries(exports)) {
        const parsed = variantSchema.safeParse(value);
        if (parsed.success) lines.push(`${slug}/${name}: ${await describeRun(data.scenario, parsed.data)}\n`);
      }
    }
    await expect(lines.sort().join('')).toMatchFileSnapshot('golden/variants.txt');
  });
});
