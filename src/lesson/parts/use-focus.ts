/** Moves the focus to where the answer is, once, when it appears. */

import { type RefObject, useEffect, useRef } from 'react';

/** For a heading with `tabIndex={-1}`: it takes the focus each time the learner makes `when` true, or another value. */
export function useFocusWhen<E extends HTMLElement>(when: boolean | number | null): RefObject<E | null> {
  const element = useRef<E>(null);
  const before = useRef(when);
  useEffect(() => {
    if (when && when !== before.current) element.current?.focus();
    before.current = when;
  }, [when]);
  return element;
}
