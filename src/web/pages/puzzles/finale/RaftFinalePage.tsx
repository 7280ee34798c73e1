/** The third chapter's ending: the learner's own robbery is played again, against a server that keeps its disk. */

import { useMemo, useState } from 'react';
import { describeOutcome } from '#/course/puzzles/describe-play';
import { getBreakOutcome } from '#/course/puzzles/outcome';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import { usePuzzleProgress } from '#/web/progress/use-progress';
import { DecidingEvent, PlayStage } from '#/web/puzzle';
import { PlaybackButtons, useMovePlayback } from '#/web/puzzle/playback/playback';
import { Button } from '#/web/ui';
import { FinaleFrame } from './FinaleFrame';
import { replayRobbery } from './replay-robbery';

export function RaftFinalePage({ loaded }: { loaded: LoadedPuzzle<BreakPuzzle> }) {
  const { puzzle } = loaded;
  const { best } = usePuzzleProgress(puzzle.id);
  const { isOwn, robbery, rematch } = useMemo(() => replayRobbery(loaded, best), [loaded, best]);
  const [isStarted, setIsStarted] = useState(false);
  const playback = useMovePlayback(isStarted ? rematch : null);
  const play = playback?.play ?? robbery;
  const isDone = playback?.state === 'ended';
  const isUnderWay = isStarted && !isDone;
  const outcome = useMemo(
    () => (isUnderWay ? undefined : getBreakOutcome(puzzle, play)),
    [isUnderWay, puzzle, play],
  );

  function getContent() {
    if (!playback)
      return {
        title: 'The bank wants a rematch',
        text: `${isOwn ? 'You' : 'An attacker'} robbed it by replacing S1, which forgot its vote. Now S1 crashes at the same moment, but restarts with its disk. Do the same moves still work?`,
        controls: (
          <Button variant="primary" onClick={() => setIsStarted(true)}>
            {isOwn ? 'Replay your robbery' : 'Replay the robbery'}
          </Button>
        ),
      };
    if (isDone)
      return {
        title: 'One saved vote stops it',
        text: 'S1 found its vote on its disk, so it elected no second leader. Any two majorities share a server. As long as that server remembers, delays and crashes can stall Raft, but can’t make it overpay.',
        controls: <PlaybackButtons playback={playback} />,
      };
    return {
      title: 'Now S1 keeps its disk',
      text: play.previous ? describeOutcome(play) : 'S2 and S3 both ask for S1’s vote.',
      controls: (
        <>
          <PlaybackButtons playback={playback} />
          <Button onClick={playback.skip}>Show the result</Button>
        </>
      ),
    };
  }

  const { text, ...content } = getContent();
  return (
    <FinaleFrame
      levelId={puzzle.id}
      stage={<PlayStage play={play} outcome={outcome} />}
      headline={outcome && { text: outcome.text }}
      isDone={isDone}
      text={
        <>
          {text} <DecidingEvent play={play} outcome={outcome} />
        </>
      }
      {...content}
    />
  );
}
