import { describe, expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { second } from '#/engine/units';
import { getCirclePoint } from '#/web/drawing/shapes';
import { openLab } from './test-lab.fixture';

/** Drags a hand to this share of a turn after true time, at the end of the run. */
async function dragHand(node: string, turns: number) {
  const lab = (await openLab('lamport')).skip();
  const centre = lab.model.sceneRun.at(node);
  const drag = lab.drag(centre, getCirclePoint(centre, 90, lab.player.now() / second + turns));
  drag.finish();
  return { lab, drag };
}

describe('dragging a clock’s hand', () => {
  it.each([
    [0.153, 150],
    [-0.3, -300],
    [0.01, 0],
  ])('to %d turns shows and sets %d ms on its slider', async (turns, offsetMs) => {
    const { lab, drag } = await dragHand('payment', turns);
    expect(drag.turned?.offsetUs).toBe(offsetMs * 1000);
    expect(lab.moveIds).toEqual([`setting payment-clock ${offsetMs}`]);
  });

  it('sets a clock without a slider from the start of the run, until it is turned back', async () => {
    const { lab } = await dragHand('kitchen', -0.25);
    expect(lab.bars).toMatchObject([{ label: 'Set the clock of Kitchen 250 ms slow', span: { fromUs: 0 } }]);
    lab.editor.dragClock(nodeId('kitchen'), 0).finish();
    expect(lab.moves).toEqual([]);
  });
});

it('sets the scenario’s slow clock right with its slider, and mentions no other fault', async () => {
  const { text, why } = (await dragHand('payment', 0)).lab.player.finalResult();
  expect([text, why]).toEqual(['Every line comes after its cause.', 'All clocks agreed.']);
});
