/** Attempts that learners have made, with the verdict that the challenge's wording demands. */

import { describe, expect, it } from 'vitest';
import { bothWays, crash, cut, delay, drop, message, ms, restart, rule } from '#/course/author';
import { findBrokenRules, gradeConditions, toAttempt } from '#/course/grading/challenge';
import { parseContent } from '#/course/parse-content';
import { verifyChallenge } from '#/course/verify/challenge';
import { ScenarioRunner } from '#/course/verify/scenario-runner';
import { variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadRawContent } from './load-content';

const { content } = parseContent(await loadRawContent());

async function loadLesson(slug: string) {
  const data = content.lessons.find((lesson) => lesson.slug === slug)?.data;
  if (!data?.challenge) throw new Error(`There is no lesson ${slug} with a challenge.`);
  return {
    ...data,
    challenge: data.challenge,
    runner: new ScenarioRunner(data.scenario, await loadProtocol(data.scenario.protocol)),
  };
}

/** Applies knobs and commands, each with its time in milliseconds, to the start of a lesson's challenge. */
async function grade(slug: string, knobs: object, ...steps: readonly (readonly [number, object])[]) {
  const { challenge, scenario, runner } = await loadLesson(slug);
  const { start = {}, target } = challenge;
  const variant = variantSchema.parse({
    ...start,
    knobs: { ...start.knobs, ...knobs },
    script: [...(start.script ?? []), ...steps.map(([atMs, command]) => ({ at: atMs * ms, command }))],
  });
  const attempt = toAttempt(start, variant, scenario);
  if (!attempt) throw new Error('The variant does not extend the start.');
  const conditions = 'conditions' in target ? target.conditions : [];
  const grades = gradeConditions(conditions, runner.run(variant), scenario, runner.module);
  return {
    brokenRules: findBrokenRules(challenge, scenario, attempt),
    areMet: grades.map(({ isMet }) => isMet),
    details: grades.map(({ detail }) => detail),
  };
}

describe('reasons', () => {
  it('doesn’t fail a condition for the reason of another', async () => {
    const maximum = { 'dual-read': 8 };
    expect((await grade('one-administrator', maximum)).areMet).toEqual([true, true, false]);
    const { areMet, details } = await grade('one-administrator', { 'dual-read': 0 });
    expect([areMet, details[1]]).toEqual([[false, true, true], null]);
  });

  it('doesn’t repeat the result under a status while another condition is unmet', async () => {
    const { areMet, details } = await grade('network-is-reliable', {
      sends: 'until confirmed',
      deduplication: 'never',
    });
    expect([areMet[0], details[1]]).toEqual([false, null]);
  });
});

describe('rules', () => {
  it.each([['two-phase-commit', 'site']])('rejects a lost disk in %s', async (slug, node) => {
    const { brokenRules } = await grade(slug, {}, [75, crash(node, { disk: 'lost' })]);
    expect(brokenRules).toEqual(['Every disk must survive.']);
  });

  it.each([
    ['topology-does-not-change', 'new'],
    ['outbox', 'warehouse'],
  ])('rejects a crash that %s does not allow', async (slug, node) => {
    const { brokenRules } = await grade(slug, {}, [100, crash(node)], [200, restart(node)]);
    expect(brokenRules).toEqual([expect.stringMatching(/isn’t allowed/)]);
  });

  it('names a fixed setting that was changed', async () => {
    const { brokenRules } = await grade('bandwidth-is-infinite', { link: 500 });
    expect(brokenRules).toEqual(['“Bandwidth” must stay as it was.']);
  });

  it('limits the number of faults', async () => {
    const steps = [1, 2, 3, 4].map((nth) => [nth, drop(message('phone', 'server', 'order', nth))] as const);
    expect((await grade('optimistic-ui', {}, ...steps.slice(1))).brokenRules).toEqual([]);
    expect((await grade('optimistic-ui', {}, ...steps)).brokenRules).toEqual([
      'You used 4 faults. The limit is 3.',
    ]);
  });
});

