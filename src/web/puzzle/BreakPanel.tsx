/** A Break: the learner delivers the messages and lets time pass. */

import { type ReactNode, useMemo, useState } from 'react';
import { meetsGoals, startBreak } from '#/course/puzzles/break';
import { describeEvents, describeOutcome, getToken } from '#/course/puzzles/describe-play';
import { matchesFilter } from '#/course/puzzles/judge';
import type { Move } from '#/course/puzzles/manual-network';
import type { Play } from '#/course/puzzles/play';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import type { EntryOf } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { attachUnits, Button, PlayIcon, UndoIcon } from '#/web/ui';
import { DeadEnd, formatNextMove, Goals, Win } from './break-feedback';
import { MoveButtons } from './MoveButtons';
import { MoveList } from './MoveList';
import { Panel, type PanelProps } from './Panel';
import { PlayStage } from './PlayStage';
import styles from './Puzzle.module.css';
import { PlaybackButtons, useMovePlayback } from './playback';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { ShareButton } from './ShareButton';
import { useOutlook } from './use-outlook';

/** The room for the opening's last move and the instruction together. */
const MAX_OPENING_LENGTH = 135;

type Content = Omit<PanelProps, 'title' | 'stage'>;

/** What the learner has asked for. Any move ends it. */
type Mode = 'move' | 'drop' | 'drop refused' | 'hint' | 'replay' | 'old trick';

function useBreak({ loaded, saved, onChange }: PuzzlePanelProps<BreakPuzzle>) {
  const { puzzle, module, solution } = loaded;
  const start = useMemo(() => startBreak(puzzle, module), [puzzle, module]);
  const restored = useMemo(() => start.tryReplay(saved.moves), [start, saved.moves]);
  const instruction = useMemo(
    () => formatInstruction(start, start.replay(solution.moves)),
    [start, solution],
  );
  const play = restored ?? start;
  const outlook = useOutlook(loaded, play);
  const [mode, setMode] = useState<Mode>('move');
  // The words wait for the animation, but the buttons don't.
  const [shown, setShown] = useState(play);
  const isWin = (candidate: Play) => meetsGoals(puzzle, candidate.createJudge());

  function goTo(target: Play): void {
    const best = saved.best && start.tryReplay(saved.best);
    const isBest = isWin(target) && !(best && isWin(best) && best.score <= target.score);
    setMode('move');
    onChange({ ...saved, moves: target.moveIds, best: isBest ? target.moveIds : saved.best });
  }

  /** Tells of a dead end as soon as the move that caused it has been seen. */
  function getDeadEnd() {
    if (outlook?.type !== 'dead end') return null;
    return mode === 'hint' || shown.moves.length > outlook.keptMoves ? outlook : null;
  }

  function showHint(): void {
    setMode('hint');
    onChange({ ...saved, hints: saved.hints + (outlook?.type === 'dead end' ? 0 : 1) });
  }

  const isWon = isWin(play);
  const idea = puzzle.hints[saved.hints - 1];
  const showsNextMove = mode === 'hint' && idea === undefined && outlook?.type === 'winnable';
  return {
    puzzle,
    start,
    play,
    shown,
    setShown,
    mode,
    setMode,
    goTo,
    showHint,
    isWon,
    instruction,
    isDamaged: restored === null,
    deadEnd: getDeadEnd(),
    hint: mode === 'hint' ? (idea ?? formatNextMove(play, outlook)) : null,
    suggestedMove: showsNextMove ? outlook.moves[0] : undefined,
    makeMove: (move: Move) => isWon || goTo(play.after(move)),
  };
}

type BreakState = ReturnType<typeof useBreak>;

/** @param win A play that shows whether some messages deliver themselves. */
function formatInstruction(start: Play, win: Play): string {
  const { waiting, canWait } = start.position;
  const isHeld = (sent: EntryOf<'sent'>) =>
    start.network.rules.holds.some((filter) => matchesFilter(filter, sent));
  const hasAutomatic = win.trace
    .slice(start.trace.length)
    .some((entry) => entry.type === 'sent' && !isHeld(entry) && getToken(win, entry));
  if (hasAutomatic) return 'Messages with an arrow wait for your tap. The others travel by themselves.';
  if (waiting.length === 0) return 'Your move.';
  return canWait ? 'Tap a message to deliver it, or wait.' : 'Tap a message to deliver it.';
}

