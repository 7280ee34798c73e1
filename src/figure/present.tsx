/** The figure alone on the whole screen, for a lecture: larger, and moved by the keys that a clicker sends. */

import { type RefObject, useEffect, useRef, useState } from 'react';
import { Button, FullScreenIcon, IconButton } from '#/ui';
import styles from './Figure.module.css';
import { useRun } from './run';

export function usePresenting(box: RefObject<HTMLElement | null>): boolean {
  const [presenting, setPresenting] = useState(false);
  const was = useRef(false);
  useEffect(() => {
    const changed = () => setPresenting(box.current !== null && document.fullscreenElement === box.current);
    document.addEventListener('fullscreenchange', changed);
    return () => document.removeEventListener('fullscreenchange', changed);
  }, [box]);
  // Keys go to what has the focus: to the figure on the whole screen, and afterwards to the button that was pressed.
  useEffect(() => {
    const now = presenting ? box.current : box.current?.querySelector<HTMLElement>('[data-present]');
    if (presenting || was.current) now?.focus({ preventScroll: true });
    was.current = presenting;
  }, [presenting, box]);
  return presenting;
}

export function PresentButton({ box }: { box: RefObject<HTMLElement | null> }) {
  // A browser may say no, as inside somebody else's page: then the figure stays as it is.
  const present = () => void box.current?.requestFullscreen?.().catch(() => {});
  return <IconButton label="Full screen" icon={<FullScreenIcon />} data-present="" onClick={present} />;
}

/** Above the pictures on the whole screen: what is shown, the keys, and the way back. */
export function PresentHead() {
  const { scenario } = useRun();
  return (
    <div className={styles.lecture}>
      <b>{scenario.title}</b>
      <span>Space: play</span>
      <span>← →: step</span>
      <Button variant="quiet" onClick={() => void document.exitFullscreen()}>
        Leave full screen
      </Button>
    </div>
  );
}
