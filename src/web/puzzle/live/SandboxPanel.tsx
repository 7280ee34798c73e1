/** A lesson's sandbox: the learner attacks the system with its fixes installed. Nothing is graded or saved. */

import { useMemo, useState } from 'react';
import { describeTry } from '#/course/puzzles/describe-try';
import { addMoves, type LiveMove, removeMoves } from '#/course/puzzles/live-moves';
import { getSandboxResult, type LoadedSandbox, SANDBOX_VERDICTS, withstands } from '#/course/puzzles/sandbox';
import { Button, cx, Switch } from '#/web/ui';
import styles from '../controls/Controls.module.css';
import { PuzzleFrame, type ResultLine } from '../frame/PuzzleFrame';
import { LiveTimeline } from './LiveTimeline';
import {
  describeActivity,
  handleLiveKey,
  LiveControls,
  LiveStage,
  LiveTools,
  listLiveMenuItems,
} from './live-parts';
import { type LiveRun, useLiveRun } from './use-live-run';

const TONES = { ok: 'success', degraded: 'price', violated: 'broken' } as const;

interface SandboxPanelProps {
  loaded: LoadedSandbox;
  /** The moves with which the learner has won the puzzle that the sandbox replays, or null. A new win starts it again, unless it has been changed. */
  winningMoves: readonly string[] | null;
  getShareUrl: () => string;
}

function Switches({ run }: { run: LiveRun }) {
  const { system, committedMoves: moves } = run;
  return (
    <fieldset className={cx(styles.group, styles.switches)} aria-label="Fixes">
      {system.switches?.map(({ id, label }) => {
        const off: readonly LiveMove[] = [{ type: 'off', id }];
        return (
          <Switch
            key={id}
            label={label}
            checked={!moves.some((move) => move.type === 'off' && move.id === id)}
            onChange={(isOn) => run.release((isOn ? removeMoves : addMoves)(moves, off))}
          />
        );
      })}
    </fieldset>
  );
}

/** Chooses the first attack, and says whose it is. */
function chooseAttack(loaded: LoadedSandbox, winningMoves: readonly string[] | null) {
  if (winningMoves && withstands(loaded, winningMoves))
    return { moveIds: winningMoves, intro: 'This is the attack that you won with.', name: 'Your attack' };
  const intro = winningMoves
    ? 'Your attack doesn’t fit this system, so this is ours.'
    : 'This is our attack from above.';
  return { moveIds: loaded.sandbox.attack, intro, name: 'Our attack' };
}

export function SandboxPanel(props: SandboxPanelProps) {
  const { sandbox, module } = props.loaded;
  const { loaded, winningMoves } = props;
  const attack = useMemo(() => chooseAttack(loaded, winningMoves), [loaded, winningMoves]);
  const [ownMoveIds, setMoveIds] = useState<readonly string[] | null>(null);
  const moveIds = ownMoveIds ?? attack.moveIds;
  const [goalIndex, setGoalIndex] = useState(0);
  const [hinted, setHinted] = useState<readonly LiveMove[] | null>(null);
  const run = useLiveRun({ system: sandbox, module, moveIds, onChange: setMoveIds, playsFirstMoves: true });
  const { judge, isSolution } = run;
  const isFirstAttack = ownMoveIds === null && !isSolution && !run.isPreview;
  const goal = isFirstAttack && !judge ? undefined : sandbox.goals[goalIndex];
  const result = useMemo(
    () => judge && getSandboxResult(sandbox, judge, goal ? [goal] : []),
    [sandbox, judge, goal],
  );

  function describeResult(): ResultLine {
    if (hinted === run.moves && !run.isAiming) return { verdict: 'Hint:', text: goal?.hint };
    if (isFirstAttack && !result && !run.isAiming)
      return { text: `${attack.intro} ${describeTry(sandbox, module, run.moves)}` };
    const activity = describeActivity(run);
    if (activity || !result) return activity ?? { text: sandbox.healthy };
    const { outcome, reason, isWon } = result;
    // At a price, the attack may still do what it did in the opening.
    const fate = outcome.status === 'ok' ? ' has failed' : ', replayed';
    const text = isFirstAttack ? `${attack.name}${fate}. ${reason}` : reason;
    const line = { headline: outcome.text, text, isAway: !run.hasEnded };
    if (!isWon) return { ...line, verdict: SANDBOX_VERDICTS[outcome.status], tone: TONES[outcome.status] };
    return isSolution
      ? { ...line, verdict: 'A solution:' }
      : { ...line, verdict: 'Goal reached', tone: 'success' };
  }

  function goToNextGoal(): void {
    setGoalIndex(goalIndex + 1);
    run.change([]);
  }

  const nextLabel = goalIndex + 1 < sandbox.goals.length ? 'Next goal' : 'Play freely';
  const puzzle = {
    kind: 'live',
    title: sandbox.rules,
    rules: goal?.text ?? sandbox.rules,
    concept: '',
  } as const;
  return (
    <PuzzleFrame
      panel={{ loaded: { puzzle }, saved: { best: null }, isInArticle: true, getShareUrl: props.getShareUrl }}
      goalLabel={goal ? 'Optional goal' : 'Sandbox'}
      stage={<LiveStage run={run} outcome={result?.outcome} />}
      timeline={<LiveTimeline run={run} />}
      result={describeResult()}
      controls={
        <>
          <Switches run={run} />
          <LiveControls run={run} />
        </>
      }
      tools={<LiveTools run={run} />}
      // Beside several switches, a low window has no room for this button below the result.
      actions={
        result?.isWon && !run.isPreview ? <Button onClick={goToNextGoal}>{nextLabel}</Button> : undefined
      }
      onHint={goal && (() => setHinted(run.moves))}
      onShowSolution={goal && (() => run.send({ type: 'show solution', moves: goal.solution }))}
      menuItems={listLiveMenuItems(run)}
      onKeyDown={(event) => handleLiveKey(event, run)}
    />
  );
}
