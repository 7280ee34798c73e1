import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import {
  type ComputedPicture,
  type Frame,
  getFrame,
  getLastStep,
  getStartPosition,
  type PictureControl,
  type Position,
} from '#/course/pictures/computed-picture';

/** A control with its current option. */
export interface ControlState extends PictureControl {
  readonly index: number;
  /** Clamps the index to the options. */
  readonly select: (index: number) => void;
}

export interface PictureState<Drawing = unknown> {
  readonly picture: ComputedPicture<string, unknown, Drawing>;
  readonly frame: Frame<Drawing>;
  /** @throws If the picture has no such control. */
  readonly getControl: (name: string) => ControlState;
  /** Returns the frame that these changes of position would give, to show all outcomes at once. */
  readonly peek: (changes: Position) => Frame<Drawing>;
}

/** Holds the position of a picture's controls, and looks up its frame. */
export function usePicture<Drawing>(
  picture: ComputedPicture<string, unknown, Drawing>,
): PictureState<Drawing> {
  const [selected, setPosition] = useState(() => getStartPosition(picture.controls));
  // Paper and prerendered HTML can't be stepped through, so they show how the run ends.
  const [isStatic, setIsStatic] = useState(import.meta.env.SSR);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    addEventListener('beforeprint', () => flushSync(() => setIsStatic(true)), { signal });
    addEventListener('afterprint', () => setIsStatic(false), { signal });
    return () => controller.abort();
  }, []);
  const position = isStatic ? { ...selected, ...getLastStep(picture.controls) } : selected;
  return {
    picture,
    frame: getFrame(picture, position),
    peek: (changes) => getFrame(picture, { ...position, ...changes }),
    getControl(name) {
      const control = picture.controls.find((other) => other.name === name);
      const index = position[name];
      if (!control || index === undefined) throw new Error(`The picture has no control called ${name}.`);
      const select = (wanted: number) => {
        const next = Math.max(0, Math.min(control.options.length - 1, wanted));
        setPosition((current) => (current[name] === next ? current : { ...current, [name]: next }));
      };
      return { ...control, index, select };
    },
  };
}
