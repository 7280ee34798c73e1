import { describe, expect, it } from 'vitest';
import { getLessonScenario, lessons } from '#/course/results/lesson-results.fixture';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { getOverlap } from '#/web/drawing/place-labels';
import { nullTicker, Player } from '#/web/player';
import { findHarmMarks } from './harm-marks';
import { getLabelBox, type LabelPosition } from './label-box';
import { layoutLaneLabels } from './lane-labels';
import { layoutLanes } from './lane-layout';
import { AXIS_HEIGHT, createFullViewport } from './TimelineDrawing';
import { getRunContent, type RunContent } from './use-run-content';
import { createViewport, getAxisRange, getTicks } from './viewport';

const SIZES = [
  [728, 188],
  [808, 170],
  [1000, 204],
  [366, 150],
] as const;

const modules = await Promise.all(lessons.map(([, { protocol }]) => loadProtocol(protocol)));
/** Runs with heavy traffic have charts instead of lanes. */
const lanesLessons = lessons.filter((_, i) => !modules[i]?.meter);

async function loadContent(scenario: Scenario, variant: Variant = {}): Promise<RunContent> {
  const run = new Player({
    scenario,
    variant,
    module: await loadProtocol(scenario.protocol),
    ticker: nullTicker,
  });
  if (!run.isEndless) run.seek(run.timeScale().end);
  return getRunContent(run);
}

function layOut(content: RunContent, width = 728, height = 188) {
  const pane = { viewport: createFullViewport(content, width), top: 0, bottom: height - AXIS_HEIGHT };
  const layout = layoutLanes(content.run, content.model, pane, false);
  const harm = findHarmMarks(content.harmed, content.model, layout, pane.viewport);
  return { pane, layout, harm, labels: layoutLaneLabels({ ...content, layout, pane, harm }) };
}

function expectLegible(labels: readonly LabelPosition[], width: number, height: number): void {
  const isInside = (label: LabelPosition) => {
    const { at, size } = getLabelBox(label);
    return (
      at[0] >= size[0] / 2 &&
      at[1] >= size[1] / 2 &&
      at[0] + size[0] / 2 <= width &&
      at[1] + size[1] / 2 <= height
    );
  };
  const problems = labels.flatMap((label, i) => [
    ...(isInside(label) ? [] : [`${label.text} is clipped`]),
    ...labels
      .slice(i + 1)
      .filter((other) => getOverlap(getLabelBox(label), getLabelBox(other)) > 0.01)
      .map((other) => `${label.text} overlaps ${other.text}`),
  ]);
  expect(problems).toEqual([]);
}

it.each(lanesLessons)('draws %s at every size without overlapping or clipped labels', async (_, scenario) => {
  const content = await loadContent(scenario);
  for (const [width, height] of SIZES) {
    const { pane, layout, labels } = layOut(content, width, height);
    expect(pane.viewport.to).toBeGreaterThanOrEqual(content.run.now());
    expect(getTicks(pane.viewport).length).toBeGreaterThanOrEqual(2);
    expect(layout.arrows.length).toBeGreaterThan(0);
    expect(layout.gap).toBeGreaterThanOrEqual(14);
    expectLegible(labels, width, pane.bottom);
  }
});

describe('the axis', () => {
  it('has round ticks, and names the unit once', () => {
    const getTexts = (end: number) =>
      getTicks(createViewport(728, 52, getAxisRange(0, end))).map(({ text }) => text);
    expect(getTexts(117_000)).toEqual(['0', '20', '40', '60', '80', '100', '120 ms']);
    expect(getTexts(5_615_000)).toEqual(['0', '1', '2', '3', '4', '5', '6 s']);
  });

  it('gives most of its width to the calls, if a long tail follows them', async () => {
    const content = await loadContent(getLessonScenario('cap'), { knobs: { cut: 1.9 } });
    const { x, left, right, to, timeAt } = layOut(content).pane.viewport;
    const lastAnswerAt = Math.max(...content.model.operations.map(({ end }) => end?.at ?? 0));
    expect(lastAnswerAt).toBeLessThan(to / 10);
    expect((x(lastAnswerAt) - left) / (right - left)).toBeGreaterThan(0.4);
    expect([x(to), timeAt(right)]).toEqual([right, to]);
  });

  it('skips a long empty start, but not a short one', () => {
    expect(getAxisRange(400_000, 600_000)).toEqual({ from: 380_000, to: 600_000 });
    expect(getAxisRange(100_000, 600_000).from).toBe(0);
  });
});

