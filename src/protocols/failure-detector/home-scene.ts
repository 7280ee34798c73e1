/** The low scene of the home page: A asks B whether it is there, and waits. */

import type { Mark, Scene } from '#/engine/contracts/scene';
import { getEffects } from '#/engine/contracts/spec';

export const homeScene: Scene = {
  size: [440, 150],

  place: () => ({
    A: { at: [58, 66], shape: 'circle', size: [88, 88] },
    B: { at: [382, 66], shape: 'circle', size: [88, 88] },
  }),

  draw({ view, history, at }) {
    const timer = view.nodes[0]?.timers.find(({ name }) => name !== 'heartbeat');
    const [text, tone] =
      getEffects(history, 'heard').length > 0
        ? (['heard “yes”', 'ok'] as const)
        : ([timer ? 'waits' : 'no answer', 'waiting'] as const);
    return [
      ...view.nodes.map(({ id }): Mark => ({ type: 'text', node: id, at: at(id), text: id, size: 34 })),
      ...(timer
        ? [{ type: 'timer', node: 'A', dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt } as const]
        : []),
      { type: 'text', node: 'A', at: at('A', 0, 68), text, tone, size: 18 },
    ];
  },

  drawMessage: ({ kind }) =>
    kind === 'question'
      ? { text: 'Are you there?', tone: 'stored', look: 'solid', size: 18 }
      : { text: 'Yes', tone: 'ok', look: 'solid', size: 18 },
};
