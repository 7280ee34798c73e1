/** A Defend: the learner commits to a design, and watches its trials. */

import { useEffect, useMemo, useState } from 'react';
import { type Design, formatDesign, getInitialDesign, listDesigns } from '#/course/puzzles/defend';
import {
  getTrialResults,
  isSolvedBy,
  isSoundDesign,
  type LoadedPuzzle,
  type TrialResult,
} from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { attachUnits, Button, CheckIcon, CloseIcon, PlayIcon, VisuallyHidden } from '#/web/ui';
import { DesignPicker } from './DesignPicker';
import { Panel, type PanelProps, Verdict } from './Panel';
import styles from './Puzzle.module.css';
import { PlaybackButtons } from './playback';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { ShareButton } from './ShareButton';
import { useTrial } from './use-trial';

/** Without `stage`, the panel shows the trial. */
type Content = Omit<PanelProps, 'title' | 'stage'> & Partial<Pick<PanelProps, 'stage'>>;

interface Watched {
  readonly design: Design;
  readonly trial: number;
  /** The design's trials that were watched to their end before this one. */
  readonly seenTrials: readonly number[];
}

function useDefend({ loaded, saved, onChange }: PuzzlePanelProps<DefendPuzzle>) {
  const { puzzle, solution } = loaded;
  const designs = useMemo(() => listDesigns(puzzle), [puzzle]);
  const initialDesign = useMemo(() => getInitialDesign(puzzle), [puzzle]);
  const tried = saved.moves.flatMap((id) => designs.find((design) => design.id === id) ?? []);
  const [selected, select] = useState<Design | null>(null);
  const [watched, setWatched] = useState<Watched | null>(null);
  const [showsHint, setShowsHint] = useState(false);
  const isSolved = isSolvedBy(loaded, saved.moves);
  const countFailures = ({ id }: Design) =>
    getTrialResults(solution, id).filter(({ holds }) => !holds).length;
  const findFailure = ({ id }: Design) => getTrialResults(solution, id).findIndex(({ holds }) => !holds);
  /** A design that fails goes straight to its failure, unless it is a dilemma's, whose merit must be seen too. */
  const watch = (design: Design) =>
    setWatched({ design, trial: puzzle.isDilemma ? 0 : Math.max(0, findFailure(design)), seenTrials: [] });

  function getDesign(): Design {
    if (watched) return watched.design;
    if (isSolved) return tried.at(-1) as Design;
    return puzzle.choices.length === 1 ? initialDesign : (selected ?? tried.at(-1) ?? initialDesign);
  }

  const design = getDesign();
  const lastTrial = puzzle.isDilemma ? findFailure(design) : puzzle.trials.length - 1;
  const trialIndex = watched?.trial ?? (isSolved ? lastTrial : 0);
  const restingMoment = isSolved ? 'end' : 'start';
  const trial = useTrial(loaded, design, trialIndex, watched ? 'playing' : restingMoment);
  const hasEnded = trial.playback?.state === 'ended';
  const seenTrials = [...(watched?.seenTrials ?? []), ...(hasEnded ? [trialIndex] : [])];

  // The page marks a puzzle with a `best` as solved, which would give the result away while a trial plays.
  const isWinDue =
    isSolved && !isSolvedBy(loaded, saved.best ?? []) && (!watched || seenTrials.includes(lastTrial));
  useEffect(() => {
    if (isWinDue) onChange({ ...saved, best: saved.moves });
  }, [isWinDue, saved, onChange]);

  return {
    ...trial,
    puzzle,
    design,
    trialIndex,
    results: getTrialResults(solution, design.id),
    seenTrials,
    hasNextTrial: trialIndex < lastTrial && (puzzle.isDilemma || isSoundDesign(solution, design.id)),
    isSolved,
    isDamaged: tried.length < saved.moves.length,
    tried,
    /** The untried design that comes closest to holding. */
    falseFix: designs
      .filter((other) => countFailures(other) > 0 && !tried.includes(other))
      .toSorted((a, b) => countFailures(a) - countFailures(b))[0],
    hint: showsHint ? puzzle.hints[(saved.hints - 1) % puzzle.hints.length] : undefined,
    select,
    watch,
    watchTrial: (index: number) => setWatched({ design, trial: index, seenTrials }),
    stopWatching: () => setWatched(null),
    commit(chosen: Design): void {
      const moves = [...tried.filter((other) => other !== chosen), chosen].map(({ id }) => id);
      onChange({ ...saved, moves });
      setShowsHint(false);
      watch(chosen);
    },
    showHint(): void {
      setShowsHint(true);
      onChange({ ...saved, hints: saved.hints + 1 });
    },
  };
}

type DefendState = ReturnType<typeof useDefend>;

