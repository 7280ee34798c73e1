/** Finds the run that a prediction asks about: the opening run, the story's run, or a run of its own. */

import { useEffect, useMemo, useState } from 'react';
import type { LessonData } from '#/course/schema/lesson';
import type { QuestionOf } from '#/course/verify/answer-key';
import type { Player } from '#/player';
import { useLesson } from '../page/LessonContext';
import { useStanding } from '../page/use-flow';
import { useTurn } from '../page/use-turn';
import { createPlayer, usePlayerState } from '../players/use-player';
import { STORY_ID } from './story-id';

const worldOf = ({ bet }: LessonData) => (bet as QuestionOf<'predict'>).variant ?? {};

/** Whether the story tells the same run that the prediction asks about. */
export const storyAnswers = (data: LessonData): boolean =>
  JSON.stringify(worldOf(data)) === JSON.stringify(data.story.variant);

const PINNED_AFTER_MS = 300;

function startStory(): void {
  const story = document.getElementById(STORY_ID);
  // At once, so that Next can then move a comparison off the figure.
  story?.scrollIntoView({ block: 'start', behavior: 'instant' });
  story?.querySelector<HTMLButtonElement>('[data-next]')?.click();
  // On a phone, that scroll may have pinned the figure over the first steps.
  setTimeout(() => story?.querySelector('li')?.scrollIntoView({ block: 'nearest' }), PINNED_AFTER_MS);
}

/** `playOpening` is given where the prediction stands in the opening. `ref` is for the prediction's element. */
export function usePredictedRun(playOpening?: () => void) {
  const { data, lab, main, did } = useLesson();
  const variant = worldOf(data);
  const isOpening = playOpening !== undefined && Object.keys(variant).length === 0;
  const [own, setOwn] = useState<Player | null>(null);
  const { ref, show } = useTurn<HTMLElement>(
    useMemo(() => own && { player: own, label: 'The run that you predicted' }, [own]),
  );
  useEffect(() => {
    if (!own) return;
    show();
    own.play();
    return () => own.pause();
  }, [own, show]);

  const standing = useStanding('bet');
  const watched = own ?? main;
  const seen =
    usePlayerState(watched, ({ ended }) => ended && !watched.isChanged()) && (own !== null || isOpening);
  useEffect(() => {
    if (seen && standing === 'locked') did({ type: 'RECONCILE' }, (kept) => ({ ...kept, reconciled: true }));
  }, [seen, standing, did]);

  function run(): void {
    if (isOpening && !own && !main.isChanged()) playOpening();
    else if (storyAnswers(data)) startStory();
    else if (!own) setOwn(createPlayer({ scenario: lab.scenario, module: lab.module, variant }));
    else {
      show();
      own.restore();
      own.play();
    }
  }
  // Otherwise the verdict stands under the story.
  const hasVerdict = standing === 'reconciled' && (isOpening || !storyAnswers(data));
  return { ref, run, hasVerdict, isInFigure: own !== null };
}
