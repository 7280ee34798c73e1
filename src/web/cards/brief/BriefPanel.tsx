/** A brief: the learner arranges cards, watches the search attack them, and says why the design that holds is safe. */

import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { describeLateReply, getCard, listNeedlessCards } from '#/course/cards/briefs/arrangement';
import type { Rematch } from '#/course/cards/briefs/play-rematch';
import { DARES_TITLE } from '#/course/cards/dares/dare';
import type { DesignVerdict } from '#/engine/cards/judge-promises';
import { formatList } from '#/engine/text';
import { PuzzleBand } from '#/web/puzzle/frame/bands';
import { HelpButtons } from '#/web/puzzle/frame/HelpButtons';
import { PuzzleFrame } from '#/web/puzzle/frame/PuzzleFrame';
import type { ResultLine } from '#/web/puzzle/frame/ResultSentence';
import { useShare } from '#/web/puzzle/frame/ShareButton';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, cx, Disclosure, IconButton, type MenuAction, PlayIcon, UndoIcon } from '#/web/ui';
import { CardBoard } from '../board/CardBoard';
import { Listing } from '../board/CardView';
import { type CardMark, listCardMarks, markFatalStep } from '../board/card-marks';
import { listDeckRows } from '../board/card-rows';
import { Coverage } from '../Coverage';
import { getDarePath } from '../dare/dare-link';
import { describeQuestion, ReasonQuestion } from '../ReasonQuestion';
import { DesignOverview, DesignStage } from '../replay/DesignStage';
import { KeyStepCaption, narrate, ReplayButtons, ReplayStepper } from '../replay/ReplayControls';
import { revealPanel } from '../reveal-panel';
import { useViewFocus } from '../use-view-focus';
import styles from './BriefPanel.module.css';
import { DareOffer } from './DareOffer';
import { OwnAttackPanel } from './OwnAttackPanel';
import { type BriefState, useBrief } from './use-brief';

interface Content {
  /** A `replay` takes the board's place. Only `tray` has the spare cards, and a `question` is below the cards. */
  readonly layout: 'cards' | 'tray' | 'replay' | 'question';
  readonly result: ResultLine;
  readonly controls: ReactNode;
  /** Below the replay. */
  readonly notes?: ReactNode;
}

const FIRST_PROMPT = 'Attack first. Then you get cards to fix it.';

function getEditorNote(state: BriefState): string | null {
  const { brief, problem, hintNumber, loss } = state;
  if (hintNumber !== null) return `${problem ?? ''} Hint: ${brief.hints[hintNumber - 1]}`.trimStart();
  if (state.hasSearchFailed) return 'The attack didn’t finish. Reload the page to try again.';
  if (state.isDamaged)
    return 'Your saved design has cards that are no longer on offer. This is the first design.';
  if (state.isSearching) return null;
  if (state.isNew) return 'These cards work if you are lucky.';
  return problem ?? describeLateReply(brief, state.arrangement) ?? loss?.reason ?? null;
}

function renderEditor(state: BriefState): Content {
  const { isNew, isSearching, problem, editor } = state;
  return {
    layout: isNew || isSearching ? 'cards' : 'tray',
    result: { text: getEditorNote(state), prompt: isNew ? FIRST_PROMPT : 'Change the cards, then attack.' },
    controls: (
      <>
        {(['up', 'down'] as const).map((direction) => (
          <Button
            key={direction}
            className={styles.control}
            unavailable={!editor.canMove(direction)}
            onClick={() => editor.move(direction)}
          >
            {`Move ${direction}`}
          </Button>
        ))}
        <Button
          variant="primary"
          className={styles.control}
          icon={!isSearching && <PlayIcon size={16} />}
          unavailable={isSearching || problem !== null}
          onClick={state.startAttack}
        >
          {isSearching ? 'Attacking…' : 'Attack'}
        </Button>
      </>
    ),
  };
}

const renderTrayButton = ({ isSolution, send }: BriefState, isPrimary = false) => (
  <Button
    {...(isPrimary && { variant: 'primary' })}
    className={styles.control}
    onClick={() => send({ type: 'open tray' })}
  >
    {isSolution ? 'Back to your cards' : 'Change the cards'}
  </Button>
);

/** Reads the same before a win and a loss. */
const REPLAY: Content = {
  layout: 'replay',
  result: { prompt: 'Watch the attack. The verdict follows.' },
  controls: null,
};