function renderChoice({
  puzzle,
  design,
  tried,
  hint,
  isDamaged,
  select,
  commit,
  showHint,
}: DefendState): Content {
  const notice = isDamaged ? 'A design that you saved is no longer on offer. Choose again.' : null;
  return {
    rules: <p>{attachUnits(puzzle.rules)}</p>,
    feedback: hint ? (
      <p>
        <strong>Hint:</strong> {attachUnits(hint)}
      </p>
    ) : (
      notice
    ),
    controls: (
      <DesignPicker
        puzzle={puzzle}
        selected={design}
        failed={tried.map(({ id }) => id)}
        onSelect={select}
        onCommit={commit}
      >
        <Button variant="quiet" className={styles.step} onClick={showHint}>
          Hint
        </Button>
      </DesignPicker>
    ),
  };
}

/** Lists the trials, each with its result once that has been seen. */
function TrialButtons({ state }: { state: DefendState }) {
  const { puzzle, results, trialIndex, seenTrials, watchTrial } = state;
  return (
    <div className={styles.trials}>
      {puzzle.trials.map(({ title }, i) => {
        const isKnown = seenTrials.includes(i);
        const holds = results[i]?.holds;
        return (
          <Button
            key={title}
            className={styles.trial}
            pressed={i === trialIndex}
            icon={isKnown && (holds ? <CheckIcon /> : <CloseIcon />)}
            onClick={() => watchTrial(i)}
          >
            {title}
            {isKnown && <VisuallyHidden>{holds ? '(passed)' : '(failed)'}</VisuallyHidden>}
          </Button>
        );
      })}
    </div>
  );
}

function renderTrial(state: DefendState, playback: NonNullable<DefendState['playback']>): Content {
  const { puzzle, design, results, trialIndex, hasNextTrial, isSolved, caption, watchTrial, stopWatching } =
    state;
  const hasEnded = playback.state === 'ended';
  const { holds, text } = results[trialIndex] as TrialResult;
  const tone = holds ? 'success' : 'failure';

  function getNextStep(): readonly [string, () => void] {
    if (!hasEnded) return ['Skip to the result', playback.skip];
    if (hasNextTrial) return ['Next test', () => watchTrial(trialIndex + 1)];
    return [isSolved ? 'Continue' : 'Try another design', stopWatching];
  }

  const [label, goOn] = getNextStep();
  return {
    tone: hasEnded ? tone : undefined,
    rules: (
      <>
        <p>{attachUnits(formatDesign(puzzle, design))}</p>
        {results.length > 1 && <TrialButtons state={state} />}
      </>
    ),
    feedback: hasEnded ? (
      <p>
        <Verdict tone={tone}>{holds ? 'It holds.' : 'It fails.'}</Verdict> {attachUnits(text)}
      </p>
    ) : (
      caption
    ),
    controls: (
      <>
        <PlaybackButtons playback={playback} />
        <Button variant={hasEnded ? 'primary' : 'plain'} data-part="go-on" onClick={goOn}>
          {label}
        </Button>
      </>
    ),
  };
}

/** Ends a dilemma with every design's failure, so that the last one tried doesn't look like the answer. */
function TradeOff({ puzzle, solution }: LoadedPuzzle<DefendPuzzle>) {
  return (
    <dl className={styles.tradeOff}>
      {listDesigns(puzzle).map((design) => (
        <div key={design.id}>
          <dt>{formatDesign(puzzle, design)}</dt>
          <dd>{attachUnits(getTrialResults(solution, design.id).find(({ holds }) => !holds)?.text ?? '')}</dd>
        </div>
      ))}
    </dl>
  );
}

function renderWin(
  { puzzle, design, tried, falseFix, watch }: DefendState,
  { loaded, saved, onChange, next, getShareUrl }: PuzzlePanelProps<DefendPuzzle>,
): Content {
  const verdict = tried.length === 1 ? 'Your first design holds.' : 'Your design holds.';
  return {
    tone: 'success',
    ...(puzzle.isDilemma && { stage: <TradeOff {...loaded} /> }),
    feedback: (
      <>
        <p>
          <Verdict tone="success">
            {puzzle.isDilemma ? 'You’ve shown that each design has a price.' : verdict}
          </Verdict>
        </p>
        <p>
          <strong>{puzzle.concept}.</strong> {attachUnits(puzzle.explanation)}
        </p>
      </>
    ),
    controls: next,
    tools: (
      <>
        <Button variant="quiet" icon={<PlayIcon />} onClick={() => watch(falseFix ?? design)}>
          {falseFix ? 'See another fail' : 'Replay'}
        </Button>
        <Button variant="quiet" onClick={() => onChange({ ...saved, moves: [] })}>
          Start over
        </Button>
        <ShareButton getUrl={getShareUrl} />
      </>
    ),
  };
}

export function DefendPanel(props: PuzzlePanelProps<DefendPuzzle>) {
  const state = useDefend(props);
  function getContent(): Content {
    if (state.playback) return renderTrial(state, state.playback);
    return state.isSolved ? renderWin(state, props) : renderChoice(state);
  }
  return (
    <Panel title={state.puzzle.title} renderTitle={props.renderTitle} stage={state.stage} {...getContent()} />
  );
}
