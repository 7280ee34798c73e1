import { useEffect, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { createTokenResolver, paintShapes, type TokenResolver } from '#/web/drawing/paint-shapes';
import { usePainter } from '../cursor-hooks';
import type { Motion } from './draw-motion';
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
  motion: Motion;
  /** In stage units. */
  size: Point;
  /** CSS pixels per stage unit. */
  scale: number;
}

/** Paints what moves on every frame of playback. It touches no DOM, so a frame needs no style or layout. */
export function MotionCanvas({ motion, size, scale }: MotionCanvasProps) {
  const ref = useRef<HTMLCanvasElement>(null);
  const resolve = useTokenResolver();
  const pixels = scale * Math.min(MAX_PIXEL_RATIO, devicePixelRatio);
  usePainter((at) => {
    const context = ref.current?.getContext('2d');
    if (!context) return;
    context.setTransform(pixels, 0, 0, pixels, 0, 0);
    context.clearRect(-1, -1, size[0] + 2, size[1] + 2);
    context.lineCap = 'round';
    context.lineJoin = 'round';
    paintShapes(context, motion.draw(at), resolve);
  });
  return (
    <canvas
      ref={ref}
      className={styles.canvas}
      width={Math.round(size[0] * pixels)}
      height={Math.round(size[1] * pixels)}
    />
  );
}
