import { type RefObject, use, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { createTokenResolver, paintShapes, type TokenResolver } from '#/web/drawing/paint-shapes';
import { PenContext } from '#/web/drawing/pen';
import type { Shape } from '#/web/drawing/shapes';

/** Sharper than this costs frames on a phone, and shows no difference in things that move. */
const MAX_PIXEL_RATIO = 2;
const THEME_QUERIES = ['(prefers-color-scheme: dark)', '(forced-colors: active)', '(prefers-contrast: more)'];

/** Returns a resolver that is replaced when the theme changes or the fonts arrive. */
function useTokenResolver(): TokenResolver {
  const create = () => ({ resolve: createTokenResolver(document.documentElement) });
  const [{ resolve }, setResolver] = useState(create);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const renew = () => setResolver({ resolve: createTokenResolver(document.documentElement) });
    const observer = new MutationObserver(renew);
    observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    for (const query of THEME_QUERIES) matchMedia(query).addEventListener('change', renew, { signal });
    document.fonts?.addEventListener('loadingdone', renew, { signal });
    return () => {
      observer.disconnect();
      controller.abort();
    };
  }, []);
  return resolve;
}

/**
 * Returns a function that runs a task at once, unless a render still waits for its layout. The last such task then runs
 * after that layout, and before the frame is shown, which is when an observer first reports.
 */
function useAfterLayout(ref: RefObject<Element | null>): (task: () => void) => void {
  const state = useRef<{ isWaiting: boolean; task?: () => void }>({ isWaiting: false });
  useLayoutEffect(() => {
    if (!ref.current) return;
    state.current.isWaiting = true;
    const observer = new ResizeObserver(() => {
      observer.disconnect();
      const { task } = state.current;
      state.current = { isWaiting: false };
      task?.();
    });
    observer.observe(ref.current);
    return () => observer.disconnect();
  });
  return (task) => {
    if (state.current.isWaiting) state.current.task = task;
    else task();
  };
}

/**
 * Paints shapes on a canvas, in the page's theme. Only for components that are never prerendered.
 * @param size In the units of the shapes.
 * @param scale CSS pixels per unit.
 * @returns The `props` of the canvas, and `paint`, which does nothing for the array that it has painted last.
 */
export function useShapeCanvas(size: Point, scale: number) {
  const ref = useRef<HTMLCanvasElement>(null);
  const resolve = useTokenResolver();
  const pen = use(PenContext);
  const afterLayout = useAfterLayout(ref);
  const pixels = scale * Math.min(MAX_PIXEL_RATIO, devicePixelRatio);
  const [width, height] = size.map((length) => Math.round(length * pixels));
  const painted = useRef<readonly unknown[]>([]);
  function paint(shapes: readonly Shape[]): void {
    const context = ref.current?.getContext('2d');
    const inputs = [shapes, resolve, pen, width, height];
    if (!context || inputs.every((input, i) => input === painted.current[i])) return;
    painted.current = inputs;
    context.setTransform(pixels, 0, 0, pixels, 0, 0);
    context.clearRect(-1, -1, size[0] + 2, size[1] + 2);
    context.lineCap = 'round';
    context.lineJoin = 'round';
    paintShapes(context, shapes, resolve, pen);
  }
  // Setting a font or drawing a text forces a layout, so a drag would otherwise need two for each move.
  return {
    props: { ref, width, height },
    paint: (shapes: readonly Shape[]) => afterLayout(() => paint(shapes)),
  };
}