describe('conditions', () => {
  it('rejects a saga that times out before the site crashes', async () => {
    const longDelay = [135, delay(message('site', 'hotel', 'transaction'), 4000 * ms)] as const;
    const crashAt = (atMs: number) =>
      grade('sagas', {}, longDelay, [atMs, crash('site')], [atMs + 500, restart('site')]);
    expect(await crashAt(3000)).toMatchObject({ brokenRules: [], areMet: [true, true, true] });
    expect(await crashAt(3150)).toMatchObject({ brokenRules: [], areMet: [true, false, true] });
  });

  it.each([
    ['failover', 'B crashes after it has sent its status', {}, 1100, crash('B')],
    ['failover', 'only the shop can’t reach B', {}, 400, cut(bothWays('shop', 'B'))],
    [
      'two-phase-commit',
      'the hotel’s link loses everything',
      { downtime: 0 },
      400,
      rule(bothWays('site', 'hotel'), { loss: 1 }),
    ],
    [
      'spectrum',
      '“Sushi?” gets a longer delay',
      { consistency: 'first is sequencer' },
      25,
      delay(message('Bob', 'Cem', 'post'), 200 * ms),
    ],
    ['causal', '“Delete it?” gets a longer delay', {}, 700, delay(message('Cem', 'Bob', 'post'), 5000 * ms)],
  ])('accepts a run of %s in which %s', async (slug, _, knobs, atMs, command) => {
    const { brokenRules, areMet } = await grade(slug, knobs, [atMs, command]);
    expect(brokenRules).toEqual([]);
    expect(areMet).not.toContain(false);
  });

  it('reports how late the live map was, not how many positions it skipped', async () => {
    const { areMet, details } = await grade('transport-is-free', { delivery: 'poll', 'poll-interval': 3 });
    expect(areMet).toEqual([false, true]);
    expect(details[0]).toBe('Her map was up to 6.3 s late.');
  });

  it('reports measured values with their units', async () => {
    expect((await grade('latency-is-zero', {})).details[0]).toBe('Nora waited 2,100 ms.');
    expect((await grade('bandwidth-is-infinite', { buffer: 20 })).details[1]).toBe(
      'The link dropped 1 picture.',
    );
  });
});

describe('verification', () => {
  it('rejects a challenge that the story or one knob at an extreme solves', async () => {
    const { challenge, runner } = await loadLesson('bandwidth-is-infinite');
    const target = { conditions: [{ label: 'the pizza is saved', check: { status: 'ok' as const } }] };
    const { detail } = verifyChallenge(runner, { ...challenge, target }, { story: { knobs: { buffer: 3 } } });
    expect(detail).toContain('Copying the story solves the challenge.');
    expect(detail).toContain('Setting only buffer to 1 solves the challenge.');
  });

  it.each([
    ['latency-is-zero', 'distance', 'to 7,500 km', 'distance 7500'],
    ['hybrid-clocks', 'payment-clock', 'to 400 ms', 'payment-clock 400'],
  ])('rejects an opening step that moves a slider to the solution of %s', async (slug, id, to, action) => {
    const { challenge, scenario, runner } = await loadLesson(slug);
    const label = scenario.knobs.find((knob) => knob.id === id)?.label ?? '';
    const openingSteps = [{ text: `Drag ${label} ${to}.`, names: [label] }];
    expect(verifyChallenge(runner, challenge, { openingSteps }).detail).toBe(
      `Following opening step 1 (${action}) solves the challenge.`,
    );
  });

  it('carries the settings of an opening step over to the fault of the next', async () => {
    const { challenge, runner } = await loadLesson('causal');
    const drag = { text: 'Drag Bob answers after to 0.5 s.', names: ['Bob answers after'] };
    const pick = { text: 'Pick Delay, then click a link.', names: ['Delay'] };
    const early: typeof challenge = {
      ...challenge,
      allowed: { ...challenge.allowed, knobs: ['reply'] },
      start: { knobs: { 'ann-to-cem': 1, reply: 3 } },
      opening: { atUs: 0 },
      target: { conditions: [{ label: 'Cem deletes the table', check: { number: 'acted', is: 1 } }] },
      solution: [
        variantSchema.parse({
          knobs: { 'ann-to-cem': 1, reply: 0.5 },
          script: [{ at: 1505 * ms, command: delay(message('Ann', 'Cem', 'post'), 3000 * ms) }],
        }),
      ],
      nearMisses: [
        { variant: { knobs: { 'ann-to-cem': 1, reply: 0.5 } }, because: 'The question is first.' },
      ],
    };
    expect(verifyChallenge(runner, early, { openingSteps: [pick] }).verdict).toBe('passed');
    expect(verifyChallenge(runner, early, { openingSteps: [drag, pick] }).detail).toBe(
      'Following opening step 2 (delay Ann–Cem) solves the challenge.',
    );
  });

  it('rejects a challenge that turning every switch on solves', async () => {
    const { challenge, runner } = await loadLesson('network-is-secure');
    const check = { number: 'protections', atLeast: 3 };
    const target = { conditions: [{ label: 'three protections are on', check }] };
    expect(verifyChallenge(runner, { ...challenge, target }).detail).toContain(
      'Turning every switch on solves the challenge.',
    );
  });

  it('rejects a solution that breaks a rule', async () => {
    const { challenge, runner } = await loadLesson('bandwidth-is-infinite');
    const { detail } = verifyChallenge(runner, { ...challenge, solution: [{ knobs: { link: 500 } }] });
    expect(detail).toMatch(/^Solution 1 breaks a rule/);
  });
});
