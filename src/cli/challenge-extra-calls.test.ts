import { expect, it } from 'vitest';
import { parseCatalogue } from '#/course/parse-catalogue';
import { evaluateCheck } from '#/scenario/evaluate-check';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import type { Variant } from '#/scenario/schema/scenario';
import { loadRawCatalogue } from './load-catalogue';

const { catalogue } = parseCatalogue(await loadRawCatalogue());

/** Each case is a lesson, the id of a button that the learner also presses, and its time in microseconds. */
it.each([
  ['cap', 'take-b', 2_500_000],
  ['cap', 'take-a', 300_000],
] as const)('accepts the solution to the %s challenge with the extra call %s', async (slug, id, atUs) => {
  const { challenge, scenario } = catalogue.lessons.find((lesson) => lesson.slug === slug)?.data ?? {};
  const command = scenario?.actions.find((action) => action.id === id)?.command;
  const [solution] = challenge?.solution ?? [];
  if (!challenge || !scenario || !solution || !command || !('checks' in challenge.target)) {
    throw new Error('There is no such challenge.');
  }
  const module = await loadProtocol(scenario.protocol);
  const variant: Variant = { ...solution, script: [{ at: atUs, command }, ...(solution.script ?? [])] };
  const run = runToEnd(scenario, module, variant);
  expect(run.operations.filter(({ call }) => call === undefined)).toHaveLength(1);
  expect(
    challenge.target.checks.filter((check) => !evaluateCheck(check, run, scenario, module).holds),
  ).toEqual([]);
});
