/** Provides the curve that the cards show: a step's recorded one, or one that a worker measures for free play. */

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import {
  type CurveRequest,
  FREE_SAMPLE,
  type FreeCurve,
  listFreeMeters,
} from '#/course/playground/free-curve';
import { formatDuration } from '#/engine/text';
import type { PlaygroundPlayer } from './playground-player';
import type { ShownCurve } from './Result';
import { getPeak, getTop, listLines } from './read-curve';

/** Resolves once the curve is done, and rejects if that fails or is aborted. */
export type MeasureCurve = (
  request: CurveRequest,
  signal: AbortSignal,
  onProgress: (curve: FreeCurve) => void,
) => Promise<unknown>;

export function useStepCurve({ step, playground, store }: PlaygroundPlayer): ShownCurve | null {
  const count = useStore(store, ({ visited }) => visited.length);
  return useMemo(() => {
    if (!step?.curve) return null;
    const { slider, unit, labels } = step.curve;
    const lines = listLines(playground.meters, playground.curves?.[step.id]?.slice(0, count) ?? [], labels);
    return { slider, lines, top: getTop(lines), caption: `The numbers are ${unit}.` };
  }, [step, playground, count]);
}

/** Measures the curve of the slider that moved last. It waits for the end of a drag, and stops while it is off. */
export function useFreeCurve(
  player: PlaygroundPlayer,
  measure: MeasureCurve,
  isOn: boolean,
  isActive: boolean,
): ShownCurve | null {
  const { playground, store } = player;
  const slider = useStore(store, (state) => state.slider);
  // The curve doesn't depend on its own slider.
  const key = useStore(store, ({ settings }) =>
    isOn ? JSON.stringify([slider, { ...settings, values: { ...settings.values, [slider]: null } }]) : '',
  );
  const [result, setResult] = useState<{ key: string; curve: FreeCurve | 'failed' }>();
  const curve = result?.key === key ? result.curve : null;
  const isNeeded = isOn && isActive && (curve === null || (curve !== 'failed' && curve.isRough));
  useEffect(() => {
    if (!isNeeded) return;
    const controller = new AbortController();
    const { signal } = controller;
    measure({ slider, settings: store.getState().settings }, signal, (next) =>
      setResult({ key, curve: next }),
    ).catch(() => signal.aborted || setResult({ key, curve: 'failed' }));
    return () => controller.abort();
  }, [isNeeded, key, slider, store, measure]);
  return useMemo(() => {
    if (!isOn) return null;
    const { sliders, gapUs } = playground.system;
    const points = curve && curve !== 'failed' ? curve.points : [];
    const all = listLines(listFreeMeters(playground), [points]);
    const lines = all.filter((line, index) => index === 0 || getPeak(line) > 0);
    const time = formatDuration(FREE_SAMPLE.gaps * gapUs);
    let caption = `Counts are per 100 requests, in the first ${time} after these faults hit a healthy system.`;
    if (curve === 'failed') caption = 'The curve couldn’t be computed. Change a setting to try again.';
    else if (curve?.isRough !== false) caption = 'Rough so far: still computing…';
    return {
      slider,
      lines,
      top: getTop(lines),
      caption: `Curve over “${sliders[slider]?.label}”. ${caption}`,
    };
  }, [isOn, playground, slider, curve]);
}
