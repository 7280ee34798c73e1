/** The stage of a question's run. */

import { useEffect, useRef } from 'react';
import type { Player } from '#/web/player';
import { StageBox } from '#/web/puzzle/frame/PuzzleFrame';
import type { Playback } from '#/web/puzzle/playback/playback';
import { RunStage } from '#/web/puzzle/stages/RunStage';
import { PlayerProvider } from '#/web/stage/player-context';
import styles from './QuestionRun.module.css';
import { scrollIntoSight } from './scroll-into-sight';

interface QuestionRunProps {
  player: Player;
  /** Null while the run waits for the answer. */
  playback: Playback | null;
}

export function QuestionRun({ player, playback }: QuestionRunProps) {
  const ref = useRef<HTMLDivElement>(null);
  const isPlaying = playback?.state === 'playing';
  // On a phone, the buttons that start a run can be a screen below the stage.
  useEffect(() => {
    if (!isPlaying) return;
    // Waits, to overrule the frame's scroll to its feedback.
    const request = requestAnimationFrame(() => scrollIntoSight(ref.current));
    return () => cancelAnimationFrame(request);
  }, [isPlaying]);
  return (
    <PlayerProvider value={player}>
      <div ref={ref} className={styles.run} data-part="stage-area">
        <StageBox>
          <RunStage hasEnded={playback?.state === 'ended'} />
        </StageBox>
      </div>
    </PlayerProvider>
  );
}
