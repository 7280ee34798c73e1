/** A Live puzzle: the learner breaks a running system. */

import { useEffect, useLayoutEffect, useMemo } from 'react';
import { getLiveResult } from '#/course/puzzles/live';
import { getLiveMoveId, isLasting } from '#/course/puzzles/live-moves';
import { cacheGrade, isSolvedBy } from '#/course/puzzles/solution';
import type { LivePuzzle } from '#/course/schema/puzzle';
import { useOnLeave } from '../frame/ActiveRegion';
import { recordShownSolution, useHint } from '../frame/help';
import { PuzzleFrame, type ResultLine } from '../frame/PuzzleFrame';
import { usePendingResult } from '../frame/use-pending-result';
import type { PuzzlePanelProps } from '../puzzle-panel-props';
import { LiveTimeline } from './LiveTimeline';
import {
  describeActivity,
  handleLiveKey,
  LiveControls,
  LiveStage,
  LiveTools,
  listLiveMenuItems,
} from './live-parts';
import { useLiveRun } from './use-live-run';

export function LivePanel(props: PuzzlePanelProps<LivePuzzle>) {
  const { loaded, saved, onChange, isInArticle, next, onOpenInLab } = props;
  const { puzzle, module, solution } = loaded;
  const run = useLiveRun({
    system: puzzle,
    module,
    moveIds: saved.moves,
    onChange: (moves) => onChange({ ...saved, moves }),
    initialSolution: props.startsWithSolution ? solution.moves : undefined,
  });
  const { judge, isSolution } = run;
  const hint = useHint(props, run.isAiming ? run.tool : run.player);
  const result = useMemo(() => judge && getLiveResult(puzzle, judge), [puzzle, judge]);
  // Saving grades the moves, and a slider may be let go before other effects have run.
  useLayoutEffect(() => {
    if (result) cacheGrade(puzzle, run.moves.map(getLiveMoveId), result.isWon);
  }, [puzzle, run.moves, result]);

  // A win is saved once it has been seen, because the page then marks the puzzle and shows its explanation.
  const isWon = Boolean(result?.isWon) && !isSolution && !run.isPreview && run.invalidIds.length === 0;
  useEffect(() => {
    if (isWon && !(saved.best && isSolvedBy(loaded, saved.best))) onChange({ ...saved, best: saved.moves });
  }, [isWon, loaded, saved, onChange]);
  usePendingResult(!run.isUntouched && !judge, props.onPendingChange);
  // A learner who has seen enough and reads on must still get their win.
  useOnLeave(() => !run.isUntouched && run.playback.state === 'playing' && run.playback.skip());

  function describeResult(): ResultLine {
    if (!result) return { text: `${puzzle.healthy} Try a fault${puzzle.slider ? ' or the slider' : ''}.` };
    const { outcome, reason } = result;
    const ending = { headline: outcome.text, isAway: !run.hasEnded };
    // A learner who has won, and then watches the recovery, hasn't failed.
    const isRepairedWin = saved.best !== null && run.moves.some((move) => isLasting(move) && move.span?.toUs);
    if (!result.isWon && isRepairedWin)
      return { ...ending, verdict: 'This time:', text: reason, action: next };
    if (!result.isWon) return { ...ending, verdict: 'Not yet', tone: 'failure', text: reason };
    // A presentation gives the reason in its next step.
    const showsReason = isInArticle && !(props.startsWithSolution && isSolution);
    const line = { ...ending, text: showsReason && reason, explanation: reason, action: next };
    return isSolution
      ? { ...line, verdict: 'A solution:' }
      : { ...line, verdict: 'You win', tone: 'success' };
  }

  function showSolution(): void {
    run.send({ type: 'show solution', moves: solution.moves });
    recordShownSolution(props, isWon);
  }

  return (
    <PuzzleFrame
      panel={props}
      stage={<LiveStage run={run} outcome={result?.outcome} />}
      timeline={
        <LiveTimeline
          run={run}
          isSlim={props.hasSlimTimeline}
          isAboutTiming={result?.source?.isAboutTiming}
        />
      }
      result={hint.line ?? describeActivity(run) ?? describeResult()}
      controls={<LiveControls run={run} />}
      tools={<LiveTools run={run} />}
      onHint={hint.show}
      onShowSolution={showSolution}
      onOpenInLab={onOpenInLab && (() => onOpenInLab(run.setup))}
      menuItems={listLiveMenuItems(run)}
      onKeyDown={(event) => handleLiveKey(event, run)}
    />
  );
}
