import { expect, it } from 'vitest';
import { finish, holds } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import type { Variant } from '#/scenario/schema/scenario';
import { findOnDisk } from './disk';
import { houseOf } from './house';

const { catalogue } = houseOf(await findOnDisk());

/** What a learner may press on the way, by the id of the action, and when. */
it.each([
  ['cap', 'take-b', 2_500_000],
  ['cap', 'take-a', 300_000],
] as const)(
  'the challenge of %s is met by its solution also with one more call, %s',
  async (slug, id, at) => {
    const { challenge, scenario } = catalogue.lessons.find((lesson) => lesson.slug === slug)?.data ?? {};
    const command = scenario?.actions.find((action) => action.id === id)?.command;
    const [solution] = challenge?.solution ?? [];
    if (!challenge || !scenario || !solution || !command || !('checks' in challenge.target)) {
      throw new Error('There is no such challenge.');
    }
    const module = await loadProtocol(scenario.protocol);
    const variant: Variant = { ...solution, script: [{ at, command }, ...(solution.script ?? [])] };
    const run = finish(scenario, module, variant);
    expect(run.operations.filter(({ call }) => call === undefined)).toHaveLength(1);
    expect(challenge.target.checks.filter((check) => !holds(check, run, scenario, module).holds)).toEqual([]);
  },
);
