/** "Safe, or broken?": the learner commits to a verdict, and then attacks the design by hand. */

import { type ReactNode, useEffect, useRef } from 'react';
import { explainHarm, explainOwnHarm } from '#/course/briefs/explain-harm';
import { DARES_TITLE } from '#/course/dares/dare';
import { getMoveId, type Position, RUN_TO_END } from '#/engine/designs/by-hand/referee';
import { formatProperty } from '#/engine/designs/format-design';
import type { Property } from '#/engine/designs/promises';
import { DEFAULT_MAX_FAILURES } from '#/engine/designs/search/check-design';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import { formatCount } from '#/engine/text';
import { Panel, type PanelProps } from '#/web/puzzle/Panel';
import { ShareButton } from '#/web/puzzle/ShareButton';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, ButtonLink, cx, Disclosure } from '#/web/ui';
import { AttackStage } from './AttackStage';
import { ChoiceList } from './ChoiceList';
import { Coverage } from './Coverage';
import styles from './Dare.module.css';
import { DareBoard, findRunningCard } from './DareBoard';
import { EventCaption, ReplayControls } from './DesignStage';
import { getAttackPath } from './dare-link';
import { GUIDING_HINT } from './dare-machine';
import { ReasonQuestion } from './ReasonQuestion';
import { type DareSession, type DareState, useDare } from './use-dare';

interface DarePanelProps extends DareSession, Pick<PanelProps, 'renderTitle'> {
  /** The site path of the unplayed dare. */
  darePath: string;
  /** The main button at the end, which leads on. */
  next: ReactNode;
  /** Replaces the attack's hints and verdict, for a learner who knows the verdict already. */
  exit?: ReactNode;
  onRestart: () => void;
}

type View = DareState & DarePanelProps & { readonly getHref: (path: string) => string };
type Content = Omit<PanelProps, 'title' | 'stage'>;

const SLOW = { attacking: { judging: 'slow' } } as const;
const JUDGING = 'The search is working out what can happen next…';

