/** A block of cards, with the gaps where cards are added and dropped. */

import { useDraggable, useDroppable } from '@dnd-kit/core';
import { type ReactNode, useEffect, useRef } from 'react';
import type { GlyphName } from '#/engine/contracts';
import { getItemName, isStoreCard } from '#/engine/designs/compile-flow';
import { formatCard } from '#/engine/designs/format-design';
import type { Card, Design } from '#/engine/designs/schema';
import { CardGlyph } from '#/web/cards/CardView';
import cardStyles from '#/web/cards/CardView.module.css';
import { cx, GripIcon, Menu, type MenuAction, MoreIcon, PlusIcon } from '#/web/ui';
import {
  type Address,
  type BlockAddress,
  countGroup,
  type Draft,
  enterBlock,
  findTransactionStore,
  getAddressId,
  getBlock,
  isGap,
  listBlocks,
  listDestinations,
} from '../../model/card-tree';
import { type CardKind, ensurePart } from '../../model/edit-design';
import { CardSentence } from './CardSentence';
import styles from './Editor.module.css';
import { type Editor, useEditor } from './editor-context';

/** What the result says about a card. A transaction's steps are at its commit. */
export interface CardNotes {
  readonly problem: string | undefined;
  readonly before: ReactNode;
  readonly after: ReactNode;
}

/** The place that takes the focus after an edit. */
export interface FocusRequest {
  readonly id: string;
  readonly isNew: boolean;
}

export interface Board {
  readonly getNotes: (address: Address) => CardNotes;
  /** Cleared once it is served. */
  readonly focus: FocusRequest | null;
  /** Changes when cards change places, so that no open field stays behind on another card. */
  readonly version: number;
  readonly isDestination: (gap: Address) => boolean;
  readonly insert: (gap: Address, kind: CardKind) => void;
  readonly move: (from: Address, to: Address) => void;
  readonly remove: (address: Address) => void;
}

const CARD_MENU: Readonly<Record<CardKind, readonly [label: string, hint: string]>> = {
  write: ['Save', 'a row, a lock, a cache entry'],
  read: ['Read', ''],
  delete: ['Delete', ''],
  change: ['Add or take 1', 'a counter, atomically'],
  call: ['Call', 'charge, email, ship'],
  publish: ['Publish', 'a message or a job'],
  if: ['If', 'a value, a refusal, a timeout'],
  transaction: ['Transaction', 'with row locks'],
  reply: ['Reply', 'to the user'],
  ack: ['Acknowledge', 'the message'],
  stop: ['Stop', ''],
};

function listCardKinds(design: Design, gap: Address): CardKind[] {
  const on = design.flows[gap.flow]?.on ?? '';
  const isAllowed: Partial<Record<CardKind, boolean>> = {
    reply: on === 'request',
    ack: design.parts[on] === 'queue',
    transaction: !findTransactionStore(design, gap),
  };
  return (Object.keys(CARD_MENU) as CardKind[]).filter((kind) => isAllowed[kind] ?? true);
}

function getGlyph(card: Card): GlyphName | undefined {
  if (isStoreCard(card)) return 'read' in card && card.lock ? 'lock' : 'document';
  if ('transaction' in card) return 'disk';
  if ('call' in card) return 'phone';
  if ('publish' in card || 'ack' in card) return 'mail';
  return 'reply' in card ? 'chat' : undefined;
}

/** Focuses the first control of an element that an edit has asked for, unless a field inside it has the focus. */
function useFocusRequest(isRequested: boolean, selector: string) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isRequested && !ref.current?.contains(document.activeElement))
      ref.current?.querySelector<HTMLElement>(selector)?.focus();
  }, [isRequested, selector]);
  return ref;
}

function Gap({ address, board, isLabelled }: { address: Address; board: Board; isLabelled: boolean }) {
  const { design } = useEditor();
  const id = getAddressId(address);
  const { setNodeRef, isOver } = useDroppable({ id, data: address, disabled: !board.isDestination(address) });
  const next = getBlock(design, address)[address.index];
  const ref = useFocusRequest(!next && board.focus?.id === id, 'button');
  const where = next
    ? `before “${formatCard(next, design.flows[address.flow]?.on)}”`
    : `at the end of the ${address.path.length > 0 ? 'block' : 'flow'}`;
  const items = listCardKinds(design, address).map((kind) => {
    const [label, aside] = CARD_MENU[kind];
    return { id: kind, label, aside, onSelect: () => board.insert(address, kind) };
  });
  return (
    <div
      ref={setNodeRef}
      className={cx(styles.gap, isLabelled && styles.labelled, isOver && styles.over)}
      data-gap={id}
    >
      <div ref={ref}>
        <Menu
          label="Add a card"
          items={items}
          renderTrigger={(trigger) => (
            <button type="button" className={styles.insert} aria-label={`Add a card ${where}`} {...trigger}>
              <PlusIcon size={14} />
              {isLabelled && 'Add a card'}
            </button>
          )}
        />
      </div>
    </div>
  );
}

