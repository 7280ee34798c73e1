/** "Safe, or broken?": the learner guesses, attacks the design by hand, and may change their mind. */

import { type ReactNode, useEffect, useRef } from 'react';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import { DARES_TITLE } from '#/course/cards/dares/dare';
import { getMoveId, type Position, RUN_TO_END } from '#/engine/cards/by-hand/referee';
import type { DesignVerdict } from '#/engine/cards/judge-promises';
import type { Property } from '#/engine/cards/promises';
import { DEFAULT_MAX_FAILURES } from '#/engine/cards/search/check-design';
import { formatCount } from '#/engine/text';
import { TitleBand } from '#/web/puzzle/frame/bands';
import { PuzzleFrame } from '#/web/puzzle/frame/PuzzleFrame';
import type { ResultLine } from '#/web/puzzle/frame/ResultSentence';
import { ShareButton } from '#/web/puzzle/frame/ShareButton';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, ButtonLink } from '#/web/ui';
import { listDeckRows } from '../board/card-rows';
import { Coverage } from '../Coverage';
import { describeQuestion, ReasonQuestion } from '../ReasonQuestion';
import { KeyStepCaption, narrate, ReplayButtons, ReplayStepper } from '../replay/ReplayControls';
import { revealPanel } from '../reveal-panel';
import { useViewFocus } from '../use-view-focus';
import { AttackStage } from './AttackStage';
import { ChoiceList } from './ChoiceList';
import styles from './Dare.module.css';
import { getAttackPath } from './dare-link';
import { GUIDING_HINT } from './dare-machine';
import { type DareSession, type DareState, useDare } from './use-dare';

interface DarePanelProps extends DareSession, Pick<BriefPanelProps, 'renderTitle'> {
  /** The site path of the unplayed dare. */
  darePath: string;
  /** The main button at the end, which leads on. */
  next: ReactNode;
  /** Replaces the attack's hints and verdict, for a learner who knows the verdict already. */
  exit?: ReactNode;
  onRestart: () => void;
}

type View = DareState & DarePanelProps & { readonly getHref: (path: string) => string };

interface Content extends ResultLine {
  readonly goals?: ReactNode;
  readonly controls?: ReactNode;
  readonly tools?: ReactNode;
}

const SLOW = { attacking: { judging: 'slow' } } as const;
const JUDGING = 'The search is working out what can happen next…';

function renderGoals({ dare, phase }: View) {
  const harms = [...new Set(dare.promises.map(({ harm }) => harm))];
  const goal = harms.length > 1 ? 'Make one of these happen:' : 'Make this happen:';
  return (
    <div className={styles.harms}>
      {phase.matches('predicting') ? 'The design promises to prevent this:' : goal}
      <ul>
        {harms.map((harm) => (
          <li key={harm}>{harm}</li>
        ))}
      </ul>
    </div>
  );
}

function renderQuestion(view: View): Content {
  return {
    goals: renderGoals(view),
    text: `It must also finish its work, with any timing and up to ${DEFAULT_MAX_FAILURES} failures, such as crashes and lost or late messages. A timeout skips the remaining cards, unless a card handles it.`,
    controls: (
      <>
        <Button onClick={() => view.commit('impossible')}>Safe</Button>
        <Button onClick={() => view.commit('possible')}>Broken</Button>
      </>
    ),
  };
}

const formatSearchStatus = ({ hasSearchFailed }: View): string =>
  hasSearchFailed
    ? 'The search didn’t finish. Reload the page to try again.'
    : 'The search is trying every order of events…';

function formatHint(view: View): string {
  const { dare, verdict, choices, hintNumber, guidance } = view;
  if (hintNumber < GUIDING_HINT) return dare.hint;
  if (!verdict || view.isGuidancePending) return formatSearchStatus(view);
  if (!guidance && verdict.status !== 'holds') return verdict.headline;
  if (!guidance) return 'The search finds no attack. What stops yours?';
  const options = choices.flatMap(({ actor, action, move, failures }) => [
    { move, text: `Next is ${actor}: ${action}.` },
    ...failures.map((failure) => ({ move: failure.move, text: `Make ${actor} fail: “${failure.text}”.` })),
  ]);
  const option = options.find(({ move }) => move && getMoveId(move) === guidance.moveId);
  return option?.text ?? 'The search knows an attack from an earlier point. Go back to it.';
}

