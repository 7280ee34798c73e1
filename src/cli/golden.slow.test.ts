/**
 * Pins the digest, result and share link of every scenario, so that refactoring cannot change a run or break a link.
 * After a deliberate change, run `npx vitest run src/cli/golden --update` and give the reason in the commit.
 * The lines of a new scenario or variant are added on its first run, as Vitest does with a new snapshot.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadRawContent } from '#/course/node/load-content';
import { parseContent } from '#/course/parse-content';
import { formatStatus, prefixRepair } from '#/engine/results/format-result';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, type Variant, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { encodeLink } from '#/engine/share-links/codec';
import { openLink } from '#/engine/share-links/open';
import { createPayload } from '#/engine/share-links/payload';
import { type Command, formatDigest, nodeId, Recording } from '#/engine/sim';
import { isQuickRun } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';

const EVENTS_BETWEEN_FAULTS = 15;
const MAX_TIME_US = 60_000_000;

const rawContent = await loadRawContent();
const { content } = parseContent(rawContent);

async function describeRun(scenario: Scenario, variant: Variant = {}): Promise<string> {
  const module = await loadProtocol(scenario.protocol);
  const run = simulateFullRun(scenario, module, variant);
  const { result, isRepaired } = judgeWithRepair(scenario, module, variant, [], run);
  return `${formatDigest(run.view.digest)}, ${run.view.index} events, ${formatStatus(result)}: ${prefixRepair(result.text, isRepaired)}`;
}

/** Returns a link to a run in which the last node crashes and restarts, so that recovery is pinned too. */
async function createShareLink(scenario: Scenario): Promise<string> {
  const module = await loadProtocol(scenario.protocol);
  const recording = new Recording(buildConfig(scenario, module), module.protocol);
  const advance = () => {
    recording.advance(MAX_TIME_US, EVENTS_BETWEEN_FAULTS);
    const index = recording.frontier();
    return { index, at: recording.timeAt(index) };
  };
  const node = nodeId(scenario.nodes.at(-1)?.id ?? '');
  const faults: Command[] = [
    { verb: 'crash', node, disk: 'kept' },
    { verb: 'restart', node },
  ];
  for (const fault of faults) recording.applyCommand(advance().at, fault);
  return encodeLink(createPayload({ scenario, module, recording, ...advance() })) ?? '';
}

/** Compares entries, each of which starts with its name and a colon, with a golden file that is sorted by name. */
async function expectGolden(entries: readonly string[], path: string): Promise<void> {
  const file = new URL(path, import.meta.url);
  const getName = (entry: string) => entry.split(':')[0];
  const pinned = readFileSync(file, 'utf8').split(/^(?=\S)/m);
  const pinnedNames = new Set(pinned.map(getName));
  const added = entries.filter((entry) => !pinnedNames.has(getName(entry)));
  if (added.length > 0) writeFileSync(file, [...pinned, ...added].sort().join(''));
  const names = new Set(entries.map(getName));
  const skipped = isQuickRun ? pinned.filter((entry) => !names.has(getName(entry))) : [];
  await expect([...entries, ...skipped].sort().join('')).toMatchFileSnapshot(path);
}

/** The scenarios of this protocol take longer than all the others together. */
const isSelected = ({ protocol }: Scenario) => !isQuickRun || protocol !== 'cascade';

describe('golden files', () => {
  it('match the run and share link of every scenario', async () => {
    const lines: string[] = [];
    for (const scenario of Object.values(content.scenarios).filter(isSelected)) {
      const link = await createShareLink(scenario);
      expect((await openLink(link, content, loadProtocol)).ok, scenario.name).toBe(true);
      lines.push(`${scenario.name}: ${await describeRun(scenario)}\n  ${link}\n`);
    }
    await expectGolden(lines, 'golden/scenarios.txt');
  });

  it('match the run of every lesson variant', async () => {
    const lines: string[] = [];
    for (const { slug, data } of content.lessons.filter((lesson) => isSelected(lesson.data.scenario))) {
      const exports = rawContent.lessons.find((lesson) => lesson.slug === slug)?.variants ?? {};
      for (const [name, value] of Object.entries(exports)) {
        const parsed = variantSchema.safeParse(value);
        if (parsed.success) lines.push(`${slug}/${name}: ${await describeRun(data.scenario, parsed.data)}\n`);
      }
    }
    await expectGolden(lines, 'golden/variants.txt');
  });
});
