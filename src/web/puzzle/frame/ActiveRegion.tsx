/** Lets only one puzzle of a page play: the one that was touched last, or else the one that has come into sight. */

import {
  createContext,
  type ReactNode,
  useContext,
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
} from 'react';
import { create } from 'zustand';

/** A region is in sight while it reaches into this middle band of the window. */
const BAND_MARGIN = '-35% 0px';
/** In a window taller than this many pixels, a region at the top may never reach the middle. */
const TALL_WINDOW = 1200;
const TALL_BAND_MARGIN = '-200px 0px -35%';
/** Beyond this, a region's canvases are hidden. The margin brings them back before they scroll into the window. */
const OFFSCREEN_MARGIN = '15% 0px';

/** The regions that may play. The last one does. */
const useCandidates = create<{ readonly ids: readonly string[] }>(() => ({ ids: [] }));

function setCandidate(id: string, isCandidate: boolean): void {
  const others = useCandidates.getState().ids.filter((other) => other !== id);
  useCandidates.setState({ ids: isCandidate ? [...others, id] : others });
}

const IsActiveContext = createContext(true);

/** False while playback must wait. Always true outside an `ActiveRegion`. */
export const useIsActive = (): boolean => useContext(IsActiveContext);

/** Calls `onLeave` when the learner moves on from the region. */
export function useOnLeave(onLeave: () => void): void {
  const isActive = useIsActive();
  const wasActive = useRef(isActive);
  const leave = useEffectEvent(onLeave);
  useEffect(() => {
    if (wasActive.current && !isActive) leave();
    wasActive.current = isActive;
  }, [isActive]);
}

export function ActiveRegion({ children }: { children: ReactNode }) {
  const id = useId();
  const ref = useRef<HTMLDivElement>(null);
  const isActive = useCandidates(({ ids }) => ids.at(-1) === id);
  const [isOffscreen, setIsOffscreen] = useState(false);
  useEffect(() => {
    const band = new IntersectionObserver(
      (entries) => {
        // Full screen resizes the page behind a presentation, which may bring another puzzle into the band.
        const isCovered = document.fullscreenElement?.contains(ref.current) === false;
        setCandidate(id, !isCovered && (entries.at(-1)?.isIntersecting ?? false));
      },
      { rootMargin: innerHeight > TALL_WINDOW ? TALL_BAND_MARGIN : BAND_MARGIN },
    );
    // A region that was touched at the window's edge has never been in the band.
    const viewport = new IntersectionObserver((entries) => {
      if (!entries.at(-1)?.isIntersecting) setCandidate(id, false);
    });
    const surroundings = new IntersectionObserver(
      (entries) => setIsOffscreen(!entries.at(-1)?.isIntersecting),
      {
        rootMargin: OFFSCREEN_MARGIN,
      },
    );
    const observers = [band, viewport, surroundings];
    for (const observer of observers) observer.observe(ref.current as Element);
    return () => {
      for (const observer of observers) observer.disconnect();
      setCandidate(id, false);
    };
  }, [id]);
  const activate = () => setCandidate(id, true);
  return (
    <div
      ref={ref}
      data-offscreen={isOffscreen ? '' : undefined}
      onPointerDownCapture={activate}
      onKeyDownCapture={activate}
      onClickCapture={activate}
    >
      <IsActiveContext value={isActive}>{children}</IsActiveContext>
    </div>
  );
}
