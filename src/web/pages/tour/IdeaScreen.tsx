/** Names what the learner has just done, beside a picture of it. */

import { type ReactNode, useMemo } from 'react';
import { parseTry } from '#/course/puzzles/live';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { getLiveStill } from '#/course/puzzles/solution-stills';
import type { LivePuzzle } from '#/course/schema/puzzle';
import { createStillPlayer } from '#/web/pages/lesson/article/create-still-player';
import { usePuzzleProgress } from '#/web/progress/use-progress';
import { RunStage } from '#/web/puzzle/stages/RunStage';
import { PlayerProvider } from '#/web/stage/player-context';
import { attachUnits } from '#/web/ui';
import type { Idea } from '../../../../lessons/tour';
import { BoldText } from './BoldText';
import styles from './IdeaScreen.module.css';
import { StoryPanel } from './StoryPanel';

interface IdeaScreenProps {
  idea: Idea;
  /** The puzzle of its picture. */
  loaded: LoadedPuzzle<LivePuzzle>;
  next: ReactNode;
}

export function IdeaScreen({ idea, loaded: { puzzle, module, solution }, next }: IdeaScreenProps) {
  const { best } = usePuzzleProgress(puzzle.id);
  const { player, outcome } = useMemo(() => {
    const moves = (best && parseTry(puzzle, module, best)) ?? parseTry(puzzle, module, solution.moves);
    const still = getLiveStill(puzzle, module, moves ?? []);
    return { player: createStillPlayer(still, module), outcome: still.outcome };
  }, [puzzle, module, solution, best]);
  const text = (
    <div className={styles.text}>
      {idea.text.map((paragraph) => (
        <p key={paragraph}>
          <BoldText text={paragraph} />
        </p>
      ))}
      {idea.terms && (
        <dl>
          {idea.terms.map(([term, meaning]) => (
            <div key={term}>
              <dt>{term}.</dt> <dd>{attachUnits(meaning)}</dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
  return (
    <StoryPanel
      title={idea.title}
      isWordy
      headline={{ text: outcome.text }}
      stage={
        <PlayerProvider value={player}>
          <RunStage hasEnded reaction={outcome.reaction} />
        </PlayerProvider>
      }
      feedback={text}
      controls={next}
    />
  );
}
