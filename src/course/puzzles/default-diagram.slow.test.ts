import { sum } from 'd3-array';
import { expect, test } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { listQuestions } from '../list-questions';
import { lessons } from '../results/lesson-results.fixture';
import type { LessonData } from '../schema/lesson';
import { getChartData } from './chart-data';
import { readDefaultDiagram } from './default-diagram';
import { getStartUs } from './fault-spans';
import { getQuestionEnding } from './timed-ending';

/** Fewer calls are no load, and fit on lanes. */
const MIN_LOAD_CALLS = 20;

test.each(lessons)('has a chart or a few lanes for every prediction in %s', async (slug, scenario) => {
  const data: LessonData = await import(`../../../lessons/${slug}/lesson.ts`);
  const module = await loadProtocol(scenario.protocol);
  const predictions = listQuestions(data).filter((each) => each.kind === 'predict');
  for (const { id, variant, options, chart } of predictions) {
    const checks = options.flatMap((option) => option.checks);
    const { end, stopUs } = getQuestionEnding({ scenario, module, variant }, checks);
    expect(stopUs ?? end.view.at, id).toBeGreaterThan(getStartUs(scenario));
    if (chart) {
      expect(getChartData(chart, end.history, getStartUs(scenario)).bars, id).not.toEqual([]);
      continue;
    }
    const loads = end.metrics?.buckets.flatMap(({ nodes }) => Object.values(nodes)) ?? [];
    const callCount = sum(loads, (load) => load?.callsStarted);
    expect(callCount, `${id} has no chart`).toBeLessThan(MIN_LOAD_CALLS);
    const { lanes, arrows, bars, marks } = readDefaultDiagram({
      ...end,
      scenario,
      module,
      judge: { meets: () => true },
    });
    expect(lanes.length, id).toBeGreaterThan(1);
    expect(lanes.length, id).toBeLessThanOrEqual(7);
    expect([...arrows, ...marks], id).not.toEqual([]);
    // The reply to a heartbeat is routine, but this one makes the leader step down.
    if (id === 'follower-returns') expect(arrows.map((arrow) => arrow.to)).toContain(bars[0]?.to);
  }
});
