/**
 * Explains the marks (arrows, bars and icons) that the figure currently draws, each with a sample copied from
 * the drawing.
 */

import { useEffect, useRef, useState } from 'react';
import { getEntry } from '#/sim';
import { formatKind } from '../format/names';
import { type Run, useRun } from '../run';
import { useThrottledPosition } from '../use-throttled-position';
import styles from './Legend.module.css';
import { findLegendMarks, type LegendMark } from './legend-marks';

const SAMPLE_WIDTH = 56;
const SAMPLE_HEIGHT = 26;
/** Marks larger than this are cropped. Smaller ones are scaled to fit. */
const MAX_UNCROPPED_SIZE = 70;
const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

interface CropRegion {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

/** Centres the sample on a small mark, or on the start of a large one. */
function getCropRegion(mark: SVGGraphicsElement): CropRegion {
  const matrix = mark.getCTM() ?? new DOMMatrix();
  const { x, y, width, height } = mark.getBBox();
  const center = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(matrix);
  if (width <= MAX_UNCROPPED_SIZE && height <= MAX_UNCROPPED_SIZE) {
    return {
      x: center.x,
      y: center.y,
      scale: Math.max(1, (width + 8) / SAMPLE_WIDTH, (height + 8) / SAMPLE_HEIGHT),
    };
  }
  if (mark instanceof SVGPathElement) {
    const start = mark.getPointAtLength(Math.min(12, mark.getTotalLength() / 2));
    const point = new DOMPoint(start.x, start.y).matrixTransform(matrix);
    return { x: point.x + SAMPLE_WIDTH / 4, y: point.y, scale: 1 };
  }
  const left = new DOMPoint(x, y).matrixTransform(matrix).x;
  return { x: width < SAMPLE_WIDTH ? center.x : left + SAMPLE_WIDTH / 2 - 8, y: center.y, scale: 1 };
}

function cloneGraphic(mark: SVGGraphicsElement, group: SVGGraphicsElement): Element {
  const { x, y, scale } = getCropRegion(mark);
  const [width, height] = [SAMPLE_WIDTH * scale, SAMPLE_HEIGHT * scale];
  const svg = document.createElementNS(SVG_NAMESPACE, 'svg');
  svg.setAttribute('viewBox', `${x - width / 2} ${y - height / 2} ${width} ${height}`);
  const wrapper = document.createElementNS(SVG_NAMESPACE, 'g');
  const { a, b, c, d, e, f } = (group.parentNode as SVGGraphicsElement).getCTM() ?? new DOMMatrix();
  wrapper.setAttribute('transform', `matrix(${[a, b, c, d, e, f].join(' ')})`);
  const copy = group.cloneNode(true) as Element;
  for (const text of copy.querySelectorAll('text, title')) text.remove();
  wrapper.append(copy);
  svg.append(wrapper);
  return svg;
}

/** Copies a row's last cell without its text, leaving only the CSS decoration. */
function cloneLastCell(row: Element): Element {
  const table = row.closest('table')?.cloneNode(false) as Element;
  const body = document.createElement('tbody');
  const rowCopy = row.cloneNode(false) as Element;
  const cell = row.lastElementChild?.cloneNode(false) as Element;
  cell.removeAttribute('colspan');
  rowCopy.append(cell);
  body.append(rowCopy);
  table.append(body);
  return table;
}

/** Creates a cropped copy of a mark, or returns null if it cannot be copied. */
function createSample({ element, groupSelector }: LegendMark): Element | null {
  if (element instanceof HTMLTableRowElement) return cloneLastCell(element);
  const group = (groupSelector && element.closest(groupSelector)) || element;
  // Only SVG graphics can be measured and cropped.
  if (!(element instanceof SVGGraphicsElement && group instanceof SVGGraphicsElement)) return null;
  return cloneGraphic(element, group);
}

function Sample({ mark }: { mark: LegendMark }) {
  const containerRef = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const sample = createSample(mark);
    if (sample) containerRef.current?.replaceChildren(sample);
  }, [mark]);
  return <span ref={containerRef} className={styles.sample} aria-hidden="true" />;
}

/** Returns the display name of the message kind of a trace entry. */
export function getMessageKindLabel(run: Run, entry: number): string {
  const sent = getEntry(run.trace(), entry);
  return sent && 'kind' in sent ? formatKind(run.scenario, sent.kind) : 'message';
}

const getLegendKey = (marks: readonly LegendMark[]): string =>
  marks.map(({ description }) => description).join();

export function Legend() {
  useThrottledPosition();
  const run = useRun();
  const containerRef = useRef<HTMLDivElement>(null);
  const [marks, setMarks] = useState<readonly LegendMark[]>([]);
  // Runs after every render, because it reads what the figure has drawn.
  useEffect(() => {
    const figure = containerRef.current?.closest('[data-part="figure"]');
    const current = figure ? findLegendMarks(figure, (entry) => getMessageKindLabel(run, entry)) : [];
    setMarks((previous) => (getLegendKey(previous) === getLegendKey(current) ? previous : current));
  });
  return (
    <div ref={containerRef} data-legend="">
      <p className={styles.title}>What the lines mean</p>
      <ul className={styles.marks}>
        {marks.map((mark) => (
          <li key={mark.description}>
            <Sample mark={mark} />
            {mark.description}
          </li>
        ))}
      </ul>
    </div>
  );
}
