/** What the pizza scenes share. */

import { getMood } from '#/engine/contracts/mood';
import type { GlyphName, Mark, Mood, Point, SceneRun } from '#/engine/contracts/scene';
import { isConfirmed, type OrderHistory } from '../order-outcomes';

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
    person: (offset: Point, name: string, mood: Mood, size: number): Mark => ({
      type: 'person',
      node,
      at: at(node, ...offset),
      name,
      mood,
      size,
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

/** Returns the mood of the customer who placed these orders. A late confirmation counts, because the app shows it. */
export function getCustomerMood(orders: readonly OrderHistory[]): Mood {
  const last = orders.at(-1);
  return last && isConfirmed(last) ? 'pleased' : getMood(last?.request);
}

export const findNode = ({ view }: SceneRun, node: string) => view.nodes.find(({ id }) => id === node);

export const isRunning = (run: SceneRun, node: string): boolean => findNode(run, node)?.status === 'running';

/** Draws a ring around a node while its timer with this name is set. */
export const drawTimer = (run: SceneRun, node: string, name: string): readonly Mark[] =>
  (findNode(run, node)?.timers ?? [])
    .filter((timer) => timer.name === name)
    .map(({ dueAt, setAt }) => ({ type: 'timer', node, dueAt, fullUs: dueAt - setAt }));
