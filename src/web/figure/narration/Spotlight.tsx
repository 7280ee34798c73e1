import { useId, useRef } from 'react';
import type { Cards } from '#/engine/scenario/cards';
import type { Shape } from '../cards/card-canvas';
import { layOutCard } from '../cards/card-layout';
import { type Box, centerBox, inflate, round } from '../cards/geometry';
import type { PlacedMessage } from '../cards/message-layout';
import type { StageLayout } from '../cards/stage-layout';
import { useIsomorphicLayoutEffect } from '../cursor-hooks';
import styles from './Narration.module.css';
import type { Subject } from './narration-state';

const MARGIN = 3;
const DOT_SIZE = { width: 14, height: 14 };

interface SpotlightProps {
  subject: Subject;
  layout: StageLayout;
  cards: Cards;
  messages: readonly PlacedMessage[];
}

const showsHarm = (shape: Shape): boolean =>
  shape.type === 'glyphs'
    ? shape.items.some(({ tone }) => tone === 'wrong')
    : shape.type !== 'highlight' && shape.tone === 'wrong';

/** Returns the boxes of the ground truth panel and of the cards with a harmed item. */
function findEvidence(cards: Cards, { nodes, groundTruth, density }: StageLayout): readonly Box[] {
  const harmed = cards.nodes.flatMap((card) => {
    const box = nodes.get(card.id);
    return box && layOutCard(card, box.width, density).shapes.some(showsHarm) ? box : [];
  });
  return groundTruth ? [groundTruth, ...harmed] : harmed;
}

/** Hides what it is applied to inside the boxes. */
function Cutouts({ id, boxes }: { id: string; boxes: readonly Box[] }) {
  return (
    <mask id={id} maskUnits="userSpaceOnUse">
      <rect width="100%" height="110%" fill="white" />
      {[...new Set(boxes)].map((box) => (
        <rect key={`${box.x} ${box.y}`} {...inflate(box, MARGIN)} rx={12} fill="black" />
      ))}
    </mask>
  );
}

/**
 * Dims the stage except for a caption's subject, the messages between its nodes and the evidence of harm. Draws a
 * line from the subject down to the caption, behind the cards and labels on its way.
 */
export function Spotlight({ subject, layout, cards, messages }: SpotlightProps) {
  const ref = useRef<SVGSVGElement>(null);
  const { width, height, scale } = layout;
  const messageBoxes = messages
    .filter(({ message: { from, to } }) => from === subject.link?.from && to === subject.link.to)
    .map(({ point, label }) => label ?? centerBox(point, DOT_SIZE));
  const ends = [subject.link?.from, subject.link?.to];
  const handles = layout.links.flatMap(({ a, b, handle }) =>
    ends.includes(a) && ends.includes(b) ? centerBox(handle, DOT_SIZE) : [],
  );
  const boxes: Box[] = [
    ...(messageBoxes.length > 0 ? messageBoxes : handles),
    ...subject.nodes.flatMap((id) => layout.nodes.get(id) ?? []),
  ];
  const [target] = boxes;
  const exchanged = messages.flatMap(({ message: { from, to }, label }) =>
    label && subject.nodes.includes(from) && subject.nodes.includes(to) ? label : [],
  );
  const x = target ? round(target.x + target.width / 2) : 0;
  const y = target ? round(target.y + target.height) : 0;

  // The caption is outside the stage, and centres itself on the line.
  useIsomorphicLayoutEffect(() => {
    ref.current?.closest('figure')?.style.setProperty('--pointer-x', `${x * scale}px`);
  }, [x, scale]);

  const maskId = `spotlight${useId().replace(/\W/g, '')}`;
  if (!target) return null;
  const labels = messages.flatMap(({ label }) => label ?? []);
  return (
    <svg
      ref={ref}
      className={styles.spotlight}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
      data-part="spotlight"
    >
      <Cutouts id={maskId} boxes={[...boxes, ...exchanged, ...findEvidence(cards, layout)]} />
      <Cutouts id={`${maskId}line`} boxes={[...layout.boxes, ...labels]} />
      <rect className={styles.dimming} {...{ width, height }} mask={`url(#${maskId})`} />
      <path className={styles.pointer} d={`M${x} ${y}V${height + 1}`} mask={`url(#${maskId}line)`} />
      <circle className={styles.pointer} cx={x} cy={y} r={3.5} />
    </svg>
  );
}
