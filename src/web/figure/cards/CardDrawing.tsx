import { memo, useId } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Panel } from '#/engine/contracts';
import { GLYPH_GRID, GLYPHS } from '#/web/drawing/glyphs';
import { CARD_ICONS, cx } from '#/web/ui';
import { type Icon, measureText, type Shape, SMALL_TEXT } from './card-canvas';
import { CARD_PADDING, type Density, getHeaderHeight, layOutCard } from './card-layout';
import styles from './Drawing.module.css';
import { type Box, round } from './geometry';

const RADIUS = 11;
const ICON_SIZE = 16;

export interface CardHeader {
  readonly icon: Icon;
  readonly title: string;
  /** Alternatives from the longest to the shortest. The first that fits is shown. */
  readonly captions: readonly string[];
  readonly variant: 'node' | 'leader' | 'crashed' | 'paused' | 'groundTruth';
}

interface CardDrawingProps {
  header: CardHeader;
  panel: Panel;
  box: Box;
  density: Density;
  /** True for a card in a partition that no line can separate. */
  isCutOff: boolean;
  /** The keys of the items that changed last. */
  changedKeys: readonly string[];
}

/** Returns the title's font size and the caption that fit a card's width. `size` is null if the title doesn't. */
export function fitHeader({ title, captions, variant }: CardHeader, width: number) {
  const room = width - 2 * CARD_PADDING - ICON_SIZE - 5;
  const isBold = variant !== 'groundTruth';
  const size = (isBold ? [15, 14, 13] : [13]).find((px) => measureText(title, { size: px, isBold }) <= room);
  const rest = room - measureText(title, { size: size ?? SMALL_TEXT, isBold }) - 5;
  const caption = captions.find((text) => measureText(text) <= rest);
  return { size: size ?? null, room, caption, captionStart: width - CARD_PADDING - rest };
}

