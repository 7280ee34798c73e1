import { expect, test } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { lessons } from '../results/lesson-results.fixture';
import type { Question } from '../schema/quiz';
import { findDefaultChart } from './default-chart';
import { readDefaultDiagram } from './default-diagram';
import { getStartUs } from './fault-spans';
import { getQuestionEnding } from './timed-ending';

test.each(lessons)('has a chart or a few lanes for every prediction in %s', async (slug, scenario) => {
  const { quiz, reserve = [] }: { quiz: Question[]; reserve?: Question[] } = await import(
    `../../../lessons/${slug}/lesson.ts`
  );
  const module = await loadProtocol(scenario.protocol);
  for (const { id, variant, options } of [...quiz, ...reserve].filter((each) => each.kind === 'predict')) {
    const checks = options.flatMap((option) => option.checks);
    const { end, stopUs } = getQuestionEnding({ scenario, module, variant }, checks);
    expect(stopUs ?? end.view.at, id).toBeGreaterThan(getStartUs(scenario));
    if (findDefaultChart(end)) continue;
    const { lanes, arrows, marks } = readDefaultDiagram({
      ...end,
      scenario,
      module,
      judge: { meets: () => true },
    });
    expect(lanes.length, id).toBeGreaterThan(1);
    expect(lanes.length, id).toBeLessThanOrEqual(7);
    expect([...arrows, ...marks], id).not.toEqual([]);
  }
});
