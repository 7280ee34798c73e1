/** What the pizza scenes share. */

import type { GlyphName } from '#/engine/contracts/display';
import type { Mark, Point, SceneRun } from '#/engine/contracts/scene';

type Options<Type extends Mark['type']> = Partial<Extract<Mark, { type: Type }>>;

/** Returns functions that create a node's marks. Their positions are relative to its centre. */
export function createMarks({ at }: SceneRun, node: string) {
  return {
    text: (offset: Point, text: string, options: Options<'text'> = {}): Mark => ({
      type: 'text',
      node,
      at: at(node, ...offset),
      text,
      ...options,
    }),
    glyph: (offset: Point, glyph: GlyphName, size: number, options: Options<'glyph'> = {}): Mark => ({
      type: 'glyph',
      node,
      at: at(node, ...offset),
      glyph,
      size,
      ...options,
    }),
    token: (offset: Point, text: string, options: Options<'token'> = {}): Mark => ({
      type: 'token',
      node,
      at: at(node, ...offset),
      text,
      ...options,
    }),
  };
}

export const findNode = ({ view }: SceneRun, node: string) => view.nodes.find(({ id }) => id === node);

export const isRunning = (run: SceneRun, node: string): boolean => findNode(run, node)?.status === 'running';

/** Draws a ring around a node while its timer with this name is set. */
export const drawTimer = (run: SceneRun, node: string, name: string): readonly Mark[] =>
  (findNode(run, node)?.timers ?? [])
    .filter((timer) => timer.name === name)
    .map(({ dueAt, setAt }) => ({ type: 'timer', node, dueAt, fullUs: dueAt - setAt }));