export const CardDrawing = memo(
  function CardDrawing({ header, panel, box, density, isCutOff, changedKeys }: CardDrawingProps) {
    const { x, y, width, height } = box;
    const headerHeight = getHeaderHeight(density);
    const middle = headerHeight / 2 + 0.5;
    const { shapes, titleWidth } = layOutCard(panel, width, density);
    const { size, room, caption, captionStart } = fitHeader(header, titleWidth);
    // Next to a value in the header, the caption would read as part of its label.
    const captionEnd =
      titleWidth < width ? round(captionStart + measureText(caption ?? '') + 3) : width - CARD_PADDING;
    const HeaderIcon = CARD_ICONS[header.icon];
    const corner = `a${RADIUS} ${RADIUS} 0 0 1 ${RADIUS}`;
    // A crashed card's dark header ends before a value, which must stay readable.
    const headerEnd = titleWidth < width ? `H${titleWidth}` : `H${width - RADIUS}${corner} ${RADIUS}`;
    return (
      <g
        className={cx(styles.card, styles[header.variant], isCutOff && styles.cutOff)}
        transform={`translate(${x} ${y})`}
        data-part="card"
      >
        <rect className={styles.body} {...{ width, height }} rx={RADIUS} />
        {height > headerHeight ? (
          <path
            className={styles.header}
            d={`M0 ${headerHeight}V${RADIUS}${corner} ${-RADIUS}${headerEnd}V${headerHeight}z`}
          />
        ) : (
          <rect className={styles.header} {...{ width, height }} rx={RADIUS} />
        )}
        <rect className={styles.border} {...{ width, height }} rx={RADIUS} />
        <HeaderIcon className={styles.headerIcon} x={CARD_PADDING} y={middle - 8} size={ICON_SIZE} />
        <text
          className={styles.title}
          x={CARD_PADDING + ICON_SIZE + 5}
          y={middle}
          dy="0.34em"
          fontSize={size ?? SMALL_TEXT}
          {...(size === null && { textLength: room, lengthAdjust: 'spacingAndGlyphs' })}
          {...(header.variant !== 'groundTruth' && { translate: 'no' })}
        >
          {header.title}
        </text>
        {caption && (
          <text className={styles.caption} x={captionEnd} y={middle} dy="0.34em">
            {caption}
          </text>
        )}
        <g className={styles.content}>
          {shapes.map((shape, i) =>
            shape.type === 'highlight' ? (
              changedKeys.includes(shape.key) && (
                <rect key={shape.key} className={styles.highlight} {...roundBox(shape)} rx={4} />
              )
            ) : (
              // biome-ignore lint/suspicious/noArrayIndexKey: shapes have no identity beyond their order.
              <ShapeDrawing key={i} shape={shape} />
            ),
          )}
        </g>
      </g>
    );
  },
  // Displays return new objects for every frame, and most cards don't change between two frames.
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

export const roundBox = ({ x, y, width, height }: Box): Box => ({
  x: round(x),
  y: round(y),
  width: round(Math.max(0, width)),
  height: round(height),
});

/** When a card changes, most of its shapes don't. */
const ShapeDrawing = memo(drawShape, (a, b) => shallow(a.shape, b.shape));

function drawShape({ shape }: { shape: Exclude<Shape, { type: 'highlight' }> }) {
  switch (shape.type) {
    case 'text':
      return (
        <text
          className={cx(
            shape.tone ? cx(styles.value, styles[shape.tone]) : styles.label,
            shape.isBold && styles.bold,
            shape.tone === 'gone' && shape.text.length > 2 && styles.struck,
          )}
          x={shape.x}
          y={shape.y}
          dy="0.34em"
          fontSize={shape.size}
          textAnchor={shape.anchor}
        >
          {shape.text}
        </text>
      );
    case 'rect':
      return (
        <rect
          className={cx(styles[shape.style], styles[shape.tone])}
          {...roundBox(shape)}
          rx={shape.radius}
        />
      );
    case 'path':
      return <path className={cx(styles[shape.style], styles[shape.tone])} d={shape.d} />;
    case 'icon': {
      const StatusIcon = CARD_ICONS[shape.icon];
      const { x, y, size } = shape;
      return (
        <StatusIcon className={cx(styles.icon, styles[shape.tone])} {...{ x, y, size }} strokeWidth={2.4} />
      );
    }
    case 'glyphs':
      return <Glyphs {...shape} />;
    case 'badge': {
      const width = Math.max(12, measureText(shape.text, { isBold: true }) + 4);
      return (
        <g
          className={cx(styles.badge, styles[shape.tone])}
          transform={`translate(${round(shape.x)} ${round(shape.y)})`}
        >
          <rect x={round(-width / 2)} y={-7} width={round(width)} height={14} rx={7} />
          <text dy="0.34em">{shape.text}</text>
        </g>
      );
    }
  }
}

function Glyphs({ glyph, size, items }: Extract<Shape, { type: 'glyphs' }>) {
  const id = useId().replace(/\W/g, '');
  const layers = GLYPHS[glyph];
  const transform = `translate(${-size / 2} ${-size / 2}) scale(${size / GLYPH_GRID})`;
  return (
    <g data-glyph={glyph}>
      <defs>
        <g id={id} className={styles.glyph} transform={transform}>
          {layers.map(([colour, d, strokeWidth]) => (
            <path
              key={colour + d}
              d={d}
              {...(strokeWidth ? { fill: 'none', stroke: colour, strokeWidth } : { fill: colour })}
            />
          ))}
        </g>
        <path id={`${id}hole`} d={layers[0][1]} transform={transform} vectorEffect="non-scaling-stroke" />
      </defs>
      {items.map(({ x, y, tone, isMissing }) => (
        <use
          key={`${x} ${y}`}
          href={isMissing ? `#${id}hole` : `#${id}`}
          className={cx(isMissing ? styles.hole : styles.thing, styles[tone])}
          x={round(x)}
          y={round(y)}
        />
      ))}
    </g>
  );
}