describe('a lasting partition in the CAP lesson', async () => {
  const scenario = getLessonScenario('cap');
  const links = ['A', 'C'].flatMap((id) => [
    { from: nodeId(id), to: nodeId('B') },
    { from: nodeId('B'), to: nodeId(id) },
  ]);
  const content = await loadContent(scenario, {
    knobs: { cut: 0 },
    script: [{ at: 5_000, command: { verb: 'cut', links } }],
  });
  const { pane, layout, labels } = layOut(content);

  it('ends before the time limit, although the retries don’t', () => {
    expect(content.run.lookahead()?.trace.at(-1)?.at).toBeGreaterThan(scenario.stop.atUs * 0.8);
    expect(pane.viewport.to).toBeLessThanOrEqual(250_000);
  });

  it('is one band between the two sides, in which the lost messages end', () => {
    const centerY = ((layout.getY(nodeId('C')) ?? 0) + (layout.getY(nodeId('B')) ?? 0)) / 2;
    expect(layout.bands.map(({ y, height }) => y + height / 2)).toEqual([centerY]);
    const lost = layout.arrows.filter(({ flight }) => flight.end?.type === 'dropped');
    expect(new Set(lost.map(({ line }) => line[1][1]))).toEqual(new Set([centerY]));
  });

  it('highlights both payouts, which together exceed the balance', () => {
    const payouts = labels.filter(({ entry }) => entry.type === 'completed');
    expect(Object.fromEntries(payouts.map(({ entry, tone }) => [entry.node?.toLowerCase(), tone]))).toEqual({
      alice: 'harm',
      bob: 'harm',
    });
  });
});

describe('lanes', () => {
  it('mark the lost order, but only once the cursor is at the end', async () => {
    const content = await loadContent(getLessonScenario('outbox'));
    const { harm, layout, pane } = layOut(content);
    const [order] = content.harmed;
    if (!order || !('at' in order)) expect.fail('The paid order is an effect.');
    expect(harm.points).toMatchObject([{ x: pane.viewport.x(order.at), y: layout.getY(order.node) }]);
    expect(harm.operations.size).toBe(0);
    content.run.seek(content.run.timeScale().end / 2);
    expect(layOut(getRunContent(content.run)).harm.points).toEqual([]);
  });

  it('hide clients only in a low box', async () => {
    const content = await loadContent(getLessonScenario('raft-log'));
    expect(layOut(content, 728, 188).layout.lanes).toHaveLength(7);
    expect(layOut(content, 808, 134).layout.lanes.map(({ name }) => name)).toEqual([
      'S1',
      'S2',
      'S3',
      'S4',
      'S5',
    ]);
  });

  it('draw a hosted node in its host’s lane', async () => {
    const scenario = getLessonScenario('linearizability');
    const [client, host, ...others] = scenario.nodes;
    if (!client || !host) throw new Error('The lesson has too few nodes.');
    const nodes = [{ ...client, host: host.id }, host, ...others];
    const { layout } = layOut(await loadContent({ ...scenario, nodes }));
    expect(layout.lanes.map(({ id }) => id)).not.toContain(client.id);
    expect(layout.bars.find(({ operation }) => operation.start.node === client.id)).toBeDefined();
    expect(layout.getY(client.id)).toBe(layout.getY(host.id));
  });
});