function formatPrompt({ saved, isOwn, phase }: View, { moves, isEnding }: Position): string {
  if (phase.matches(SLOW)) return JUDGING;
  if (isEnding) return 'This run has kept every promise.';
  if (isOwn || moves.length > 0) return 'Who moves next?';
  return saved.prediction === 'possible' ? 'Prove it, or change your mind.' : 'You say safe. Now test it.';
}

function renderAttack(view: View, position: Position): Content {
  const { saved, hintNumber, source, replay } = view;
  const rewindTo = view.isGuidancePending ? undefined : view.guidance?.rewindTo;
  const canRetry = rewindTo !== undefined || position.isEnding;
  return {
    goals: renderGoals(view),
    text: (
      <>
        {source.run && narrate(source.run, replay, true)}{' '}
        {hintNumber > 0 && <p>{`Hint: ${formatHint(view)}`}</p>}
      </>
    ),
    prompt: (
      <div className={styles.prompt}>
        {formatPrompt(view, position)} <span>{`${formatCount(position.failuresLeft, 'failure')} left`}</span>
      </div>
    ),
    controls: (
      <ChoiceList
        choices={view.choices}
        isBusy={view.phase.matches({ attacking: 'judging' })}
        onMove={view.play}
      />
    ),
    tools: (
      <>
        <Button variant="quiet" unavailable={saved.moves.length === 0} onClick={view.undo}>
          Undo
        </Button>
        {!view.exit && (
          <Button variant="quiet" unavailable={hintNumber === GUIDING_HINT} onClick={view.showHint}>
            Hint
          </Button>
        )}
        {canRetry ? (
          <Button onClick={() => view.rewind(rewindTo ?? 0)}>
            {rewindTo === undefined ? 'Try again' : 'Go back'}
          </Button>
        ) : (
          <Button variant="quiet" onClick={() => view.play(RUN_TO_END)}>
            Let the rest run
          </Button>
        )}
        {view.exit ?? (
          <Button variant="quiet" onClick={view.reveal}>
            It’s safe
          </Button>
        )}
      </>
    ),
  };
}

const getUrl = ({ getHref }: View, path: string) => new URL(getHref(path), location.href).href;

const renderShareButton = (view: View) => (
  <ShareButton
    label={view.isOwn ? 'Send as a dare' : 'Share'}
    dare={`“${view.dare.title}”. ${DARES_TITLE}`}
    getUrl={() => getUrl(view, view.darePath)}
  />
);

function renderEndButtons(view: View) {
  const { dare, darePath, position, broken, onRestart } = view;
  return (
    <>
      <Button variant="quiet" onClick={onRestart}>
        Start over
      </Button>
      {broken && position && (
        <ShareButton
          label="Send your attack"
          dare={`I broke “${dare.title}”. Watch how:`}
          getUrl={() => getUrl(view, getAttackPath(darePath, position.moves.map(getMoveId)))}
        />
      )}
      {renderShareButton(view)}
    </>
  );
}

function renderBroken(view: View, broken: Property): Content {
  const { dare, saved } = view;
  const run = { property: broken, moves: view.moves ?? [] };
  const { harm, reason } = explainHarm(dare, dare.arrangement, run);
  if (view.phase.matches('sent'))
    return {
      verdict: 'It breaks:',
      headline: harm,
      text: `This attack came with your link. ${reason}`,
      controls: (
        <>
          {view.next}
          <ButtonLink href={view.getHref(view.darePath)}>Play it yourself</ButtonLink>
        </>
      ),
    };
  if (view.phase.matches('revealed'))
    return {
      tone: 'failure',
      verdict: 'Not yet',
      headline: `It breaks. ${harm}`,
      text: <p>This is the search’s attack. “Broken” counts once you have played an attack yourself.</p>,
      controls: (
        <Button variant="primary" onClick={() => view.rewind(0)}>
          Play it yourself
        </Button>
      ),
    };
  return {
    tone: 'success',
    verdict: 'You broke it',
    headline: harm,
    text: saved.prediction === 'impossible' ? `It only looked safe. ${reason}` : reason,
    action: view.next,
    controls: renderEndButtons(view),
  };
}

/** For a search that didn't finish, or whose attack is too long to show. */
const renderVerdict = (view: View, { headline, caveat }: DesignVerdict): Content => ({
  headline,
  text: caveat,
  action: view.next,
  controls: renderEndButtons(view),
});

