/** A Defend: the learner commits to a design, and watches its trials. */

import { formatDesign, isAttack } from '#/course/puzzles/defend';
import type { TrialResult } from '#/course/puzzles/solution';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { attachUnits, Button, CheckIcon, CloseIcon, PlayIcon, VisuallyHidden } from '#/web/ui';
import { DesignPicker } from './DesignPicker';
import type { HeadlineProps } from './Headline';
import { Panel, type PanelProps } from './Panel';
import styles from './Puzzle.module.css';
import { PlaybackButtons } from './playback';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { Rules } from './Rules';
import { ShareButton } from './ShareButton';
import { TradeOff } from './TradeOff';
import { type DefendState, useDefend } from './use-defend';

/** Without `stage`, the panel shows the trial. */
type Content = Omit<PanelProps, 'title' | 'stage'> & Partial<Pick<PanelProps, 'stage'>>;

function renderChoice(state: DefendState): Content {
  const { puzzle, design, tried, hint, isDamaged, asksPrediction, send, commit, showHint } = state;
  const notice = isDamaged ? 'A design that you saved is no longer on offer. Choose again.' : null;
  return {
    rules: (
      <p>
        <Rules puzzle={puzzle} definitions={state.definitions} />
      </p>
    ),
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
        onSelect={(selected) => send({ type: 'select', design: selected })}
        onRejectAll={asksPrediction ? state.predictImpossible : undefined}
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
  const { puzzle, results, trialIndex, seenTrials, send } = state;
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
            onClick={() => send({ type: 'switch trial', trialIndex: i })}
          >
            {title}
            {isKnown && <VisuallyHidden>{holds ? '(passed)' : '(failed)'}</VisuallyHidden>}
          </Button>
        );
      })}
    </div>
  );
}

/** A trial is the learner's result only if it agrees with how their own design has done. */
function getTrialVerdict({
  puzzle,
  results,
  trialIndex,
  isSolved,
}: DefendState): Pick<HeadlineProps, 'verdict' | 'tone'> {
  const { holds } = results[trialIndex] as TrialResult;
  if (puzzle.isDilemma) return { verdict: holds ? 'Here, this choice works' : 'Here, this choice fails' };
  if (!holds)
    return isSolved
      ? { verdict: 'Another design fails' }
      : { verdict: 'Not yet: this design fails', tone: 'failure' };
  if (results.some((result) => !result.holds)) return { verdict: 'It fails another test' };
  // Only a finished search shows that a design holds. A scripted day is one test.
  return {
    verdict: isAttack(puzzle.trials[trialIndex] as Trial) ? 'It holds' : 'It passed this test',
    tone: 'success',
  };
}

function renderTrial(state: DefendState, playback: NonNullable<DefendState['playback']>): Content {
  const { puzzle, design, results, trialIndex, hasNextTrial, isSolved, outcome, send } = state;
  const { text } = results[trialIndex] as TrialResult;
  const { verdict, tone } = getTrialVerdict(state);

  function getNextStep(): readonly [string, () => void] {
    if (!outcome) return ['Skip to the result', playback.skip];
    if (hasNextTrial) {
      const label = puzzle.viewpoint ? 'See the other world' : 'Next test';
      return [label, () => send({ type: 'switch trial', trialIndex: trialIndex + 1 })];
    }
    if (puzzle.isDilemma) return ['Compare the choices', state.compareDesigns];
    return [isSolved ? 'Continue' : 'Try another design', () => send({ type: 'stop watching' })];
  }

  const [label, goOn] = getNextStep();
  return {
    tone: outcome && tone,
    history: state.history,
    headline: outcome && { verdict, text: outcome.text, missedLimit: outcome.missedLimit },
    rules: (
      <>
        <p data-part="rules">
          <Rules puzzle={puzzle} definitions={state.definitions} />
        </p>
        <strong>{attachUnits(formatDesign(puzzle, design))}</strong>
        {results.length > 1 && <TrialButtons state={state} />}
      </>
    ),
    feedback: outcome ? <p>{attachUnits(text)}</p> : state.caption,
    controls: (
      <>
        <PlaybackButtons playback={playback} />
        <Button variant={outcome ? 'primary' : 'plain'} data-part="go-on" onClick={goOn}>
          {label}
        </Button>
      </>
    ),
  };
}

function getFinalResult(
  { puzzle, outcome }: DefendState,
  { saved: { prediction } }: PuzzlePanelProps<DefendPuzzle>,
): Pick<Content, 'headline' | 'tone'> {
  if (puzzle.isDilemma) {
    const text = 'No choice is always right';
    if (!prediction) return { headline: { text } };
    return prediction === 'impossible'
      ? { tone: 'success', headline: { verdict: 'Right, as you predicted', text } }
      : { tone: 'failure', headline: { verdict: 'Not quite what you predicted', text } };
  }
  const verdict = puzzle.trials.every(isAttack) ? 'You win: it holds' : 'You win: all tests passed';
  return { tone: 'success', headline: outcome && { verdict, text: outcome.text } };
}

function formatDare({ puzzle, tried }: DefendState, { saved }: PuzzlePanelProps<DefendPuzzle>): string {
  const help = saved.hints > 0 ? ', with a hint' : '';
  if (puzzle.isDilemma)
    return `“${puzzle.title}”: my prediction was ${saved.prediction === 'impossible' ? 'right' : 'wrong'}. What’s yours?`;
  const tries = tried.length === 1 ? 'my first design worked' : `I needed ${tried.length} designs`;
  return `“${puzzle.title}”: ${tries}${help}. How many do you need?`;
}

function renderWin(state: DefendState, props: PuzzlePanelProps<DefendPuzzle>): Content {
  const { puzzle, design, falseFix, watch } = state;
  const { loaded, saved, onChange, next, getShareUrl } = props;
  return {
    ...getFinalResult(state, props),
    rules: !puzzle.isDilemma && (
      <strong>
        {puzzle.choices.length === 1 && 'Your design: '}
        {attachUnits(formatDesign(puzzle, design))}
      </strong>
    ),
    history: puzzle.isDilemma ? undefined : state.history,
    stage: puzzle.isDilemma ? <TradeOff {...loaded} /> : state.stage,
    feedback: (
      <p>
        <strong>{puzzle.concept}.</strong> {attachUnits(puzzle.explanation)}
      </p>
    ),
    controls: next,
    tools: (
      <>
        <Button variant="quiet" icon={<PlayIcon />} onClick={() => watch(falseFix ?? design)}>
          {falseFix || puzzle.isDilemma ? 'See a bad design' : 'Replay'}
        </Button>
        <Button variant="quiet" onClick={() => onChange({ ...saved, moves: [] })}>
          Start over
        </Button>
        <ShareButton getUrl={getShareUrl} dare={formatDare(state, props)} />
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
