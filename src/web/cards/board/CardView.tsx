import { useDraggable } from '@dnd-kit/core';
import { type ReactNode, useEffect, useRef } from 'react';
import { getCard } from '#/course/cards/briefs/arrangement';
import type { BriefFlow, Deck } from '#/course/schema/puzzle';
import { getItemName, isStoreCard, listParts } from '#/engine/cards/compile-flow';
import type { GlyphName } from '#/engine/contracts';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { drawGlyph } from '#/web/drawing/shapes';
import { CloseIcon, cx, GripIcon, IconButton, PlusIcon, VisuallyHidden } from '#/web/ui';
import styles from './CardView.module.css';

interface CardProps {
  deck: Deck;
  flow: BriefFlow;
  id: string;
}

interface CardViewProps extends CardProps {
  /** It can't be dragged. */
  isFixed?: boolean;
  isInTray?: boolean;
  /** An open card shows its code. */
  isOpen?: boolean;
  /** Says that a press replaces it. */
  isReplaceable?: boolean;
  onPress: () => void;
  onRemove?: (() => void) | undefined;
  children?: ReactNode;
}

/** Returns the part that a card talks to first, and a drawing of what it is about. */
function findSubject({
  deck: { system, looks },
  flow,
  id,
}: CardProps): [part: string | undefined, glyph: GlyphName | undefined] {
  const [first] = getCard(flow, id).steps.flatMap((step) =>
    'transaction' in step ? step.transaction : [step],
  );
  if (!first) return [listParts(system, 'database')[0], 'disk'];
  if (isStoreCard(first)) return [system.items?.[getItemName(first)]?.in, looks[getItemName(first)]?.glyph];
  if ('call' in first) return [first.at, looks[first.call]?.glyph];
  if ('publish' in first) return [first.publish, 'mail'];
  return 'ack' in first ? [flow.on, 'mail'] : [undefined, 'chat'];
}

function CardGlyph({ glyph }: { glyph: GlyphName }) {
  return (
    <svg className={styles.glyph} viewBox="-13 -13 26 26" aria-hidden="true">
      <SvgShapes shapes={[drawGlyph(glyph, [0, 0], 24, '--blue')]} />
    </svg>
  );
}

function CardLabel(props: CardProps) {
  const [part, glyph = 'document'] = findSubject(props);
  return (
    <>
      <CardGlyph glyph={glyph} />
      <span className={styles.text}>
        {getCard(props.flow, props.id).text} {props.flow.slots !== undefined && part && <small>{part}</small>}
      </span>
    </>
  );
}

/** A card under the pointer, while it is dragged. */
export function CardFace(props: CardProps) {
  return (
    <div className={cx(styles.card, styles.lifted)}>
      <div className={styles.face}>
        <span className={styles.grip}>
          <GripIcon size={16} />
        </span>
        <CardLabel {...props} />
      </div>
    </div>
  );
}

export function CardView({
  isFixed = false,
  isInTray,
  isOpen,
  isReplaceable,
  onPress,
  onRemove,
  children,
  ...card
}: CardViewProps) {
  const { flow, id } = card;
  const { text, code } = getCard(flow, id);
  const { setNodeRef, listeners, isDragging } = useDraggable({
    id: `${flow.name} ${id}`,
    data: { flow, id },
    disabled: isFixed,
  });
  const button = useRef<HTMLButtonElement>(null);
  // A card that comes from the tray opens, and takes the focus and the viewport with it.
  useEffect(() => {
    if (!isOpen) return;
    button.current?.focus({ preventScroll: true });
    button.current?.closest('li')?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    <div
      className={cx(
        styles.card,
        isFixed && styles.fixed,
        isInTray && styles.inTray,
        isOpen && styles.open,
        isDragging && styles.dragged,
      )}
      data-card={id}
    >
      <div ref={setNodeRef} className={styles.row}>
        <button
          ref={button}
          type="button"
          className={styles.face}
          aria-expanded={isOpen}
          onClick={onPress}
          {...listeners}
        >
          {!isFixed && (
            <span className={styles.grip} data-part="grip">
              <GripIcon size={16} />
            </span>
          )}
          {isInTray && <VisuallyHidden>Add: </VisuallyHidden>}
          <CardLabel {...card} />
          {isInTray && <PlusIcon className={styles.plus} size={18} />}
          {isReplaceable && <span className={styles.replace}>Replace</span>}
        </button>
        {onRemove && (
          <IconButton label={`Remove: ${text}`} icon={<CloseIcon size={16} />} onClick={onRemove} />
        )}
      </div>
      {isOpen && (
        <div className={styles.details}>
          <Listing code={code} />
        </div>
      )}
      {children}
    </div>
  );
}

export function Listing({ code }: { code: string }) {
  return (
    <div className={styles.listing} translate="no">
      {code}
    </div>
  );
}
