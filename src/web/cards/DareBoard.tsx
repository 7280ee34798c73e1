import { type ReactNode, useState } from 'react';
import { getCard } from '#/course/briefs/arrangement';
import { findCardId } from '#/course/briefs/compile-brief';
import { type BaseDare, type Dare, hasDeck } from '#/course/dares/dare';
import type { LoadedDare } from '#/course/dares/dare-play';
import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import type { Step } from '#/engine/designs/program';
import { getFlow, getStep } from '#/engine/designs/state';
import { cx } from '#/web/ui';
import board from './CardBoard.module.css';
import { CardView } from './CardView';
import styles from './Dare.module.css';
import { DesignFlow } from './DesignFlow';
import { FlowList } from './FlowList';
import { getActor } from './stage-workers';

interface DareBoardProps {
  loaded: LoadedDare<BaseDare>;
  /** Null before the attack, when the cards matter more than the stage. */
  run: RunDescription | null;
  /** Lights the card of this event, counted from 1. Without it, tags show where each execution goes on. */
  replayPosition: number | undefined;
  children: ReactNode;
}

/** Returns the author's text of the card that runs in an event. Other designs' cards say no more than the caption. */
export function findRunningCard(
  { dare, program }: LoadedDare<BaseDare>,
  event: RunEvent | undefined,
): string | undefined {
  const actor = event && getActor(event);
  if (!actor || !hasDeck(dare)) return undefined;
  const flow = dare.flows[actor.flow];
  const id = findCardId(dare, dare.arrangement, getStep(program, actor));
  return flow && id && getCard(flow, id).text;
}

/** The cards of a finished design, beside its stage. */
export function DareBoard({ loaded: { dare, program }, run, replayPosition, children }: DareBoardProps) {
  const [openId, setOpenId] = useState<string | null>(null);
  const isReplay = replayPosition !== undefined;
  const event = run?.events.at((replayPosition ?? 0) - 1);
  const executions = event ? [isReplay ? (getActor(event) ?? []) : event.state.executions].flat() : [];

  function renderSlot(isOwnStep: (step: Step) => boolean, renderCard: (isLit: boolean) => ReactNode) {
    const names = executions
      .filter((each) => isOwnStep(getStep(program, each)))
      .map((each) =>
        each.status === 'late'
          ? 'late request'
          : run?.qualifiers.get(each.serial) || getFlow(program, each).service,
      );
    return (
      <>
        <div className={cx(board.gap, styles.gap)}>
          {!isReplay && names.length > 0 && <span>{`Next: ${names.join('; ')}`}</span>}
        </div>
        {renderCard(names.length > 0)}
      </>
    );
  }

  const renderDeck = (deck: Dare) =>
    deck.flows.map((flow, i) => (
      <FlowList key={flow.name} flow={flow} ids={deck.arrangement[i] ?? []}>
        {(id) => {
          const key = `${flow.name} ${id}`;
          return renderSlot(
            (step) => step.flow === flow.name && findCardId(deck, deck.arrangement, step) === id,
            (isLit) => (
              <CardView
                deck={deck}
                flow={flow}
                id={id}
                isFixed
                isLit={isLit}
                isOpen={key === openId}
                onPress={() => setOpenId(key === openId ? null : key)}
              />
            ),
          );
        }}
      </FlowList>
    ));

  return (
    <div className={cx(board.board, styles.board, run && styles.running)} data-part="board">
      <div className={board.flows}>
        {hasDeck(dare)
          ? renderDeck(dare)
          : program.design.flows.map((flow) => (
              <DesignFlow key={flow.name} program={program} flow={flow} renderSlot={renderSlot} />
            ))}
      </div>
      <div className={cx(board.side, styles.side)}>{children}</div>
    </div>
  );
}
