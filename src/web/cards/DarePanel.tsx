/** "Safe, or broken?": the learner commits to a verdict, and then attacks the design by hand. */

import { type ReactNode, useEffect, useRef } from 'react';
import { explainHarm } from '#/course/briefs/explain-harm';
import { DARES_TITLE } from '#/course/dares/dare';
import { isDareSolved } from '#/course/dares/dare-play';
import { getMoveId, type Position, RUN_TO_END } from '#/engine/designs/by-hand/referee';
import { formatHeadline, formatRemainingRisk } from '#/engine/designs/format-report';
import type { Property } from '#/engine/designs/promises';
import { DEFAULT_MAX_FAILURES, type DesignReport } from '#/engine/designs/search/check-design';
import { formatCount } from '#/engine/text';
import { Panel, type PanelProps } from '#/web/puzzle/Panel';
import { ShareButton } from '#/web/puzzle/ShareButton';
import { OptionButtons } from '#/web/question/OptionButtons';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, ButtonLink, Disclosure, UndoIcon } from '#/web/ui';
import { ChoiceList } from './ChoiceList';
import { Coverage } from './Coverage';
import styles from './Dare.module.css';
import { DareBoard } from './DareBoard';
import { DesignStage, EventCaption, ReplayControls } from './DesignStage';
import { getAttackPath } from './dare-link';
import { type DareSession, type DareState, GUIDING_HINT, useDare } from './use-dare';

interface DarePanelProps extends DareSession, Pick<PanelProps, 'renderTitle'> {
  /** The site path of the unplayed dare. */
  darePath: string;
  /** The main button at the end, which leads on. */
  next: ReactNode;
  onRestart: () => void;
}

type View = DareState & DarePanelProps & { readonly getHref: (path: string) => string };
type Content = Omit<PanelProps, 'title' | 'stage'>;

const listHarms = ({ dare }: View): string[] => [...new Set(dare.promises.map(({ harm }) => harm))];

function renderHarms(view: View, heading: string) {
  return (
    <div className={styles.harms}>
      {heading}
      <ul>
        {listHarms(view).map((harm) => (
          <li key={harm}>{harm}</li>
        ))}
      </ul>
    </div>
  );
}

