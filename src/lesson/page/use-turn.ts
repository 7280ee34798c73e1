/** Offers a run to the lesson's figure, for as long as the part of the text that is about it is on the page. */

import { type RefObject, useCallback, useEffect, useId, useRef } from 'react';
import type { Turn } from './desk';
import { useLesson } from './LessonContext';
import { uncover } from './uncover';

export interface Turned<E extends Element> {
  /** For the element of the text that is about the run. */
  readonly ref: RefObject<E | null>;
  /** Brings the run into the figure now. */
  readonly show: () => void;
}

/** `turn`: the same object as long as nothing in it changes; null while there is no run to show. `id` names the opening. */
export function useTurn<E extends Element = HTMLDivElement>(turn: Turn | null, id?: 'opening'): Turned<E> {
  const { desk } = useLesson();
  const own = useId();
  const name = id ?? own;
  const ref = useRef<E>(null);
  useEffect(() => {
    if (ref.current && turn) return desk.offer(name, ref.current, turn);
  }, [desk, name, turn]);
  const show = useCallback(() => {
    desk.show(name);
    uncover(ref.current);
  }, [desk, name]);
  return { ref, show };
}