function renderFeedback({
  instruction,
  puzzle,
  play,
  shown,
  mode,
  setMode,
  deadEnd,
  hint,
  isDamaged,
}: BreakState): ReactNode {
  if (deadEnd) return <DeadEnd puzzle={puzzle} play={play} keptMoves={deadEnd.keptMoves} />;
  if (mode === 'drop') return <p>Tap a message to throw it away. That costs no move.</p>;
  if (mode === 'drop refused')
    return <p>You can’t drop that message, because a goal depends on it. Tapping delivers again.</p>;
  if (hint) {
    return (
      <p>
        <strong>Hint:</strong> {attachUnits(hint)}
      </p>
    );
  }
  if (isDamaged)
    return <p>Your saved moves don’t fit this puzzle any more, so it starts from the beginning.</p>;
  // The key makes a screen reader announce a sentence that repeats the last.
  if (shown.previous) return <p key={shown.moves.length}>{attachUnits(describeOutcome(shown))}</p>;
  if (!puzzle.oldTrick) {
    const opening = describeEvents(shown).join(' ');
    return (
      <p>
        {opening.length + instruction.length <= MAX_OPENING_LENGTH && attachUnits(opening)}{' '}
        <strong>{instruction}</strong>
      </p>
    );
  }
  return (
    <p className={styles.invitation}>
      <strong>{instruction}</strong>
      <Button icon={<PlayIcon />} onClick={() => setMode('old trick')}>
        Try the old trick
      </Button>
    </p>
  );
}

function renderTools({ start, play, mode, setMode, goTo, showHint, deadEnd }: BreakState): ReactNode {
  const { previous } = play;
  const kept = deadEnd && (play.path[deadEnd.keptMoves] as Play);
  return (
    <>
      <MoveList play={play} />
      {kept ? (
        <Button variant="primary" icon={<UndoIcon />} onClick={() => goTo(kept)}>
          {play.score > kept.score ? `Go back ${formatCount(play.score - kept.score, 'move')}` : 'Go back'}
        </Button>
      ) : (
        <>
          <Button variant="quiet" unavailable={!previous} onClick={() => goTo(start)}>
            Start over
          </Button>
          <Button variant="quiet" unavailable={!previous} onClick={() => goTo(previous as Play)}>
            Undo
          </Button>
        </>
      )}
      <Button
        variant="quiet"
        pressed={mode === 'drop'}
        unavailable={deadEnd !== null || !play.listMoves().some(({ type }) => type === 'deliver')}
        onClick={() => setMode(mode === 'drop' ? 'move' : 'drop')}
      >
        Drop
      </Button>
      <Button variant="quiet" unavailable={deadEnd !== null} onClick={showHint}>
        Hint
      </Button>
    </>
  );
}

function getWatchedPlay({ mode, puzzle, start, play }: BreakState): Play | null {
  if (mode === 'old trick') return start.replay(puzzle.oldTrick?.moves ?? []);
  return mode === 'replay' ? play : null;
}

export function BreakPanel(props: PuzzlePanelProps<BreakPuzzle>) {
  const state = useBreak(props);
  const { puzzle, start, play, shown, mode, setMode, isWon, deadEnd, suggestedMove, makeMove } = state;
  const playback = useMovePlayback(getWatchedPlay(state));
  const rules = (
    <>
      <p>{attachUnits(puzzle.rules)}</p>
      <Goals puzzle={puzzle} play={shown} />
    </>
  );

  function getContent(): Content {
    if (playback) {
      const hasEnded = playback.state === 'ended';
      const moral = hasEnded && mode === 'old trick' ? puzzle.oldTrick?.text : undefined;
      return {
        rules,
        feedback: <p>{attachUnits(moral ?? describeOutcome(shown))}</p>,
        controls: (
          <>
            <PlaybackButtons playback={playback} />
            <Button variant={hasEnded ? 'primary' : 'plain'} onClick={() => setMode('move')}>
              {mode === 'old trick' ? 'Your turn' : 'Close the replay'}
            </Button>
          </>
        ),
        tools: <MoveList play={shown} />,
      };
    }
    if (isWon && shown === play) {
      return {
        tone: 'success',
        feedback: <Win puzzle={puzzle} play={play} par={props.loaded.solution.moves.length} />,
        controls: props.next,
        tools: (
          <>
            <Button variant="quiet" icon={<PlayIcon />} onClick={() => setMode('replay')}>
              Replay
            </Button>
            <Button variant="quiet" onClick={() => state.goTo(start)}>
              Start over
            </Button>
            <ShareButton getUrl={props.getShareUrl} />
          </>
        ),
      };
    }
    return {
      rules,
      tone: deadEnd ? 'failure' : undefined,
      feedback: renderFeedback(state),
      controls: <MoveButtons play={play} onMove={makeMove} suggestedMove={suggestedMove} />,
      tools: renderTools(state),
    };
  }

  const stage = (
    <PlayStage
      play={playback?.play ?? play}
      onMove={playback || isWon ? undefined : makeMove}
      onDropRefused={() => setMode('drop refused')}
      gesture={mode === 'drop' && !deadEnd ? 'drop' : 'deliver'}
      suggestedMove={suggestedMove}
      onShown={state.setShown}
    />
  );
  return <Panel title={puzzle.title} renderTitle={props.renderTitle} stage={stage} {...getContent()} />;
}
