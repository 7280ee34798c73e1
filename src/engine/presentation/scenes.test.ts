import { expect, it } from 'vitest';
import type { Scene } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { View } from '#/engine/sim';
import { getPlaces } from './scenes';

it('lets a scene place a node by a setting of the run', () => {
  const scene: Scene = {
    place: (_pick, _nodes, { params }) => ({ a: { at: [Number(params.x), 0], shape: 'box', size: [9, 9] } }),
    draw: () => [],
    drawMessage: () => null,
  };
  const scenario = { nodes: [{ id: 'a', role: 'server' }] } as Scenario;
  const view = { params: { x: 70 } } as unknown as View;
  expect(getPlaces(scenario, scene, 'wide', view).get('a')?.at).toEqual([70, 0]);
});
