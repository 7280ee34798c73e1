/** A brief's flows and tray. Cards move by drag, and the open card also by the arrow keys and the panel's buttons. */

import {
  type CollisionDetection,
  closestCenter,
  DndContext,
  type DragEndEvent,
  DragOverlay,
  PointerSensor,
  pointerWithin,
  useDroppable,
  useSensor,
  useSensors,
} from '@dnd-kit/core';
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { BEGIN, countFreeSlots, getCard, isRequired, listTray } from '#/course/cards/briefs/arrangement';
import type { Brief, BriefFlow } from '#/course/schema/puzzle';
import type { Attack } from '#/engine/cards/search/attacks';
import { formatCount } from '#/engine/text';
import { Button, cx, useAnnouncement } from '#/web/ui';
import styles from './CardBoard.module.css';
import { CardFace, CardView } from './CardView';
import type { CardMark } from './card-marks';
import { DRAG_OPTIONS, SILENT } from './drag-options';
import { FlowList } from './FlowList';
import { Mark } from './Mark';
import type { CardEditor, Direction, FlowCard } from './use-card-editor';

interface CardBoardProps {
  brief: Brief;
  editor: CardEditor;
  marks: readonly CardMark[];
  onWatch: (attack: Attack) => void;
  /** Stands beside the flows, in place of the tray. */
  side: ReactNode;
}

const ARROW_KEYS: Readonly<Record<string, Direction>> = { ArrowUp: 'up', ArrowDown: 'down' };
const TRAY = 'tray';

/** Finds the tray under the pointer, or else the nearest gap. */
const findDropTarget: CollisionDetection = (drag) => {
  const tray = pointerWithin(drag).filter(({ id }) => id === TRAY);
  const gaps = drag.droppableContainers.filter(({ id }) => id !== TRAY);
  return tray.length > 0 ? tray : closestCenter({ ...drag, droppableContainers: gaps });
};

function Gap({ flow, dragged, index }: { flow: BriefFlow; dragged: FlowCard | null; index: number }) {
  const { setNodeRef, isOver } = useDroppable({
    id: `${flow.name} ${index}`,
    data: { gap: index },
    disabled: dragged?.flow !== flow,
  });
  return <div ref={setNodeRef} className={cx(styles.gap, isOver && styles.over)} />;
}

function Marks({ marks, onWatch }: Pick<CardBoardProps, 'marks' | 'onWatch'>) {
  return marks.map(({ failures, consequence, attack, isBefore }) => (
    <Mark key={failures} isBefore={isBefore} onWatch={attack && (() => onWatch(attack))}>
      {failures}: {attack ? <strong>{consequence}</strong> : consequence}
    </Mark>
  ));
}