function renderSafe(view: View, verdict: DesignVerdict): Content {
  const { dare, answers } = view;
  const { reasons = [] } = dare;
  const { headline } = verdict;
  if (view.phase.matches({ revealed: 'safe' }))
    return {
      tone: 'success',
      verdict: dare.reasons ? 'Right reason' : 'It’s safe',
      headline,
      text: `${dare.explanation} ${verdict.caveat}`,
      action: view.next,
      controls: renderEndButtons(view),
    };
  return {
    verdict: 'Part 1 of 2 done:',
    headline,
    ...describeQuestion(reasons, answers),
    controls: <ReasonQuestion id={dare.id} reasons={reasons} answers={answers} onAnswer={view.answer} />,
  };
}

function renderUnplayable(view: View): Content {
  const { saved } = view;
  return {
    text: view.phase.context.isTooLarge
      ? 'From here, this design is too large to attack by hand.'
      : 'These moves can’t be played. The design has changed, or the page needs a reload.',
    controls: (
      <>
        {saved.moves.length > 0 && (
          <>
            <Button onClick={view.undo}>Undo</Button>
            <Button onClick={() => view.rewind(0)}>Try again</Button>
          </>
        )}
        <Button onClick={view.reveal}>Show the search’s verdict</Button>
      </>
    ),
  };
}

function renderRevealed(view: View): Content {
  const { phase, verdict } = view;
  if (verdict)
    return phase.matches({ revealed: 'reported' }) ? renderVerdict(view, verdict) : renderSafe(view, verdict);
  return { text: formatSearchStatus(view) };
}

function renderContent(view: View): Content {
  const { phase, broken, position } = view;
  if (phase.matches('predicting')) return renderQuestion(view);
  if (phase.hasTag('replaying')) return { goals: renderGoals(view) };
  if (phase.hasTag('broken')) return renderBroken(view, broken as Property);
  if (phase.matches('revealed')) return renderRevealed(view);
  if (phase.matches({ attacking: 'unplayable' })) return renderUnplayable(view);
  if (position) return renderAttack(view, position);
  return { goals: renderGoals(view), text: phase.matches(SLOW) ? JUDGING : '' };
}

export function DarePanel(props: DarePanelProps) {
  const state = useDare(props);
  const { phase, dare, program, source, replay, verdict } = state;
  const { path } = useRouteContext();
  const view: View = { ...props, ...state, getHref: (to) => hrefTo(path, to) };
  const { goals, controls, tools, ...line } = renderContent(view);
  const hasStarted = !phase.matches('predicting');
  const isReplay = phase.hasTag('replaying') || phase.hasTag('broken');
  const run = isReplay ? source.run : null;
  const result = run && replay.status !== 'ended' ? { ...line, text: narrate(run, replay) } : line;

  const ref = useRef<HTMLDivElement>(null);
  const isAttacking = phase.matches('attacking');
  useViewFocus(ref, `${hasStarted} ${isAttacking} ${isReplay} ${state.position?.isEnding}`, 'controls');
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these changes the layout.
  useEffect(() => {
    if (ref.current && hasStarted) revealPanel(ref.current);
  }, [hasStarted, source.run, isReplay, result.verdict, result.headline, state.answers.length]);

  return (
    <div
      ref={ref}
      className={styles.dare}
      data-layout={phase.matches({ revealed: 'asking' }) ? 'question' : 'replay'}
    >
      <PuzzleFrame
        layout="brief"
        band={
          <TitleBand
            title={dare.title}
            renderTitle={props.renderTitle}
            puzzle={{ rules: dare.situation }}
            result={result}
            keepsRules
          >
            {goals}
          </TitleBand>
        }
        hasStarted={hasStarted}
        stage={
          <AttackStage
            source={source}
            replay={replay}
            flows={listDeckRows(dare, dare.arrangement, program)}
            choices={phase.matches({ attacking: 'choosing' }) ? state.choices : []}
            onMove={state.play}
          >
            {run && <KeyStepCaption replay={replay} />}
            {phase.matches('revealed') && verdict?.status === 'holds' && <Coverage verdict={verdict} />}
          </AttackStage>
        }
        result={{ prompt: hasStarted ? null : undefined, ...result }}
        prompt={DARES_TITLE}
        controls={
          <>
            {run && <ReplayStepper run={run} replay={replay} />}
            {controls}
          </>
        }
        tools={run ? <ReplayButtons replay={replay} /> : tools}
        help={props.isOwn === true && !result.headline && renderShareButton(view)}
      />
    </div>
  );
}
