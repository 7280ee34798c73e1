import { useEffect, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import { createTokenResolver, paintShapes, type TokenResolver } from '#/web/drawing/paint-shapes';
import type { Shape } from '#/web/drawing/shapes';
import { usePainter } from '../cursor-hooks';
import styles from './Stage.module.css';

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

interface MotionCanvasProps {
  draw: (now: Micros) => readonly Shape[];
  /** In the units of the shapes. */
  size: Point;
  /** CSS pixels per unit. */
  scale: number;
  /** Paints every frame although the cursor stands still. */
  isAnimating?: boolean;
}

/**
 * Paints what moves on every frame of playback. Any change to the DOM, even of a transform, would cost more than the
 * drawing, because the browser then walks the whole page.
 */
export function MotionCanvas({ draw, size, scale, isAnimating = false }: MotionCanvasProps) {
  const ref = useRef<HTMLCanvasElement>(null);
  const resolve = useTokenResolver();
  const pixels = scale * Math.min(MAX_PIXEL_RATIO, devicePixelRatio);
  const [width, height] = size.map((length) => Math.round(length * pixels));
  const painted = useRef<readonly unknown[]>([]);
  function paint(at: Micros): void {
    const context = ref.current?.getContext('2d');
    const shapes = draw(at);
    const inputs = [shapes, resolve, width, height];
    if (!context || inputs.every((input, i) => input === painted.current[i])) return;
    painted.current = inputs;
    context.setTransform(pixels, 0, 0, pixels, 0, 0);
    context.clearRect(-1, -1, size[0] + 2, size[1] + 2);
    context.lineCap = 'round';
    context.lineJoin = 'round';
    paintShapes(context, shapes, resolve);
  }
  usePainter(paint, { isAnimating, waitsForFrame: true });
  return <canvas ref={ref} className={styles.canvas} width={width} height={height} />;
}
