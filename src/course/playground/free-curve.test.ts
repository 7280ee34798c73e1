import { expect, it } from 'vitest';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { type FreeCurve, listFreeMeters, measureFreeCurve } from './free-curve';
import { startSession } from './playground';
import { getPlayground, PLAYGROUNDS } from './playgrounds.fixture';

it.each(sample(PLAYGROUNDS, 4))(
  'the first point of %s is rough, at the slider’s value, and healthy',
  (_, playground) => {
    const { settings } = startSession(playground);
    const slider = playground.sliders[0] as string;
    const { points, isRough } = measureFreeCurve(playground, { slider, settings }).next().value as FreeCurve;
    const meters = listFreeMeters(playground);
    expect([isRough, points.map(({ at }) => at)]).toEqual([true, [settings.values[slider]]]);
    for (const readings of points[0]?.readings ?? [])
      expect(
        readings.filter((_, index) => meters[index]?.type === 'count').map(({ value }) => value),
      ).not.toContainEqual(expect.toSatisfy((value) => value !== 0));
  },
);

it('counts the harm that a crash does only once, and ends with every stop', () => {
  const playground = getPlayground('failover');
  const settings = { ...startSession(playground).settings, crashedNodes: ['A'] };
  const curve = [
    ...measureFreeCurve({ ...playground, rows: playground.rows.slice(0, 1) }, { slider: 'lag', settings }),
  ].at(-1);
  expect([curve?.isRough, curve?.points.length]).toEqual([false, 11]);
  expect(curve?.points.at(-1)?.readings[0]?.[0]).toEqual({
    value: expect.toSatisfy((value) => value > 0),
    isHarm: true,
  });
});
