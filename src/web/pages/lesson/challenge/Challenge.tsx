/** A lesson's challenge. It is solved by making a run that meets its target; there is no submit button. */

import { useCallback, useEffect, useRef, useState } from 'react';
import { findBrokenRules } from '#/course/grading/challenge';
import { findRunCell } from '#/course/grading/outcome-table';
import type { Challenge as ChallengeData } from '#/course/schema/challenge';
import { type FigurePart, SelectedControls } from '#/web/figure';
import { loadSavedRun, type Player } from '#/web/player';
import type { SavedRun } from '#/web/progress/answer';
import { useLessonProgress } from '#/web/progress/use-progress';
import { Button, ButtonRow, CheckIcon } from '#/web/ui';
import { useActivityState, useLesson } from '../LessonContext';
import { FigurePanel, revealFigure } from '../lesson-figure/InlineFigure';
import { onRunEnd } from '../players/on-run-end';
import { usePlayer } from '../players/use-player';
import { HintButton, Hints } from '../questions/answer-controls';
import card from '../questions/Card.module.css';
import { AllowedControls } from './AllowedControls';
import { getAttempt } from './attempt';
import styles from './Challenge.module.css';
import { Checklist } from './Checklist';
import { OutcomeTable } from './OutcomeTable';
import type { OutcomeTarget } from './outcomes';
import { evaluateOutcome, getTableStatus } from './outcomes';

interface OutcomeTracker {
  /** Feedback on the last run or attempt to rule out a cell. */
  readonly message: string | null;
  /** Declares that no run can reach a cell. If one can, only shows a message. */
  ruleOut(cell: string): void;
}

/** Fills the outcome table from the learner's runs, whether they are played in the challenge or in the intro. */
function useOutcomeTracker(player: Player, challenge: ChallengeData, target: OutcomeTarget): OutcomeTracker {
  const { simulator, introPlayer, dispatch, getProgress } = useLesson();
  const [message, setMessage] = useState<string | null>(null);

  useEffect(() => {
    const unsubscribes = [player, introPlayer].map((sourcePlayer) =>
      onRunEnd(sourcePlayer, (run, savedRun) => {
        // Only the intro's runs can be extended, and the challenge's player couldn't replay them.
        if (run.view.at > simulator.scenario.stop.atUs) return;
        const brokenRules = findBrokenRules(challenge, simulator.scenario, getAttempt(sourcePlayer));
        if (brokenRules.length > 0) {
          if (sourcePlayer === player) setMessage(`This run doesn’t count. ${brokenRules.join(' ')}`);
          return;
        }
        const previous = getProgress().challenge;
        const { newCell, message: runMessage } = evaluateOutcome(
          previous,
          findRunCell(target, run, simulator.scenario, simulator.module),
        );
        if (newCell === null) {
          if (sourcePlayer === player) setMessage(runMessage);
          return;
        }
        const cells = { ...previous.cells, [newCell]: { run: savedRun, hints: previous.hints } };
        const { isSolved, message: statusMessage } = getTableStatus(target, { ...previous, cells });
        dispatch({ type: isSolved ? 'SOLVE' : 'RESOLVE_CELL' }, (progress) => ({
          ...progress,
          challenge: { ...progress.challenge, cells, isSolved },
        }));
        setMessage(`${runMessage} ${statusMessage}`);
      }),
    );
    return () => {
      for (const unsubscribe of unsubscribes) unsubscribe();
    };
  }, [player, introPlayer, target, challenge, simulator, dispatch, getProgress]);

  const ruleOut = useCallback(
    (cell: string) => {
      const reason = target.impossible[cell];
      if (reason === undefined) {
        setMessage(`Some run does end there: ${cell}. Look for it.`);
        return;
      }
      const previous = getProgress().challenge;
      const ruledOut = [...previous.ruledOut.filter((other) => other !== cell), cell];
      const { isSolved, message: statusMessage } = getTableStatus(target, { ...previous, ruledOut });
      dispatch({ type: isSolved ? 'SOLVE' : 'RESOLVE_CELL' }, (progress) => ({
        ...progress,
        challenge: { ...progress.challenge, ruledOut, isSolved },
      }));
      setMessage(`Right. ${statusMessage}`);
    },
    [target, dispatch, getProgress],
  );

  return { message, ruleOut };
}

