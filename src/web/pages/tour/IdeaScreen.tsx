/** Names what the learner has just done, beside a picture of it. */

import { type ReactNode, useMemo, useState } from 'react';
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
  /** The puzzles of its pictures, by id. */
  stills: Readonly<Record<string, LoadedPuzzle<LivePuzzle>>>;
  next: ReactNode;
}

export function IdeaScreen({ idea, stills, next }: IdeaScreenProps) {
  const [shownId, setShownId] = useState(idea.still);
  const { puzzle, module, solution } = stills[shownId] as LoadedPuzzle<LivePuzzle>;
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
        <ul>
          {idea.terms.map(([term, meaning, still]) => {
            const words = (
              <>
                <b>{term}.</b> {attachUnits(meaning)}
              </>
            );
            return (
              <li key={term}>
                {still ? (
                  <button type="button" aria-pressed={still === shownId} onClick={() => setShownId(still)}>
                    {words}
                  </button>
                ) : (
                  <p>{words}</p>
                )}
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
  return (
    <StoryPanel
      title={idea.title}
      isWordy
      headline={{ text: outcome.text }}
      stage={
        <PlayerProvider key={shownId} value={player}>
          <RunStage hasEnded reaction={outcome.reaction} />
        </PlayerProvider>
      }
      feedback={text}
      controls={next}
    />
  );
}
