/**
 * The place of the lesson's one figure: beside the text on a wide screen; on a narrow one after the title, and once it has
 * been scrolled past, folded into a strip at the top of the window that shows the network and what the run came to.
 */

import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { cx } from '#/ui';
import { RunFigure } from '../players/RunFigure';
import { useLesson } from './LessonContext';
import styles from './LessonFigure.module.css';

/** Parts that are about other runs than the figure's. The strip makes way while one of them is read. */
const OF_OTHER_RUNS = '[data-part=twin], section > [data-part=bet]:not([data-in-figure])';

/** Single-column windows that are tall enough to read below the strip. The strip is shorter on phones. */
const PINNED_STRIP_QUERY =
  '(max-width: 699px) and (min-height: 540px), (max-width: 1079px) and (min-height: 600px)';

function isRead(part: Element): boolean {
  const { top, bottom } = part.getBoundingClientRect();
  return top < window.innerHeight / 2 && bottom > window.innerHeight / 2;
}

export function LessonFigure() {
  const { desk, base } = useLesson();
  const { id, turn } = useSyncExternalStore(desk.subscribe, desk.current, desk.current);
  const place = useRef<HTMLDivElement>(null);
  const folded = useFolded(place);
  const [away, setAway] = useState(false);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run may bring the strip back, without a scroll.
  useEffect(() => {
    desk.isHeld = () => {
      const { mode } = desk.current().turn.player.store.getState();
      const focused = place.current?.contains(document.activeElement) ?? false;
      return mode === 'playing' || mode === 'seeking' || (focused && !folded);
    };
    let asked = 0;
    const scrolled = () => {
      cancelAnimationFrame(asked);
      asked = requestAnimationFrame(() => {
        desk.passed(window.innerHeight / 2);
        setAway([...document.querySelectorAll(OF_OTHER_RUNS)].some(isRead));
      });
    };
    window.addEventListener('scroll', scrolled, { passive: true });
    // Folding may have cancelled the look that the same scroll asked for.
    if (folded) scrolled();
    return () => {
      cancelAnimationFrame(asked);
      window.removeEventListener('scroll', scrolled);
    };
  }, [desk, folded, id]);

  const { player, ...rest } = turn;
  return (
    <div ref={place} className={styles.place} data-lesson-figure={id === 'opening' ? 'opening' : 'section'}>
      <div className={cx(styles.figure, folded && styles.folded, folded && away && styles.away)}>
        <RunFigure key={id} player={player} base={base} {...rest} />
      </div>
    </div>
  );
}

/** Whether the figure has been scrolled past. What it leaves keeps its height, so that nothing jumps. */
function useFolded(place: React.RefObject<HTMLDivElement | null>): boolean {
  const [folded, setFolded] = useState(false);
  useEffect(() => {
    const element = place.current;
    if (!element || typeof IntersectionObserver === 'undefined') return;
    const narrow = window.matchMedia(PINNED_STRIP_QUERY);
    const seen = new IntersectionObserver(([entry]) => {
      // On the whole screen it leaves its place empty.
      if (!entry || document.fullscreenElement) return;
      const past = narrow.matches && !entry.isIntersecting && entry.boundingClientRect.bottom < 60;
      if (past) element.style.minHeight = `${element.offsetHeight}px`;
      setFolded(past);
    });
    seen.observe(element);
    // Zooming or rotating need not change the intersection. Observing again forces a callback.
    const refresh = () => {
      seen.unobserve(element);
      seen.observe(element);
    };
    narrow.addEventListener('change', refresh);
    return () => {
      narrow.removeEventListener('change', refresh);
      seen.disconnect();
    };
  }, [place]);
  useEffect(() => {
    if (!folded && place.current) place.current.style.minHeight = '';
    if (!folded) return;
    // What is scrolled to, or gets the focus, must not end up under the strip.
    const { style } = document.documentElement;
    style.scrollPaddingTop = `${place.current?.firstElementChild?.clientHeight ?? 0}px`;
    return () => {
      style.scrollPaddingTop = '';
    };
  }, [folded, place]);
  return folded;
}