function renderLoss(state: BriefState, { harm, reason }: NonNullable<BriefState['loss']>): Content {
  const isMap = state.view === 'mapping';
  const isRace = state.attack?.failures === 0;
  const lateReply = describeLateReply(state.brief, state.arrangement);
  const cause = [isRace && 'Nothing had to crash or get lost.', reason, lateReply].filter(Boolean).join(' ');
  return {
    layout: isMap ? 'cards' : 'replay',
    result: {
      verdict: 'Not yet',
      tone: 'failure',
      headline: harm,
      text: !isMap && cause,
      prompt: isMap ? 'Choose a red mark to watch its run.' : null,
      action: renderTrayButton(state, true),
    },
    controls: !isRace && (
      <Button className={styles.control} pressed={isMap} onClick={() => state.send({ type: 'toggle map' })}>
        All failures
      </Button>
    ),
  };
}

function renderQuestion({ brief, wrongAnswers, answer }: BriefState): Content {
  return {
    layout: 'question',
    result: { verdict: 'Part 2 of 2', headline: '', ...describeQuestion(brief.reasons, wrongAnswers) },
    controls: (
      <ReasonQuestion id={brief.id} reasons={brief.reasons} answers={wrongAnswers} onAnswer={answer} />
    ),
  };
}

const formatCoverage = ({ caveat }: DesignVerdict) => `No attack beats these cards. ${caveat}`;

function renderNotes({ brief, arrangement }: BriefState, verdict: DesignVerdict) {
  const code = brief.flows.flatMap((flow, i) =>
    flow.slots === undefined ? [] : [(arrangement[i] ?? []).map((id) => getCard(flow, id).code).join('\n')],
  );
  return (
    <Disclosure summary="What production still needs">
      <div className={styles.notes}>
        <p>{`${formatCoverage(verdict)} ${brief.production}`}</p>
        <Listing code={code.join('\n\n')} />
        <Coverage verdict={verdict} />
      </div>
    </Disclosure>
  );
}

function renderSurvival(
  state: BriefState,
  { loaded, next }: BriefPanelProps,
  verdict: DesignVerdict,
  { headline }: Rematch,
): Content {
  const { brief, arrangement, isSolution, hasWon, send } = state;
  if (!hasWon && !isSolution)
    return {
      layout: 'replay',
      result: {
        verdict: 'Part 1 of 2 done:',
        headline,
        text: formatCoverage(verdict),
        prompt: 'To win, say why.',
        action: (
          <Button variant="primary" className={styles.control} onClick={() => send({ type: 'ask' })}>
            Go to part 2
          </Button>
        ),
      },
      controls: null,
    };
  const needless = listNeedlessCards(brief, arrangement, loaded.solution.holding ?? []).map(
    ({ text }) => `“${text}”`,
  );
  return {
    layout: 'replay',
    result: {
      ...(isSolution ? { verdict: 'A solution:' } : { verdict: 'You win', tone: 'success' }),
      headline,
      text: needless.length > 0 && `It also holds without ${formatList(needless, 'or')}.`,
      explanation: { concept: brief.concept, text: brief.explanation },
      action: next,
      prompt: null,
    },
    notes: renderNotes(state, verdict),
    controls: (
      <>
        {renderTrayButton(state)}
        <Button className={styles.control} onClick={() => send({ type: 'attack by hand' })}>
          Attack by hand
        </Button>
      </>
    ),
  };
}

function renderContent(state: BriefState, props: BriefPanelProps): Content {
  const { result, source, replay, loss, view } = state;
  if (!result || !source || view === 'editing') return renderEditor(state);
  if (!replay.isFinished) return REPLAY;
  if (loss) return renderLoss(state, loss);
  if (view === 'asking') return renderQuestion(state);
  return renderSurvival(state, props, result.verdict, result.rematch as Rematch);
}

function listMarks({ brief, arrangement, result, attack, source, replay, view }: BriefState): CardMark[] {
  if (!result || !attack || !source) return [];
  if (view === 'mapping') return listCardMarks(brief, arrangement, result.verdict.report.failureMap);
  const event = replay.keyStep && source.run.events[replay.keyStep.index];
  return event ? markFatalStep(brief, arrangement, source.program, event, attack) : [];
}

