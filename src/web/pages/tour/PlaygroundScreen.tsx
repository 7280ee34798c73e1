/** One goal of a lesson's playground. Meeting it counts there too. */

import { type ReactNode, useMemo } from 'react';
import type { Playground } from '#/course/playground/playground';
import { getGoalKey } from '#/course/puzzles/playground-keys';
import { usePlaygroundAddresses } from '#/web/pages/playground/use-playground-addresses';
import { PlaygroundPanel } from '#/web/playground/PlaygroundPanel';
import { useAllProgress } from '#/web/progress/use-progress';
import { ActiveRegion } from '#/web/puzzle/frame/ActiveRegion';
import { PageTitle } from '#/web/router/PageTitle';
import styles from './PlaygroundScreen.module.css';
import { isWon, saveWin } from './tour-progress';

interface PlaygroundScreenProps {
  slug: string;
  playground: Playground;
  goalId: string;
  next: ReactNode;
}

export function PlaygroundScreen({ slug, playground, goalId, next }: PlaygroundScreenProps) {
  const key = getGoalKey(slug, goalId);
  const progress = useAllProgress();
  const addresses = usePlaygroundAddresses(slug);
  const withOneGoal = useMemo(
    () => ({ ...playground, goals: playground.goals.filter(({ id }) => id === goalId) }),
    [playground, goalId],
  );
  return (
    <div className={styles.screen} data-announcer-scope="">
      <PageTitle className="visually-hidden">Compare the designs</PageTitle>
      {progress && (
        <ActiveRegion>
          <PlaygroundPanel
            playground={withOneGoal}
            linkText={null}
            addresses={addresses}
            metIds={isWon(progress, key) ? [goalId] : []}
            onGoalMet={() => void saveWin(key)}
            next={next}
          />
        </ActiveRegion>
      )}
    </div>
  );
}