function renderQuestion(view: View): Content {
  return {
    rules: (
      <>
        <p>{view.dare.situation}</p>
        {renderHarms(view, 'The design promises to prevent this:')}
      </>
    ),
    feedback: (
      <p>
        <strong>{DARES_TITLE}</strong>{' '}
        {`It must also finish its work, with any timing and up to ${DEFAULT_MAX_FAILURES} failures, such as crashes and lost or late messages.`}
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
    ? 'The lab’s search didn’t finish. Reload the page to try again.'
    : 'The lab is trying every order of events…';

function formatHint(view: View): string {
  const { dare, report, choices, hintNumber, guidance } = view;
  if (hintNumber < GUIDING_HINT) return dare.hint;
  if (!report) return formatSearchStatus(view);
  if (!guidance) return 'The lab finds no attack. What stops yours?';
  const options = choices.flatMap(({ actor, action, move, failures }) => [
    { move, text: `Next is ${actor}: ${action}.` },
    ...failures.map((failure) => ({ move: failure.move, text: `Make ${actor} fail: “${failure.text}”.` })),
  ]);
  const option = options.find(({ move }) => move && getMoveId(move) === guidance.moveId);
  return option?.text ?? 'The lab knows an attack from an earlier point. Go back to it.';
}

function formatPrompt({ saved }: View, { moves, isEnding }: Position): string {
  if (isEnding) return 'This run has kept every promise.';
  if (moves.length > 0) return 'Who moves next?';
  return saved.prediction === 'possible' ? 'You say broken. Prove it.' : 'You say safe. Now test it.';
}

function renderAttack(view: View, position: Position): Content {
  const { saved, hintNumber } = view;
  const rewindTo = view.guidance?.rewindTo;
  const canRetry = rewindTo !== undefined || position.isEnding;
  return {
    rules: renderHarms(view, listHarms(view).length > 1 ? 'Make one of these happen:' : 'Make this happen:'),
    titleTool: (
      <Button variant="quiet" onClick={view.reveal}>
        {saved.prediction === 'possible' ? 'I can’t break it' : 'It’s safe'}
      </Button>
    ),
    feedback: (
      <>
        {hintNumber > 0 && <p>{`Hint: ${formatHint(view)}`}</p>}
        <p className={styles.prompt}>
          <strong>{formatPrompt(view, position)}</strong>{' '}
          <span>{`${formatCount(position.failuresLeft, 'failure')} left`}</span>
        </p>
      </>
    ),
    controls: <ChoiceList choices={view.choices} onMove={view.play} />,
    tools: (
      <>
        <Button
          variant="quiet"
          icon={<UndoIcon />}
          unavailable={saved.moves.length === 0}
          onClick={view.undo}
        >
          Undo
        </Button>
        <Button variant="quiet" unavailable={hintNumber === GUIDING_HINT} onClick={view.showHint}>
          Hint
        </Button>
        {canRetry ? (
          <Button variant="primary" onClick={() => view.rewind(rewindTo ?? 0)}>
            {rewindTo === undefined ? 'Try again' : 'Go back'}
          </Button>
        ) : (
          <Button variant="quiet" onClick={() => view.play(RUN_TO_END)}>
            Let the rest run
          </Button>
        )}
      </>
    ),
  };
}

function renderEndTools({ dare, darePath, position, broken, getHref, onRestart }: View) {
  const getUrl = (path: string) => new URL(getHref(path), location.href).href;
  return (
    <>
      <Button variant="quiet" onClick={onRestart}>
        Start over
      </Button>
      {broken && position && (
        <ShareButton
          label="Send your attack"
          dare={`I broke “${dare.title}”. Watch how:`}
          getUrl={() => getUrl(getAttackPath(darePath, position.moves.map(getMoveId)))}
        />
      )}
      <ShareButton dare={`“${dare.title}”. ${DARES_TITLE}`} getUrl={() => getUrl(darePath)} />
    </>
  );
}

function renderBroken(view: View, broken: Property): Content {
  const { dare, saved } = view;
  const { harm, reason } = explainHarm(dare, dare.arrangement, broken);
  const isRight = saved.prediction === 'possible';
  if (view.sent)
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
  if (view.isRevealed)
    return {
      tone: 'failure',
      headline: { verdict: isRight ? 'Not yet' : 'Not quite', text: `It breaks. ${harm}` },
      feedback: <p>This is the lab’s attack. “Broken” counts once you have played an attack yourself.</p>,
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

function renderSafe(view: View, report: DesignReport): Content {
  const { dare, saved, answers } = view;
  const { reasons = [] } = dare;
  const text = formatHeadline(view.program, report).replace(/\.$/, '');
  const miss = { tone: 'failure', headline: { verdict: 'Not quite', text } } as const;
  const isRight = saved.prediction === 'impossible';
  if (isDareSolved(view.loaded, saved.moves))
    return {
      ...(isRight || dare.reasons
        ? { tone: 'success', headline: { verdict: dare.reasons ? 'Right reason' : 'Right', text } }
        : miss),
      feedback: <p>{`${dare.explanation} ${formatRemainingRisk(report)}`}</p>,
      controls: view.next,
      tools: renderEndTools(view),
    };
  const question = 'Why is it safe?';
  const rebuttal = reasons[answers.at(-1) ?? -1]?.rebuttal;
  const options = reasons.map((reason, i) => ({
    id: String(i),
    text: reason.text,
    isStruck: answers.includes(i),
  }));
  return {
    ...(isRight ? { headline: { text } } : miss),
    ...(rebuttal && {
      tone: 'failure',
      headline: { verdict: 'Not quite', text: 'It holds for another reason' },
    }),
    feedback: (
      <p>
        {rebuttal} <strong>{question}</strong>
      </p>
    ),
    controls: (
      <OptionButtons
        prompt={{ id: dare.id, text: question, options, isScale: false }}
        shuffleScope={dare.id}
        onChoose={view.play}
      />
    ),
  };
}

function renderContent(view: View): Content {
  const { broken, saved, position, report } = view;
  if (broken) return renderBroken(view, broken);
  if (!saved.prediction) return renderQuestion(view);
  if (view.isRevealed)
    return report ? renderSafe(view, report) : { feedback: formatSearchStatus(view), controls: null };
  if (position) return renderAttack(view, position);
  return {
    feedback: 'These moves can’t be played. The design has changed, or it is too large to attack by hand.',
    controls: (
      <>
        <Button onClick={() => view.rewind(0)}>Try again</Button>
        <Button onClick={view.reveal}>Show the lab’s verdict</Button>
      </>
    ),
  };
}

export function DarePanel(props: DarePanelProps) {
  const state = useDare(props);
  const { dare, program, replay, position, broken, report, isRevealed } = state;
  const { path } = useRouteContext();
  const run = isRevealed && !broken ? null : state.run;
  const isOver = Boolean(broken || position?.isEnding);
  const content = renderContent({ ...props, ...state, getHref: (to) => hrefTo(path, to) });

  // On a phone, the learner has scrolled down to read the cards, and each phase starts at the top.
  const ref = useRef<HTMLDivElement>(null);
  const phase = content.headline?.verdict ?? props.saved.prediction;
  useEffect(() => {
    if (phase && ref.current && ref.current.getBoundingClientRect().top < 0) ref.current.scrollIntoView();
  }, [phase]);

  return (
    <div ref={ref}>
      <Panel
        title={dare.title}
        renderTitle={props.renderTitle}
        isExhibit
        stage={
          <DareBoard loaded={props.loaded} run={run} replayPosition={isOver ? replay.position : undefined}>
            <DesignStage program={program} looks={dare.looks} run={run} replay={replay} broken={broken} />
            {run &&
              (isOver ? (
                <ReplayControls run={run} replay={replay} />
              ) : (
                <EventCaption event={run.events.at(-1)} isLive />
              ))}
            {state.run && (
              <Disclosure summary="The story">
                <p>{dare.situation}</p>
              </Disclosure>
            )}
            {isRevealed && report?.verdict === 'holds' && <Coverage program={program} report={report} />}
          </DareBoard>
        }
        {...content}
      />
    </div>
  );
}