export function Challenge({ challenge }: { challenge: ChallengeData }) {
  const { simulator, slug, updateProgress } = useLesson();
  const { target } = challenge;
  const { hints: hintCount } = useLessonProgress(slug).challenge;
  const isSolved = useActivityState('challenge') === 'solved';
  const player = usePlayer({
    // Extra time could meet a condition that the challenge's faults and settings don't.
    scenario: { ...simulator.scenario, runLength: 'fixed' },
    module: simulator.module,
    ...(challenge.start ? { variant: challenge.start } : {}),
    ...(challenge.opening ? { opening: challenge.opening } : {}),
  });
  const { faults: tools, knobs } = challenge.allowed;
  const controls = knobs && <SelectedControls knobIds={knobs} actionIds={[]} />;
  const hide: FigurePart[] = tools ? ['controls', 'knobs'] : ['controls', 'knobs', 'faults'];
  const ref = useRef<HTMLElement>(null);
  const [replayError, setReplayError] = useState<string | null>(null);

  useEffect(() => player.store.subscribe(() => setReplayError(null)), [player]);

  function replayRun(run: SavedRun): void {
    setReplayError(loadSavedRun(player, run));
    revealFigure(ref.current);
    player.play();
  }

  return (
    <section
      ref={ref}
      id="the-challenge"
      data-part="challenge"
      data-wide=""
      aria-labelledby={`challenge-${challenge.id}`}
    >
      <FigurePanel
        header={
          <>
            <h3 id={`challenge-${challenge.id}`} className={card.heading}>
              {challenge.title}
            </h3>
            <p>{challenge.goal}</p>
          </>
        }
        figure={{
          player,
          label: challenge.title,
          hide,
          tools,
          controls,
        }}
      >
        <AllowedControls player={player} allowed={challenge.allowed} />
        {'outcomes' in target ? (
          <OutcomeStatus challenge={challenge} player={player} target={target} onReplay={replayRun} />
        ) : (
          <Checklist challenge={challenge} player={player} conditions={target.conditions} />
        )}
        <div role="status" className={styles.solved}>
          {isSolved && (
            <>
              <b>
                <CheckIcon size={22} />
                <span>Challenge solved</span>
              </b>
              <p>{challenge.explanation}</p>
            </>
          )}
        </div>
        {replayError && <p role="alert">{replayError}</p>}
        <ButtonRow className={card.interactive}>
          <Button onClick={() => player.seek(player.timeScale().end)}>Run to the end</Button>
          <Button onClick={() => player.restoreDefaults()}>New run</Button>
          <HintButton
            hints={challenge.hints}
            shownCount={hintCount}
            onShowNext={() =>
              updateProgress((lesson) => ({
                ...lesson,
                challenge: { ...lesson.challenge, hints: Math.min(3, hintCount + 1) },
              }))
            }
          />
        </ButtonRow>
        <Hints hints={challenge.hints} shownCount={hintCount} />
      </FigurePanel>
    </section>
  );
}

interface OutcomeStatusProps {
  challenge: ChallengeData;
  player: Player;
  target: OutcomeTarget;
  onReplay: (run: SavedRun) => void;
}

function OutcomeStatus({ challenge, player, target, onReplay }: OutcomeStatusProps) {
  const { message, ruleOut } = useOutcomeTracker(player, challenge, target);
  const { slug } = useLesson();
  const progress = useLessonProgress(slug).challenge;
  return (
    <>
      <OutcomeTable target={target} progress={progress} onReplay={onReplay} onRuleOut={ruleOut} />
      <p role="status" className={card.notice}>
        {message}
      </p>
    </>
  );
}
