/** A design's flows side by side. Cards move by drag, or by their menus, which serve taps and keyboard. */

import {
  type CollisionDetection,
  DndContext,
  DragOverlay,
  PointerSensor,
  useSensor,
  useSensors,
} from '@dnd-kit/core';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { listParts } from '#/engine/designs/compile-flow';
import { formatCard } from '#/engine/designs/format-design';
import type { Card, Design, Flow } from '#/engine/designs/schema';
import { capitalize } from '#/engine/text';
import cardStyles from '#/web/cards/CardView.module.css';
import { DRAG_OPTIONS, SILENT } from '#/web/cards/drag-options';
import { announce, cx, Menu, PlusIcon } from '#/web/ui';
import {
  type Address,
  countGroup,
  type Draft,
  getAddressId,
  getBlock,
  listDestinations,
  moveCard,
} from '../../model/card-tree';
import {
  addFlow,
  getTriggerSettings,
  insertCard,
  removeFlow,
  setTrigger,
  type TriggerSettings,
} from '../../model/edit-design';
import { type Board, CardList, type FocusRequest } from './CardList';
import { Choice } from './Choice';
import styles from './Editor.module.css';
import { useEditor } from './editor-context';
import { OwnName, PartChoice } from './NameChoices';
import { Row } from './Row';

/** Farther from every gap than this, a card stays where it was. */
const MAX_DROP_DISTANCE_PX = 48;

const findNearestGap: CollisionDetection = ({
  pointerCoordinates: pointer,
  droppableRects,
  droppableContainers,
}) =>
  droppableContainers
    .flatMap(({ id }) => {
      const rect = droppableRects.get(id);
      if (!rect || !pointer) return [];
      const distance = Math.hypot(
        Math.max(0, rect.left - pointer.x, pointer.x - rect.right),
        rect.top + rect.height / 2 - pointer.y,
      );
      return distance <= MAX_DROP_DISTANCE_PX ? [{ id, distance }] : [];
    })
    .sort((a, b) => a.distance - b.distance);

function FlowHeading({ flow, index }: { flow: Flow; index: number }) {
  const { design, edit } = useEditor();
  const assign = (draft: Draft<Design>, changes: Partial<Flow>) =>
    Object.assign(draft.flows[index] as Flow, changes);
  // A design has no place for the settings of a trigger that isn't chosen.
  const earlierSettings = useRef(new Map<string, TriggerSettings>()).current;
  function changeTrigger(on: string): void {
    earlierSettings.set(`${flow.name} on ${flow.on}`, getTriggerSettings(design, flow));
    edit((draft) => setTrigger(draft, index, on, earlierSettings.get(`${flow.name} on ${on}`)));
  }
  const triggers = [
    { value: 'request', label: 'on a request' },
    { value: 'timer', label: 'every so often' },
    ...listParts(design, 'queue').map((queue) => ({ value: queue, label: `on a message from ${queue}` })),
  ];
  return (
    <Row
      removeLabel={`Remove the flow “${flow.name}”`}
      onRemove={design.flows.length > 1 ? (draft) => removeFlow(draft, index) : undefined}
    >
      <PartChoice
        label="Service"
        kinds={['service']}
        value={flow.service}
        onPick={(draft, service) => assign(draft, { service })}
      />
      runs
      <OwnName label="Flow" kind="flow" value={flow.name} />
      <Choice label="Trigger" value={flow.on} options={triggers} onChange={changeTrigger} />
      {design.parts[flow.on] === 'queue' && (
        <span className={styles.options}>
          <Choice
            label="Delivery"
            tone={flow.removes ? undefined : 'default'}
            value={flow.removes || undefined}
            options={[
              { value: undefined, label: 'delivered until it is acknowledged' },
              { value: true, label: 'removed on delivery' },
            ]}
            onChange={(removes) => edit((draft) => assign(draft, { removes }))}
          />
        </span>
      )}
    </Row>
  );
}

export function FlowBoard({ getNotes }: Pick<Board, 'getNotes'>) {
  const { design, edit } = useEditor();
  const sensors = useSensors(useSensor(PointerSensor, DRAG_OPTIONS));
  const [dragged, setDragged] = useState<{ address: Address; text: string } | null>(null);
  const [focus, setFocus] = useState<FocusRequest | null>(null);
  const [version, setVersion] = useState(0);
  useEffect(() => {
    if (focus) setFocus(null);
  }, [focus]);

  const describe = (address: Address) =>
    capitalize(formatCard(getBlock(design, address)[address.index] as Card, design.flows[address.flow]?.on));
  function finishEdit(address: Address, message: string, isNew = false): void {
    setVersion(version + 1);
    setFocus({ id: getAddressId(address), isNew });
    announce(message);
  }
  const destinations =
    dragged && Object.values(listDestinations(design, dragged.address)).flat().map(getAddressId);
  const board: Board = {
    getNotes,
    focus,
    version,
    isDestination: (gap) =>
      destinations !== null &&
      (gap.flow !== dragged?.address.flow || destinations.includes(getAddressId(gap))),
    insert(gap, kind) {
      if (edit((draft) => insertCard(draft, gap, kind))) finishEdit(gap, '', true);
    },
    move: (from, to) =>
      edit((draft) => {
        const moved = moveCard(draft, from, to);
        finishEdit(
          moved,
          `${describe(from)}: card ${moved.index + 1} of its ${moved.path.length > 0 ? 'block' : 'flow'}.`,
        );
      }),
    remove(address) {
      edit((draft) => getBlock(draft, address).splice(address.index, countGroup(draft, address)));
      finishEdit(address, `${describe(address)}: removed.`);
    },
  };
  const newFlows = [
    { id: 'request', label: 'Another kind of request', aside: 'an endpoint, a webhook' },
    { id: 'timer', label: 'A background job', aside: 'a cron job, a relay' },
    ...listParts(design, 'queue').map((queue) => ({ id: queue, label: `A consumer of ${queue}` })),
  ];

  return (
    <DndContext
      id="design"
      sensors={sensors}
      collisionDetection={findNearestGap}
      accessibility={{ announcements: SILENT }}
      onDragStart={({ active }) => {
        const address = active.data.current as Address;
        setDragged({ address, text: describe(address) });
      }}
      onDragEnd={({ over }) => {
        if (dragged && over) board.move(dragged.address, over.data.current as Address);
        setDragged(null);
      }}
      onDragCancel={() => setDragged(null)}
    >
      <div className={styles.flows}>
        {[...design.flows.entries()].map(([index, flow]) => (
          <section key={index} aria-label={`Flow “${flow.name}”`} data-part="flow">
            <FlowHeading flow={flow} index={index} />
            <CardList block={{ flow: index, path: [] }} board={board} />
          </section>
        ))}
        <div className={styles.addFlow}>
          <Menu
            label="Add a flow"
            variant="quiet"
            icon={<PlusIcon size={16} />}
            items={newFlows.map((entry) => ({
              ...entry,
              onSelect: () =>
                edit((draft) => addFlow(draft, entry.id)) &&
                finishEdit({ flow: design.flows.length, path: [], index: 0 }, 'Flow added.'),
            }))}
          />
        </div>
      </div>
      {dragged &&
        createPortal(
          <DragOverlay dropAnimation={null}>
            <div className={cx(cardStyles.card, cardStyles.lifted, styles.lifted)}>{dragged.text}</div>
          </DragOverlay>,
          document.body,
        )}
    </DndContext>
  );
}
