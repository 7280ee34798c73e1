/** All of a lesson's playground that loads on demand. */

import { QUIZ_ANCHOR } from '#/course/heading-id';
import type { Playground } from '#/course/playground/playground';
import { SavedPlayground } from '#/web/pages/playground/SavedPlayground';
import type { Progress } from '#/web/progress/progress';
import { Button, cx } from '#/web/ui';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { goToAnchor } from '../go-to-anchor';
import styles from './Puzzle.module.css';

export { PlaygroundStill } from './PlaygroundStill';

interface PlaygroundFrameProps {
  readonly slug: string;
  readonly playground: Playground;
  readonly progress: Progress;
}

export function PlaygroundFrame(props: PlaygroundFrameProps) {
  const behavior = useReducedMotion() ? 'instant' : 'smooth';
  return (
    <div className={cx('supplemental', styles.frame)} data-announcer-scope="">
      <SavedPlayground
        {...props}
        next={
          <Button variant="primary" onClick={() => goToAnchor(QUIZ_ANCHOR, behavior)}>
            To the quiz
          </Button>
        }
      />
    </div>
  );
}