function renderList(heading: string, lines: readonly string[], className?: string) {
  return (
    <div className={cx(styles.harms, className)}>
      {heading}
      <ul>
        {[...new Set(lines)].map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </div>
  );
}

/** A deck names the harms to bring about. Any other design has only its promises. */
function renderGoals({ deck, program, phase }: View) {
  const hasStarted = !phase.matches('predicting');
  if (!deck) {
    const properties: Property[] = [...program.design.promises, 'completion'];
    const heading = hasStarted ? 'Break one of these promises:' : 'The design promises this:';
    return renderList(heading, properties.map(formatProperty), styles.promises);
  }
  const harms = deck.promises.map(({ harm }) => harm);
  if (!hasStarted) return renderList('The design promises to prevent this:', harms);
  return renderList(new Set(harms).size > 1 ? 'Make one of these happen:' : 'Make this happen:', harms);
}

function renderQuestion(view: View): Content {
  const examples = view.program.design.without?.length ? '' : ', such as crashes and lost or late messages';
  return {
    rules: (
      <>
        <p>{view.dare.situation}</p>
        {renderGoals(view)}
      </>
    ),
    feedback: (
      <p>
        <strong>{DARES_TITLE}</strong>{' '}
        {`It must ${view.deck ? 'also finish its work,' : 'keep its promises'} with any timing and up to ${DEFAULT_MAX_FAILURES} failures${examples}.`}
      </p>
    ),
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
  return saved.prediction === 'possible' ? 'You say broken. Prove it.' : 'You say safe. Now test it.';
}

function renderAttack(view: View, position: Position): Content {
  const { saved, hintNumber } = view;
  const rewindTo = view.isGuidancePending ? undefined : view.guidance?.rewindTo;
  const canRetry = rewindTo !== undefined || position.isEnding;
  return {
    rules: renderGoals(view),
    feedback: (
      <>
        {hintNumber > 0 && <p>{`Hint: ${formatHint(view)}`}</p>}
        <p className={styles.prompt}>
          <strong>{formatPrompt(view, position)}</strong>{' '}
          <span>{`${formatCount(position.failuresLeft, 'failure')} left`}</span>
        </p>
      </>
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
          <Button variant="primary" onClick={() => view.rewind(rewindTo ?? 0)}>
            {rewindTo === undefined ? 'Try again' : 'Go back'}
          </Button>
        ) : (
          <Button variant="quiet" onClick={() => view.play(RUN_TO_END)}>
            Let the rest run
          </Button>
        )}
        {view.exit ?? (
          <Button onClick={view.reveal}>{saved.prediction === 'possible' ? 'Give up' : 'It’s safe'}</Button>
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

function renderEndTools(view: View) {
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
  const { deck, saved, isOwn } = view;
  const run = { property: broken, moves: view.moves ?? [] };
  const { harm, reason } = deck
    ? explainHarm(deck, deck.arrangement, run)
    : explainOwnHarm(view.program, run);
  const isRight = isOwn || saved.prediction === 'possible';
  if (view.phase.matches('sent'))
    return {
      headline: { text: harm },
      feedback: <p>{`This attack came with your link. ${reason}`}</p>,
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
      headline: {
        verdict: isRight ? 'Not yet' : 'Not quite',
        text: `It breaks. ${harm}`,
      },
      feedback: (
        <p>{`This is the search’s attack. ${deck ? '“Broken” counts once you have played an attack yourself.' : reason}`}</p>
      ),
      controls: (
        <Button variant="primary" onClick={() => view.rewind(0)}>
          Play it yourself
        </Button>
      ),
    };
  return {
    tone: isRight ? 'success' : 'failure',
    headline: { verdict: isRight ? 'You broke it' : 'Not quite', text: harm },
    feedback: <p>{isRight ? reason : `You said safe, but your own attack broke it. ${reason}`}</p>,
    controls: view.next,
    tools: renderEndTools(view),
  };
}

/** The editor's verdict, where none is recorded, or its attack is too long to show. Only a green one is graded. */
function renderVerdict(view: View, { headline: text, caveats, problems, isGreen }: DesignVerdict): Content {
  const headline = { text: text.replace(/\.$/, '') };
  const content = {
    headline,
    // The phone's controls stay on the screen, so a long list can't be among them.
    rules: renderList(
      'The search’s result:',
      [...problems.map(({ title }) => title), ...caveats],
      styles.promises,
    ),
    feedback: null,
    controls: view.next,
    tools: renderEndTools(view),
  };
  if (view.isOwn || !isGreen) return content;
  return view.saved.prediction === 'impossible'
    ? { ...content, tone: 'success', headline: { ...headline, verdict: 'Right' } }
    : { ...content, tone: 'failure', headline: { ...headline, verdict: 'Not quite' } };
}

function renderSafe(view: View, verdict: DesignVerdict): Content {
  const { dare, saved, answers } = view;
  const { reasons = [] } = dare;
  const text = verdict.headline.replace(/\.$/, '');
  const miss = { tone: 'failure', headline: { verdict: 'Not quite', text } } as const;
  const isRight = saved.prediction === 'impossible';
  if (view.phase.matches({ revealed: 'safe' }))
    return {
      ...(isRight || dare.reasons
        ? { tone: 'success', headline: { verdict: dare.reasons ? 'Right reason' : 'Right', text } }
        : miss),
      feedback: <p>{`${dare.explanation} ${verdict.caveats.join(' ')}`}</p>,
      controls: view.next,
      tools: renderEndTools(view),
    };
  return {
    ...(isRight ? { headline: { text } } : miss),
    feedback: null,
    controls: <ReasonQuestion id={dare.id} reasons={reasons} answers={answers} onAnswer={view.answer} />,
  };
}

function renderUnplayable(view: View): Content {
  const { saved } = view;
  return {
    feedback: view.phase.context.isTooLarge
      ? 'From here, this design is too large to attack by hand. It needs fewer users or cards.'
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
  return {
    feedback: formatSearchStatus(view),
    controls: !view.deck && <Button onClick={view.undo}>Back to your attack</Button>,
  };
}

function renderContent(view: View): Content {
  const { phase, broken, position } = view;
  if (phase.matches('predicting')) return renderQuestion(view);
  if (phase.hasTag('replaying')) return { rules: renderGoals(view), feedback: null, controls: null };
  if (phase.hasTag('broken')) return renderBroken(view, broken as Property);
  if (phase.matches('revealed')) return renderRevealed(view);
  if (phase.matches({ attacking: 'unplayable' })) return renderUnplayable(view);
  if (position) return renderAttack(view, position);
  return { rules: renderGoals(view), feedback: phase.matches(SLOW) ? JUDGING : '', controls: null };
}

/** Scrolls the stage and its caption into sight, above a phone's controls. */
function uncoverStage(panel: HTMLElement): void {
  const [stage, caption, controls] = ['design-stage', 'narration', 'feedback'].map((part) =>
    panel.querySelector(`[data-part="${part}"]`)?.getBoundingClientRect(),
  );
  if (!stage || !caption || !controls || controls.right <= stage.left) return;
  const distance = Math.min(stage.top, Math.max(0, caption.bottom + 8 - controls.top));
  const isSticky = panel.querySelector('[data-tone="success"]') === null;
  if (isSticky) window.scrollBy(0, distance);
}

export function DarePanel(props: DarePanelProps) {
  const state = useDare(props);
  const { phase, dare, program, run, replay, broken, verdict } = state;
  const { path } = useRouteContext();
  const isReplay = phase.hasTag('replaying') || phase.hasTag('broken');
  const view: View = { ...props, ...state, getHref: (to) => hrefTo(path, to) };
  const content = renderContent(view);

  // On a phone, the learner has scrolled down to read the cards, and each phase starts at the top.
  const ref = useRef<HTMLDivElement>(null);
  const step = content.headline?.verdict ?? content.headline?.text ?? props.saved.prediction;
  useEffect(() => {
    if (step && ref.current && ref.current.getBoundingClientRect().top < 0) ref.current.scrollIntoView();
  }, [step]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the controls come back after a replay.
  useEffect(() => {
    if (ref.current && run) uncoverStage(ref.current);
  }, [run, isReplay, step]);

  return (
    <div ref={ref} className={styles.dare}>
      <Panel
        title={dare.title}
        renderTitle={props.renderTitle}
        isExhibit
        stage={
          <DareBoard loaded={props.loaded} run={run} replayPosition={isReplay ? replay.position : undefined}>
            <AttackStage
              choices={phase.matches({ attacking: 'choosing' }) ? state.choices : []}
              onMove={state.play}
              program={program}
              looks={state.deck?.looks}
              run={run}
              replay={replay}
              broken={broken}
            />
            <div data-part="narration">
              {run &&
                run.events.length > 0 &&
                (isReplay ? (
                  <ReplayControls
                    run={run}
                    replay={replay}
                    card={findRunningCard(props.loaded, run.events[replay.position - 1])}
                  />
                ) : (
                  <EventCaption event={run.events.at(-1)} isLive />
                ))}
            </div>
            {!phase.matches('predicting') && (
              <Disclosure summary="The story">
                <p>{dare.situation}</p>
              </Disclosure>
            )}
            {phase.matches('revealed') && verdict?.status === 'holds' && <Coverage verdict={verdict} />}
            {props.isOwn && !content.headline && renderShareButton(view)}
          </DareBoard>
        }
        {...content}
      />
    </div>
  );
}
