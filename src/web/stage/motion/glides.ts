/** Moves marks with a key to their next place. A CSS transition would lay out the SVG on every frame. */

import { useEffect, useState } from 'react';
import type { Mark } from '#/engine/contracts';
import { clamp, getDistance, interpolate } from '#/web/drawing/geometry';
import { group, type Shape } from '#/web/drawing/shapes';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import type { PlacedMark } from '../marks/draw-marks';
import { drawStyledMark, type StyledMark } from '../marks/draw-stage';
import type { StageModel } from '../model/stage-model';

/** In real time, because marks also glide while the run is paused. */
export const GLIDE_MS = 400;
/** A mark stays on the canvas a little longer, so that the next event's render can often take it back. */
const REST_MS = 200;

interface Glide {
  readonly from: PlacedMark;
  readonly startMs: number;
}

/** By the key of the mark. */
export type Glides = ReadonlyMap<string, Glide>;

const NO_GLIDES: Glides = new Map();

const indexByKey = (marks: readonly Mark[]) =>
  new Map(marks.flatMap((mark) => ('at' in mark && mark.key !== undefined ? [[mark.key, mark]] : [])));

const hasMoved = (from: PlacedMark, to: PlacedMark) =>
  getDistance(from.at, to.at) > 0 ||
  (from.type === 'arrow' && to.type === 'arrow' && getDistance(from.to, to.to) > 0);

/** Returns a mark on its way. An arrow's tip follows what it points at. */
export function interpolateMark(mark: PlacedMark, { from, startMs }: Glide, nowMs: number): PlacedMark {
  const progress = clamp((nowMs - startMs) / GLIDE_MS);
  const eased = progress * progress * (3 - 2 * progress);
  const at = interpolate([from.at, mark.at], eased);
  if (mark.type !== 'arrow' || from.type !== 'arrow') return { ...mark, at };
  const bend = (1 - eased) * (from.bend ?? 0) + eased * (mark.bend ?? 0);
  return { ...mark, at, to: interpolate([from.to, mark.to], eased), bend };
}

/** Returns the glides after a change of the marks. A mark that gets a new goal on its way turns where it is. */
export function updateGlides(
  glides: Glides,
  before: readonly Mark[],
  after: readonly Mark[],
  nowMs: number,
): Glides {
  const previousMarks = indexByKey(before);
  const updated = new Map<string, Glide>();
  for (const [key, mark] of indexByKey(after)) {
    const [previous, glide] = [previousMarks.get(key), glides.get(key)];
    if (previous && hasMoved(previous, mark))
      updated.set(key, { from: glide ? interpolateMark(previous, glide, nowMs) : previous, startMs: nowMs });
    else if (glide && nowMs < glide.startMs + GLIDE_MS) updated.set(key, glide);
  }
  return updated;
}

/** Returns a function that draws the gliding marks at a time of `performance.now()`. */
export function createGlideDrawer(
  glides: Glides,
  marks: readonly StyledMark[],
): (nowMs: number) => readonly Shape[] {
  const gliding = marks.flatMap(({ mark, isDown }) => {
    const glide = mark.key !== undefined && glides.get(mark.key);
    return glide ? [{ mark, glide, isDown, shapes: drawStyledMark({ mark, isDown }) }] : [];
  });
  return (nowMs) =>
    gliding.map(({ mark, glide, isDown, shapes }) => {
      const moved = interpolateMark(mark, glide, nowMs);
      return group(moved.at, moved.type === 'arrow' ? drawStyledMark({ mark: moved, isDown }) : shapes);
    });
}

/** Returns the current glides, and re-renders when the last has ended. With reduced motion, there are none. */
export function useGlides({ marks, size }: StageModel): Glides {
  const prefersReducedMotion = useReducedMotion();
  const [state, setState] = useState({ marks, size, glides: NO_GLIDES });
  if (state.marks !== marks) {
    const canGlide = !prefersReducedMotion && state.size === size;
    const glides = canGlide ? updateGlides(state.glides, state.marks, marks, performance.now()) : NO_GLIDES;
    setState({ marks, size, glides });
  }
  const { glides } = state;
  useEffect(() => {
    if (glides.size === 0) return;
    const endMs = GLIDE_MS + Math.max(...[...glides.values()].map(({ startMs }) => startMs));
    const finish = () => setState((last) => (last.glides === glides ? { ...last, glides: NO_GLIDES } : last));
    const timer = setTimeout(finish, endMs + REST_MS - performance.now());
    return () => clearTimeout(timer);
  }, [glides]);
  return glides;
}
