import { describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { second } from '#/engine/units';
import type { Player } from '#/web/player';
import { createStageModel, formatLink, type StageLink } from '#/web/stage/model/stage-model';
import { createMotion } from '#/web/stage/motion/draw-motion';
import { createQueueDrawer } from '#/web/stage/motion/draw-queues';
import { openLab, type TestLab } from './test-lab.fixture';

const setUp = (slug: string, variant: Variant = {}) =>
  openLab(getLessonScenario(slug), { variant, steps: [], cursor: { index: 0, at: 0 } });
const listTexts = ({ model }: TestLab, node: string) =>
  model.marks.flatMap((mark) => (mark.node === node && 'text' in mark ? mark.text : []));
const clickNode = (lab: TestLab, node: string) => lab.click(lab.model.sceneRun.at(node));

/** Everything that the stage draws at the cursor. */
function getFrame(run: Player) {
  const model = createStageModel(run, 'wide');
  const { marks, nodes, links, cracks } = model;
  return JSON.stringify({
    queues: createQueueDrawer(run, 'wide')(),
    marks,
    nodes,
    links,
    cracks,
    motion: createMotion(run, model).draw(run.now()),
  });
}

describe('a stream', () => {
  it('lets its rates fall to zero when the traffic stops', async () => {
    const lab = (await setUp('cascading')).seek(3 * second);
    const getRate = () =>
      lab.model.marks.flatMap((mark) => (mark.type === 'text' && mark.text.match(/^gets \d+\/s/)) || []);
    expect(getRate()).not.toEqual(['gets 0/s']);
    clickNode(lab, 'users').play(6_000);
    expect(getRate()).toEqual(['gets 0/s']);
  });

  it('shows users who wait for a crashed service as not served, before their calls time out', async () => {
    const lab = (await setUp('cascading')).seek(3 * second);
    expect(listTexts(lab, 'users')).toEqual(['Users', expect.stringMatching(/^served [1-9]\d\/s$/)]);
    clickNode(lab, 'web').play(1_500);
    expect(listTexts(lab, 'users')).toEqual(['Users', 'served 0/s', expect.stringMatching(/^\d+ waiting$/)]);
  });
});

it.each([
  ['neither', 1_100],
  ['cascading', 2_500],
])('draws the same frame of %s after playing, after seeking and from a share link', async (slug, playMs) => {
  const lab = await setUp(slug);
  lab.pick(`Delay ${formatLink(lab.player, lab.model.links[0] as StageLink)}`);
  lab.play(playMs);
  lab.player.pause();
  const [at, played] = [lab.player.now(), getFrame(lab.player)];
  expect(Math.abs(lab.model.links[0]?.bend ?? 0)).toBeGreaterThan(0);
  expect(getFrame((await lab.follow()).player)).toBe(played);
  expect(getFrame(lab.seek(0).player)).not.toBe(played);
  expect(getFrame(lab.seek(at).player)).toBe(played);
});
