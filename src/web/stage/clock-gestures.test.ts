import { describe, expect, it } from 'vitest';
import { formatCommand } from '#/engine/presentation/format-command';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import foodShop from '#/protocols/logical-clocks/scenarios/lamport';
import { getCirclePoint } from '#/web/drawing/shapes';
import { nullTicker, Player } from '#/web/player';
import { seek } from './check-scene.fixture';

import { findDrag } from './gestures';
import { createStageModel } from './stage-model';

const scenario = schema.parse(foodShop) as Scenario;
const module = await loadProtocol(scenario.protocol);

function playToEnd(run = new Player({ scenario, module, ticker: nullTicker })): Player {
  seek(run, run.timeScale().end);
  return run;
}

/** Drags a hand to this share of a turn after true time. */
function dragHand(run: Player, node: string, turns: number) {
  const model = createStageModel(run, 'wide');
  const centre = model.sceneRun.at(node);
  const to = getCirclePoint(centre, 90, run.now() / 1_000_000 + turns);
  return findDrag(run, model, [centre, to], null);
}

describe('dragging a clock’s hand', () => {
  it.each([
    [0.153, 150],
    [-0.3, -300],
    [0.01, 0],
  ])('to %d turns shows and sets %d ms on its slider', (turns, offsetMs) => {
    const run = playToEnd();
    const drag = dragHand(run, 'payment', turns);
    expect(drag?.turned?.offsetUs).toBe(offsetMs * 1000);
    drag?.finish();
    expect(run.getKnob('payment-clock')).toBe(offsetMs);
    expect(run.tries?.current.commands).toEqual([]);
  });

  it('sets a clock without a slider from the start of the next try', () => {
    const run = playToEnd();
    dragHand(run, 'kitchen', -0.25)?.finish();
    const commands = run.tries?.current.commands.map(({ at, command }) => [at, formatCommand(command, run)]);
    expect(commands).toEqual([[0, 'set the clock of Kitchen 250 ms slow']]);
  });
});

it('sets the scenario’s slow clock right with its slider, and mentions no other fault', () => {
  const run = playToEnd();
  dragHand(run, 'payment', 0)?.finish();
  const { text, why } = playToEnd(run).result();
  expect([text, why]).toEqual(['Every line comes after its cause.', 'All clocks agreed.']);
  expect(run.tries?.current).toEqual({ knobs: { 'payment-clock': 0 }, commands: [] });
});

it('stays at the end of a try when a knob changes no event, and records it', () => {
  const run = playToEnd();
  run.setKnobs({ sort: 'number' });
  const { hasEnded, tries } = run.store.getState();
  expect(hasEnded).toBe(true);
  expect(tries.map(({ outcome }) => outcome)).toEqual([
    'The log says: pizza paid, then pizza ordered.',
    'Every line comes after its cause.',
  ]);
});

it('lets an action that is pressed after the end wait for its event, once', () => {
  const run = playToEnd();
  for (const action of [...scenario.actions, ...scenario.actions]) {
    run.runAction(action);
    playToEnd(run);
  }
  expect(run.tries?.current.commands.map(({ at }) => at)).toEqual([1_180_000]);
  expect(run.result().numbers['number of door']).toBe(5);
});
