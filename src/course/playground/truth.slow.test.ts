/** Holds every playground to the checks of `check-truth.fixture.ts`, and records its curves. */

import { describe, expect, it } from 'vitest';
import type { Slider } from '#/engine/running/running-system';
import { isQuickRun, sample } from '#/engine/sim/testing/sample.fixture';
import {
  checkClaim,
  checkCurve,
  checkNumbers,
  checkRivals,
  checkSafety,
  checkWords,
  type LessonClaims,
} from './check-truth.fixture';
import { FULL_SAMPLE, listCurveScripts, listStops, measureCurves, measurePoint } from './long-run';
import { narrowPlayground } from './playground';
import { PLAYGROUNDS } from './playgrounds.fixture';

const modules = import.meta.glob<LessonClaims>('../../../lessons/*/tests/claims.fixture.ts', {
  eager: true,
  import: 'default',
});
/** Set by `npm run lesson`. */
const onlySlug = process.env.FAULTLINE_CHECKED_LESSON;
const getPath = (slug: string, file: string) => `../../../lessons/${slug}/${file}`;

it('has claims for exactly the playgrounds', () =>
  expect(Object.keys(modules).sort()).toEqual(
    PLAYGROUNDS.map(([slug]) => getPath(slug, 'tests/claims.fixture.ts')).sort(),
  ));

const chosen = PLAYGROUNDS.filter(([slug]) => slug === (onlySlug ?? slug));
const getClaims = (slug: string) => modules[getPath(slug, 'tests/claims.fixture.ts')] as LessonClaims;

describe.each(chosen)('the words of %s', (slug, { steps, curves, system }) => {
  it.each(steps)('have a claim for what $id says', (step) =>
    expect(checkWords(step, getClaims(slug).steps[step.id] ?? [])).toEqual([]),
  );

  it.each(steps)('have a point for every stop of the curves of $id', (step) =>
    expect((curves?.[step.id] ?? []).map((points) => points.map(({ at }) => at))).toEqual(
      listCurveScripts(step).map(() => listStops(system.sliders[step.curve?.slider ?? ''] as Slider)),
    ),
  );
});

describe.each(isQuickRun ? sample(chosen, 8) : chosen)('the playground of %s', (slug, playground) => {
  const { safeRows, steps } = getClaims(slug);

  if (isQuickRun && !onlySlug)
    it.each(playground.steps)('has recorded the curves of $id, judging by a sample', (step) => {
      const slider = step.curve?.slider ?? '';
      for (const [index, script] of listCurveScripts(step).entries())
        for (const point of sample(playground.curves?.[step.id]?.[index] ?? [], 12))
          expect(point).toEqual(
            measurePoint(narrowPlayground(playground, step), script, slider, point.at, FULL_SAMPLE),
          );
    });
  else if (playground.steps.some(({ curve }) => curve))
    it('has recorded its curves', async () => {
      const json = JSON.stringify(measureCurves(playground)).replaceAll('{"at"', '\n{"at"');
      await expect(`${json}\n`).toMatchFileSnapshot(getPath(slug, 'curves.json'));
    });

  it('treats its designs alike', () => expect(checkRivals(playground)).toEqual([]));

  it('makes every unsafe design fail, and no safe one', () =>
    expect(checkSafety(playground, safeRows)).toEqual([]));

  describe.each(playground.steps)('step $id', (step) => {
    it('shows true numbers', () =>
      expect([...checkNumbers(playground, step), ...checkCurve(playground, step)]).toEqual([]));

    it.each(steps[step.id] ?? [])('is right that $quote', (claim) =>
      expect(checkClaim(playground, step, claim)).toEqual([]),
    );
  });
});