function ReplacePrompt({ card: { flow, id }, onCancel }: { card: FlowCard; onCancel: () => void }) {
  const ref = useRef<HTMLDivElement>(null);
  const textRef = useAnnouncement<HTMLSpanElement>();
  useEffect(() => {
    ref.current?.focus({ preventScroll: true });
    ref.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div ref={ref} className={styles.prompt} tabIndex={-1}>
      <span ref={textRef}>
        {id === BEGIN ? 'A transaction needs two slots.' : `No slot is free for: ${getCard(flow, id).text}.`}{' '}
        <strong>Which card should it replace?</strong>
      </span>
      <Button variant="quiet" onClick={onCancel}>
        Cancel
      </Button>
    </div>
  );
}

/** Leads from a free slot to the cards that fit it, which a phone has far below. */
function showTray(slot: HTMLElement, flow: BriefFlow): void {
  const tray = slot.closest('[data-part=board]')?.querySelector<HTMLElement>(`[data-tray="${flow.name}"]`);
  tray?.focus({ preventScroll: true });
  tray?.scrollIntoView({ block: 'nearest' });
}

function FlowView({
  flow,
  dragged,
  board,
}: {
  flow: BriefFlow;
  dragged: FlowCard | null;
  board: CardBoardProps;
}) {
  const { brief, editor, marks, onWatch, side } = board;
  const ids = editor.getOrder(flow);
  const isEditable = flow.slots !== undefined;
  const incoming = editor.incoming?.flow === flow ? editor.incoming : null;
  const freeSlots = Array.from({ length: countFreeSlots(flow, ids) }, (_, i) => ids.length + i);
  const renderMarks = (id: string, isBefore: boolean) => (
    <Marks
      marks={marks.filter((mark) => mark.cardId === id && mark.isBefore === isBefore)}
      onWatch={onWatch}
    />
  );

  function renderCard(id: string, index: number) {
    const card = { flow, id };
    const isRemovable = isEditable && !isRequired(flow, id);
    const isReplaceable = isRemovable && incoming !== null;
    return (
      <>
        <Gap flow={flow} dragged={dragged} index={index} />
        {renderMarks(id, true)}
        <CardView
          deck={brief}
          {...card}
          isFixed={!isEditable}
          isOpen={id === editor.selected?.id && id !== dragged?.id}
          isReplaceable={isReplaceable}
          onPress={() => (isReplaceable ? editor.replace(card) : editor.toggle(card))}
          onRemove={isRemovable && !incoming ? () => editor.remove(card) : undefined}
        >
          {renderMarks(id, false)}
        </CardView>
      </>
    );
  }

  return (
    <div className={styles.flow} data-editable={isEditable} data-part="flow">
      {incoming && <ReplacePrompt key={incoming.id} card={incoming} onCancel={editor.clear} />}
      <FlowList
        flow={flow}
        ids={ids}
        note={isEditable ? `${ids.length} of ${formatCount(flow.slots ?? 0, 'slot')}` : 'read-only'}
      >
        {renderCard}
      </FlowList>
      <Gap flow={flow} dragged={dragged} index={ids.length} />
      {!side &&
        freeSlots.map((slot) => (
          <button
            key={slot}
            type="button"
            className={styles.freeSlot}
            onClick={({ currentTarget }) => showTray(currentTarget, flow)}
          >
            Free slot: choose a card
          </button>
        ))}
    </div>
  );
}

function Tray({ brief, editor }: Pick<CardBoardProps, 'brief' | 'editor'>) {
  const { setNodeRef } = useDroppable({ id: TRAY });
  const flows = brief.flows.filter(({ slots }) => slots !== undefined);
  return (
    <div ref={setNodeRef} className={styles.tray} data-part="tray">
      {flows.map((flow) => (
        <div key={flow.name} className={styles.offer} tabIndex={-1} data-tray={flow.name}>
          <div className={styles.heading}>
            <span>
              <strong>Cards to add</strong> {flows.length > 1 && `${flow.service}: ${flow.trigger}`}
            </span>
          </div>
          <ul className={styles.cards}>
            {listTray(flow, editor.getOrder(flow)).map(({ id }) => (
              <li key={id}>
                <CardView
                  deck={brief}
                  flow={flow}
                  id={id}
                  isInTray
                  onPress={() => editor.add({ flow, id })}
                />
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

export function CardBoard(props: CardBoardProps) {
  const { brief, editor, marks, onWatch, side } = props;
  const sensors = useSensors(useSensor(PointerSensor, DRAG_OPTIONS));
  const [dragged, setDragged] = useState<FlowCard | null>(null);

  function drop({ over }: DragEndEvent): void {
    if (dragged && over?.id === TRAY) editor.remove(dragged);
    else if (dragged && over) editor.drop(dragged, over.data.current?.gap);
    setDragged(null);
  }

  function handleKey(event: KeyboardEvent): void {
    const direction = ARROW_KEYS[event.key];
    if (event.key === 'Escape') editor.clear();
    if (!direction || !editor.selected) return;
    event.preventDefault();
    editor.move(direction);
  }

  return (
    <DndContext
      sensors={sensors}
      collisionDetection={findDropTarget}
      accessibility={{ announcements: SILENT }}
      onDragStart={({ active }) => setDragged(active.data.current as typeof dragged)}
      onDragEnd={drop}
      onDragCancel={() => setDragged(null)}
    >
      <div className={styles.board} data-part="board">
        {/* biome-ignore lint/a11y/noStaticElementInteractions: handles shortcuts for the cards inside. */}
        <div className={styles.flows} onKeyDown={handleKey}>
          {brief.flows.map((flow) => (
            <FlowView key={flow.name} flow={flow} dragged={dragged} board={props} />
          ))}
          <Marks
            marks={marks.filter(({ cardId, attack }) => cardId === undefined && attack)}
            onWatch={onWatch}
          />
        </div>
        <div className={styles.side}>{side || <Tray brief={brief} editor={editor} />}</div>
      </div>
      {/* The panel is a query container, which some browsers make the frame of fixed elements. */}
      {createPortal(
        <DragOverlay dropAnimation={null}>{dragged && <CardFace deck={brief} {...dragged} />}</DragOverlay>,
        document.body,
      )}
    </DndContext>
  );
}