function listActions({ design, edit }: Editor, board: Board, address: Address, card: Card): MenuAction[] {
  const { above, below } = listDestinations(design, address);
  const { index } = address;
  const count = countGroup(design, address);
  const replace = (length: number, create: (cards: Card[], draft: Draft<Design>) => readonly Card[]) => () =>
    edit((draft) => {
      const cards: Card[] = getBlock(draft, address);
      cards.splice(index, length, ...create(cards.slice(index, index + length), draft));
    });
  const moveTo = (label: string, gap: Address | undefined) => ({
    label,
    unavailable: !gap,
    onSelect: () => gap && board.move(address, gap),
  });
  const store = isStoreCard(card) ? design.items?.[getItemName(card)]?.in : undefined;
  const database = design.parts[store ?? ''] === 'database' ? store : undefined;
  const inner = listBlocks(card).flatMap(([, cards]) => cards);
  const actions = [
    moveTo('Move up', above.at(-1)),
    moveTo('Move down', below[0]),
    ...design.flows.map(
      ({ name }, flow) => flow !== address.flow && moveTo(`Move to “${name}”`, { flow, path: [], index: 0 }),
    ),
    'if' in card && {
      label: card.else ? 'Remove “Otherwise”' : 'Add “Otherwise” (else)',
      onSelect: replace(1, () => [{ ...card, else: card.else ? undefined : [] }]),
    },
    isStoreCard(card) &&
      !findTransactionStore(design, address) && {
        label: 'Wrap in a transaction',
        onSelect: replace(count, (transaction, draft) => [
          { transaction, in: ensurePart(draft, 'database', database) },
        ]),
      },
    { label: count > 1 ? 'Remove, with its test' : 'Remove', onSelect: () => board.remove(address) },
    inner.length > 0 && { label: 'Unwrap its cards', onSelect: replace(1, () => inner) },
  ];
  return actions.filter((action) => action !== false).map((action) => ({ ...action, id: action.label }));
}

function EditableCard({ card, address, board }: { card: Card; address: Address; board: Board }) {
  const editor = useEditor();
  const id = getAddressId(address);
  const { setNodeRef, listeners, isDragging } = useDraggable({ id, data: address });
  const focus = board.focus?.id === id ? board.focus : undefined;
  const ref = useFocusRequest(focus !== undefined, focus?.isNew ? 'select, button' : 'button');
  const { problem, before, after } = board.getNotes(address);
  const isTransaction = 'transaction' in card;
  const glyph = getGlyph(card);
  return (
    <div className={cx(isDragging && cardStyles.dragged)}>
      {!isTransaction && before}
      <div ref={setNodeRef} className={cardStyles.card} data-card={id}>
        <div ref={ref} className={styles.face}>
          <span className={styles.handle} data-part="grip" {...listeners}>
            <GripIcon size={16} />
            {glyph && <CardGlyph glyph={glyph} />}
          </span>
          <CardSentence card={card} address={address} isNew={focus?.isNew ?? false} />
          <Menu
            label="Card actions"
            align="end"
            items={listActions(editor, board, address, card)}
            renderTrigger={(trigger) => (
              <button
                type="button"
                className={styles.tool}
                aria-label={`Move or remove “${formatCard(card, editor.design.flows[address.flow]?.on)}”`}
                {...trigger}
              >
                <MoreIcon size={18} />
              </button>
            )}
          />
        </div>
        {problem && <p className={styles.problem}>{problem}</p>}
        {!isTransaction && after}
      </div>
      {listBlocks(card).map(([name]) => (
        <div key={name}>
          {name === 'else' && <p className={styles.keyword}>Otherwise</p>}
          <div className={cx(styles.block, isTransaction && styles.transaction)}>
            <CardList block={enterBlock(address, name)} board={board} />
          </div>
        </div>
      ))}
      {isTransaction && before}
      {isTransaction && (
        <div className={cx(cardStyles.card, cardStyles.fixed)}>
          <p className={styles.keyword}>Commit</p>
          {after}
        </div>
      )}
    </div>
  );
}

export function CardList({ block, board }: { block: BlockAddress; board: Board }) {
  const { design } = useEditor();
  const cards = getBlock(design, block);
  const last = cards.at(-1);
  // A flow's work usually comes before its answer, so that is where the labelled button stands.
  const mainIndex =
    cards.length - Number(last !== undefined && ('reply' in last || 'ack' in last || 'stop' in last));
  const isEndReached = !(last && 'stop' in last && last.stop);
  const renderGap = (index: number) => (
    <Gap
      address={{ ...block, index }}
      board={board}
      isLabelled={index === mainIndex && (block.path.length === 0 || !last)}
    />
  );
  return (
    <div key={board.version}>
      <ol className={styles.list}>
        {cards.map((card, index) => {
          const address = { ...block, index };
          return (
            <li key={getAddressId(address)} className={cx(!isGap(design, address) && styles.attached)}>
              {isGap(design, address) && renderGap(index)}
              <EditableCard card={card} address={address} board={board} />
            </li>
          );
        })}
      </ol>
      {isEndReached && renderGap(cards.length)}
    </div>
  );
}