function renderStage(state: BriefState, layout: Content['layout'], notes: ReactNode) {
  const { brief, arrangement, program, source, replay } = state;
  if (layout === 'replay' && source)
    return (
      <DesignStage source={source} replay={replay} flows={listDeckRows(brief, arrangement, source.program)}>
        <KeyStepCaption replay={replay} />
        {notes}
      </DesignStage>
    );
  return (
    <CardBoard
      brief={brief}
      editor={state.editor}
      marks={listMarks(state)}
      onWatch={(attack) => state.send({ type: 'watch', design: state.design, attack })}
      side={layout !== 'tray' && program && <DesignOverview program={program} looks={brief.looks} />}
    />
  );
}

/** Sends the design as a dare. The message is the same whether it holds or breaks. */
function useDareItem({ brief, design }: BriefState): MenuAction {
  const share = useShare();
  const href = hrefTo(useRouteContext().path, getDarePath(brief.id, design));
  return {
    id: 'dare',
    label: 'Send your design',
    onSelect: () =>
      void share(`This is my design for “${brief.title}”. ${DARES_TITLE} ${new URL(href, location.href)}`),
  };
}

function getFocusTarget({ view }: BriefState) {
  if (view === 'editing') return 'cards';
  return view === 'mapping' ? 'marks' : 'controls';
}

export default function BriefPanel(props: BriefPanelProps) {
  const state = useBrief(props);
  const { brief, program, source, replay, view, send, isSolution } = state;
  const { layout, notes, controls, ...content } = renderContent(state, props);
  const run = layout === 'replay' ? source?.run : undefined;
  const result =
    run && replay.status !== 'ended'
      ? { ...content.result, text: narrate(run, replay), explanation: undefined }
      : content.result;
  const dareItem = useDareItem(state);

  const ref = useRef<HTMLDivElement>(null);
  useViewFocus(ref, view, getFocusTarget(state));
  const isUntouched = state.isRestored && view === 'watching';
  // biome-ignore lint/correctness/useExhaustiveDependencies: another view or a rebuttal changes the height too.
  useLayoutEffect(() => {
    if (ref.current && !isUntouched) revealPanel(ref.current);
  }, [layout, view, state.wrongAnswers]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: so does a verdict, but the reader may have scrolled on.
  useLayoutEffect(() => {
    const stage = ref.current?.querySelector('[data-part=design-stage]')?.getBoundingClientRect();
    const isWatched = stage && stage.bottom > stage.height / 2 && stage.top < innerHeight / 2;
    if (ref.current && !isUntouched && isWatched) revealPanel(ref.current);
  }, [replay.isFinished]);

  if (view === 'attackingByHand' && program)
    return (
      <div ref={ref} className={cx(styles.brief, styles.byHand)}>
        <OwnAttackPanel
          loaded={props.loaded}
          design={state.design}
          renderTitle={props.renderTitle}
          onBack={() => send({ type: 'back' })}
        />
      </div>
    );

  return (
    <div
      ref={ref}
      className={cx(styles.brief, props.isInArticle && state.isNew && !isSolution && styles.untouched)}
      data-layout={layout}
    >
      <PuzzleFrame
        layout="brief"
        isInArticle={props.isInArticle}
        band={<PuzzleBand panel={props} result={result} keepsRules />}
        hasStarted={!state.isNew || isSolution}
        tools={
          <>
            <ReplayButtons replay={run ? replay : null} />
            <IconButton
              label="Undo"
              icon={<UndoIcon />}
              unavailable={state.undoStack.length === 0}
              onClick={state.undo}
            />
            <Button variant="quiet" onClick={state.reset}>
              Reset
            </Button>
          </>
        }
        stage={renderStage(state, layout, notes)}
        result={result}
        prompt={FIRST_PROMPT}
        controls={
          <>
            {run && <ReplayStepper run={run} replay={replay} />}
            {controls}
          </>
        }
        help={
          <HelpButtons
            panel={props}
            title={brief.title}
            onHint={isSolution || (state.result?.rematch && replay.isFinished) ? undefined : state.showHint}
            onShowSolution={isSolution ? undefined : state.showSolution}
            menuItems={source && !isSolution ? [dareItem] : []}
          />
        }
      />
      {(state.hasWon || isSolution) && <DareOffer briefId={brief.id} />}
    </div>
  );
}
