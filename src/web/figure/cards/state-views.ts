/** Lays out the state views, in their full and compact forms. */

import type {
  CellsView,
  ClockView,
  Field,
  Grid,
  Item,
  ItemStatus,
  ListView,
  MeterView,
  ShelfView,
  StateView,
  Thing,
  UnitsView,
} from '#/engine/contracts';
import { type CardCanvas, getStatusIconWidth, measureText, type TextStyle, type Tone } from './card-canvas';
import { formatClockOffset, formatClockReading } from './describe-card';
import { type Box, clamp, formatPoint, type Point, round } from './geometry';

export const COMPACT_FIELD_COUNT = 2;
const GAP = 6;
const ITEM_TEXT = { size: 14, isBold: true } as const;
const COMPACT_ITEM_TEXT = { size: 13, isBold: true } as const;

/** Identifies an item and its content. An item is highlighted when its key is new. */
export const getItemKey = (viewIndex: number, index: number, item: Item | Field): string =>
  JSON.stringify([viewIndex, index, 'value' in item ? item.value : item.text, item.status]);

/** Adds a view below `canvas.y`. `index` is its position among the card's views. */
export function addView(canvas: CardCanvas, view: StateView, index: number): void {
  switch (view.type) {
    case 'thing':
      return addThing(canvas, view, getItemKey(index, 0, view));
    case 'shelf':
      return addShelf(canvas, view, index);
    case 'fields':
      for (const [i, field] of (canvas.isCompact
        ? view.items.slice(0, COMPACT_FIELD_COUNT)
        : view.items
      ).entries())
        addField(canvas, field, field.isLive ? undefined : getItemKey(index, i, field));
      return;
    case 'list':
      return addList(canvas, view, index);
    case 'cells':
      return addCells(canvas, view, index);
    case 'units':
      return addUnits(canvas, view);
    case 'queue':
      if (view.waiting) addSlots(canvas, view.waiting, 'square');
      if (view.waiting && view.workers) canvas.y += 3;
      if (view.workers) addSlots(canvas, view.workers, 'circle');
      return;
    case 'clock':
      return addClock(canvas, view);
    case 'meter':
      return addMeter(canvas, view);
    default:
      view satisfies never;
  }
}

/** Returns the width that a small field needs, with its label next to its value. */
export const measureField = ({ label, value, status }: Field): number =>
  Math.ceil(measureText(label) + GAP + getStatusIconWidth(status) + measureText(String(value), ITEM_TEXT)) +
  1;

function addField(canvas: CardCanvas, field: Field, key?: string): void {
  const { value, status, isLarge, shortLabel = field.label } = field;
  const { left, right, width, isCompact } = canvas;
  const height = (isLarge ? 26 : 19) - (isCompact ? (isLarge ? 5 : 2) : 0);
  const y = canvas.addRow(height);
  const text = String(value);
  const isCrowded = measureText(field.label) + GAP + measureText(text, COMPACT_ITEM_TEXT) > width;
  const label = isCrowded ? shortLabel : field.label;
  const room = width - (label ? canvas.addText(label, left, y, width) + GAP : 0);
  const sizes = [...(isLarge ? [isCompact ? 18 : 22, 16] : []), 14];
  const size = sizes.find((candidate) => measureText(text, { size: candidate, isBold: true }) <= room) ?? 13;
  const style: TextStyle = { size, isBold: true, tone: status ?? 'plain', anchor: label ? 'end' : 'start' };
  const valueWidth = Math.min(room, measureText(text, style));
  const iconWidth = text && valueWidth + getStatusIconWidth(status) <= room ? getStatusIconWidth(status) : 0;
  const x = label ? right - valueWidth - iconWidth : left;
  if (key && text) {
    const box = { x: x - 3, y: y - height / 2, width: valueWidth + iconWidth + 6, height };
    canvas.shapes.push({ type: 'highlight', key, ...box });
  }
  if (iconWidth > 0) canvas.addStatusIcon(status, x, y);
  canvas.addText(text, label ? right : left + iconWidth, y, room, style);
}

/** Returns the items to show, with their indices. The oldest are left out first, and wrong ones last. */
function selectLatest<T extends Item>(items: readonly T[], count: number): (readonly [number, T])[] {
  const getPriority = ([i, item]: readonly [number, T]) => i + (item.status === 'wrong' ? items.length : 0);
  return [...items.entries()]
    .sort((a, b) => getPriority(b) - getPriority(a))
    .slice(0, count)
    .sort(([a], [b]) => a - b);
}

const MAX_PILE = 3;

/** Draws a thing, a pile or a hole in a square. A badge or a slash repeats the status, for those who see no colour. */
function addGlyph(
  canvas: CardCanvas,
  { glyph, count = 1, status = 'plain' }: Thing,
  center: Point,
  side: number,
): void {
  const copies = clamp(count, 1, MAX_PILE);
  const step = side / 8;
  const items = Array.from({ length: copies }, (_, i) => {
    const shift = (i - (copies - 1) / 2) * step;
    return { x: center.x + shift, y: center.y + shift, tone: status, isMissing: count === 0 };
  });
  canvas.shapes.push({ type: 'glyphs', glyph, size: side - (copies - 1) * step, items });
  if (status === 'wrong')
    canvas.shapes.push({
      type: 'badge',
      text: '!',
      tone: status,
      x: center.x + 0.4 * side,
      y: center.y - 0.3 * side,
    });
  if (status === 'gone' && count > 0)
    canvas.shapes.push({
      type: 'path',
      style: 'stroke',
      tone: status,
      d: toSlash(center, round(0.4 * side)),
    });
}

/** In a narrower card, a note doesn't fit beside its thing. */
const MIN_WIDTH_FOR_SIDE_NOTE = 114;

function addThing(canvas: CardCanvas, thing: Thing, key: string): void {
  const { left, right, width, isCompact } = canvas;
  const { text, note = '', status = 'plain' } = thing;
  const side = isCompact ? 34 : clamp(Math.round(width / 3), 40, 64);
  const y = canvas.addRow(side);
  const noteRowY = width < MIN_WIDTH_FOR_SIDE_NOTE ? canvas.addRow(16) : null;
  const top = y - side / 2 - 1;
  const box = { x: left - 3, y: top, width: width + 6, height: canvas.y + 1 - top };
  if (status === 'wrong')
    canvas.shapes.push({ type: 'rect', style: 'item', radius: 4, tone: status, ...box });
  addGlyph(canvas, thing, { x: left + side / 2, y }, side);
  const x = left + side + (isCompact ? 6 : 8);
  const sizes = [...(isCompact ? [] : [22]), 18, 16, 14];
  const size = sizes.find((px) => measureText(text, { size: px, isBold: true }) <= right - x) ?? 13;
  const offset = note && noteRowY === null ? (isCompact ? 8 : 10) : 0;
  const textWidth = Math.min(right - x, measureText(text, { size, isBold: true }));
  canvas.shapes.push({
    type: 'highlight',
    key,
    x: x - 3,
    y: y - offset - size / 2 - 1,
    width: textWidth + 6,
    height: size + 2,
  });
  canvas.addText(text, x, y - offset, right - x, { size, isBold: true, tone: status });
  if (noteRowY === null) canvas.addText(note, x, y + offset + 1, right - x);
  else canvas.addText(note, left, noteRowY, width);
}

function addShelf(canvas: CardCanvas, view: ShelfView, viewIndex: number): void {
  const isFlattened = canvas.isCompact && (view.rows ?? 1) > 1;
  const capacity = view.columns * (view.rows ?? 1);
  const [columns, hasNotes] = isFlattened ? [capacity, false] : [view.columns, view.hasNotes];
  const rows = capacity / columns;
  const side = Math.floor(Math.min(canvas.width / columns - 6, canvas.isCompact ? 28 : 44));
  // Fewer things than columns share the row.
  const width = canvas.width / clamp(view.items.length, 1, columns);
  const height = side + (hasNotes ? 34 : 20);
  const top = canvas.y;
  canvas.addRow(rows * height);
  for (const [place, [i, thing]] of selectLatest(view.items, capacity).entries()) {
    const { text, note = '' } = thing;
    const box = {
      x: canvas.left + (place % columns) * width,
      y: top + Math.floor(place / columns) * height,
      width,
      height: height - 1,
    };
    const x = box.x + width / 2;
    const style = addShelfPlace(canvas, thing, box, getItemKey(viewIndex, i, thing));
    addGlyph(canvas, thing, { x, y: box.y + 2 + side / 2 }, side);
    canvas.addText(text, x, box.y + side + 10, width, { ...style, anchor: 'middle' });
    if (hasNotes) canvas.addText(note, x, box.y + side + 24, width, { anchor: 'middle' });
  }
}

/** The room beside a drawing in a row, which a note such as "no answer" needs. */
const SHELF_TEXT_WIDTH = 66;
const SHELF_ROW_HEIGHT = 33;
const MIN_SHELF_GLYPH = 16;

/** Adds a shelf to a wide card: one row with each text beside its drawing, if there is room for that. */
export function addShelfRow(canvas: CardCanvas, view: ShelfView, viewIndex: number): void {
  const capacity = view.columns * (view.rows ?? 1);
  const side = Math.min(30, Math.floor(canvas.width / capacity - SHELF_TEXT_WIDTH));
  if (side < MIN_SHELF_GLYPH) return addShelf(canvas, view, viewIndex);
  const width = canvas.width / clamp(view.items.length, 1, capacity);
  const y = canvas.addRow(SHELF_ROW_HEIGHT);
  for (const [place, [i, thing]] of selectLatest(view.items, capacity).entries()) {
    const left = canvas.left + place * width;
    const box = { x: left - 2, y: y - SHELF_ROW_HEIGHT / 2, width, height: SHELF_ROW_HEIGHT };
    const style = addShelfPlace(canvas, thing, box, getItemKey(viewIndex, i, thing));
    addGlyph(canvas, thing, { x: left + side / 2, y }, side);
    const note = (view.hasNotes && thing.note) || '';
    const [x, room] = [left + side + GAP, width - side - GAP];
    canvas.addText(thing.text, x, note ? y - 7 : y, room, style);
    canvas.addText(note, x, y + 7, room);
  }
}

/** Adds the frame and the highlight of a thing on a shelf, and returns the style of its text. */
function addShelfPlace(canvas: CardCanvas, thing: Thing, box: Box, key: string): TextStyle {
  const { status = 'plain', count } = thing;
  if (status === 'wrong')
    canvas.shapes.push({ type: 'rect', style: 'item', radius: 4, tone: status, ...box });
  if (count !== 0) canvas.shapes.push({ type: 'highlight', key, ...box });
  const tone = count === 0 && status === 'plain' ? 'empty' : status;
  return { isBold: tone !== 'empty', tone };
}

function addList(canvas: CardCanvas, view: ListView, viewIndex: number): void {
  const { right, isCompact } = canvas;
  if (view.label && (!isCompact || view.hasCompactLabel))
    canvas.addText(view.label, canvas.left, canvas.addRow(18) - 1, canvas.width);
  const [rows, height, gap] = isCompact
    ? [view.compactRows ?? Math.min(3, view.rows), 19, 2]
    : [view.rows, 23, 3];
  const top = canvas.y;
  canvas.addRow(rows * (height + gap) - gap);
  if (view.items.length === 0 && view.emptyText) {
    const box = { x: canvas.left, y: top, width: canvas.width, height };
    canvas.shapes.push({ type: 'rect', style: 'item', radius: 4, tone: 'empty', ...box });
    canvas.addText(view.emptyText, box.x + GAP, top + height / 2, box.width - 2 * GAP);
  }

  const hiddenCount = view.items.length - rows;
  let spareRows = -hiddenCount;
  let row = 0;
  for (const [i, item] of selectLatest(view.items, rows)) {
    const { text, status = 'plain' } = item;
    const y = top + row * (height + gap) + height / 2;
    const hasCount = row === 0 && hiddenCount > 0;
    const left = canvas.left + (hasCount ? canvas.addText(`+${hiddenCount}`, canvas.left, y, 60) + 3 : 0);
    const room = right - left - 2 * GAP;
    const tone = text === '' ? 'empty' : item.isOwn && status === 'plain' ? 'accent' : status;
    const font = !isCompact && measureText(text, ITEM_TEXT) <= room ? ITEM_TEXT : COMPACT_ITEM_TEXT;
    const mainWidth = measureText(text, font);
    const isCrowded = mainWidth + GAP + measureText(item.note ?? '') > room;
    const fullNote = (isCrowded && item.shortNote) || item.note || '';
    const fullNoteWidth = fullNote ? measureText(fullNote) + GAP : 0;
    // The note of a wrong item explains the failure. It takes the icon's place, or else a spare row.
    const isNoteNeeded = status === 'wrong' && fullNoteWidth > 0;
    const isNoteInline = isNoteNeeded && mainWidth + fullNoteWidth <= room;
    const isNoteBelow = isNoteNeeded && !isNoteInline && spareRows > 0 && fullNoteWidth - GAP <= room;
    const iconRoom = room - mainWidth - (isNoteInline ? fullNoteWidth : 0);
    const iconWidth = getStatusIconWidth(status) <= iconRoom ? getStatusIconWidth(status) : 0;
    const noteWidth = iconWidth + mainWidth + fullNoteWidth <= room ? fullNoteWidth : 0;
    const note = noteWidth > 0 ? fullNote : '';

    const contentWidth = Math.max(iconWidth + mainWidth + noteWidth, isNoteBelow ? fullNoteWidth : 0);
    const width = (view.isChat ? Math.min(room, contentWidth) : room) + 2 * GAP;
    const box = {
      x: item.isOwn ? right - width : left,
      y: y - height / 2,
      width,
      height: isNoteBelow ? 2 * height + gap : height,
    };
    canvas.shapes.push(
      { type: 'rect', style: 'item', radius: view.isChat ? height / 2 : 4, tone, ...box },
      { type: 'highlight', key: getItemKey(viewIndex, i, item), ...box },
    );
    const x = box.x + GAP;
    if (iconWidth > 0) canvas.addStatusIcon(status, x, y);
    if (view.isChat) canvas.addText(note, x + iconWidth, y, room);
    else canvas.addText(note, right - GAP, y, room, { anchor: 'end' });
    canvas.addText(text, x + iconWidth + (view.isChat ? noteWidth : 0), y, room, { ...font, tone });
    if (isNoteBelow) {
      canvas.addText(fullNote, x, y + height, room);
      spareRows--;
    }
    row += isNoteBelow ? 2 : 1;
  }
}

function addCells(canvas: CardCanvas, view: CellsView, viewIndex: number): void {
  const { right, isCompact } = canvas;
  const hasNotes = view.hasNotes === true && !isCompact;
  const height = hasNotes ? 34 : isCompact ? 20 : 22;
  const y = canvas.addRow(height);
  const labelWidth = view.label ? canvas.addText(view.label, canvas.left, y, canvas.width) + GAP : 0;
  let x = canvas.left + Math.max(labelWidth, view.labelWidth ?? 0);
  const font = isCompact ? COMPACT_ITEM_TEXT : ITEM_TEXT;
  const items = view.items.map((item, index) => {
    const text = (isCompact && item.compactText) || item.text;
    const note = (hasNotes && item.note) || '';
    const width = Math.max(18, measureText(text, font) + 7, measureText(note) + 7);
    return { item, index, text, note, width };
  });
  const getWidthFrom = (first: number) =>
    items.slice(first).reduce((sum, { width }) => sum + width + 3, first > 0 ? measureText(`+${first}`) : -3);
  // No card is wide enough for more cells, and this bounds the search in a long log.
  let first = Math.max(0, items.length - 24);
  while (first < items.length - 1 && getWidthFrom(first) > right - x) first++;
  if (first > 0) x += canvas.addText(`+${first}`, x, y, right - x) + 3;

  for (const { item, index, text, note, width: fullWidth } of items.slice(first)) {
    const width = Math.min(fullWidth, right - x);
    const tone = item.status ?? (item.isCurrent ? 'accent' : 'plain');
    const box = { x, y: y - height / 2, width, height };
    canvas.shapes.push(
      { type: 'rect', style: 'cell', radius: 4, tone, ...box },
      { type: 'highlight', key: getItemKey(viewIndex, index, item), ...box },
    );
    canvas.addText(text, x + width / 2, y - (note ? 7 : 0), width - 4, { ...font, tone, anchor: 'middle' });
    canvas.addText(note, x + width / 2, y + 8, width - 4, { anchor: 'middle' });
    x += width + 3;
  }
  for (let i = items.length; i < (view.minCells ?? 0) && x + 18 <= right; i++, x += 21) {
    const box = { x, y: y - height / 2, width: 18, height };
    canvas.shapes.push({ type: 'rect', style: 'cell', radius: 4, tone: 'empty', ...box });
  }
}

const MAX_MARKS = 100;
const BY_SEVERITY: readonly ItemStatus[] = ['wrong' as ItemStatus, 'waiting', 'gone', 'ok', 'plain'];

/** Returns the tone of each mark. A mark that stands for several items takes the worst of their statuses. */
function getTones({ items, capacity }: Grid | UnitsView): readonly Tone[] {
  const count = Math.max(capacity, items.length);
  const groupSize = Math.ceil(count / MAX_MARKS) || 1;
  return Array.from({ length: Math.ceil(count / groupSize) }, (_, i) => {
    const group = items.slice(i * groupSize, (i + 1) * groupSize);
    return BY_SEVERITY.find((status) => group.includes(status)) ?? 'empty';
  });
}

/** Reserves room for a grid at its capacity, and returns the centre of each mark. Extra items shrink them all. */
function placeMarks(canvas: CardCanvas, grid: Grid | UnitsView, rows: number, maxPitch: number) {
  const tones = getTones(grid);
  const reservedColumns = Math.ceil(Math.min(grid.capacity, MAX_MARKS) / rows) || 1;
  const height = Math.ceil(rows * Math.min(maxPitch, canvas.width / reservedColumns));
  const top = canvas.y;
  canvas.addRow(height);
  let pitch = height / rows;
  const getColumns = () => Math.max(1, Math.floor(canvas.width / pitch + 0.2));
  while (pitch > 2 && getColumns() * Math.floor(height / pitch + 0.01) < tones.length) pitch -= 0.25;
  const columns = tones.length > reservedColumns * rows ? getColumns() : reservedColumns;
  const step = rows > 1 ? Math.min(1.5 * pitch, canvas.width / columns) : pitch;
  const marks = tones.map((tone, i) => ({
    tone,
    x: canvas.left + ((i % columns) + 0.5) * step,
    y: top + (Math.floor(i / columns) + 0.5) * pitch,
  }));
  return { marks, pitch };
}

const toCircle = ({ x, y }: Point, r: number) =>
  `M${formatPoint({ x: x - r, y })}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const toSquare = ({ x, y }: Point, r: number) =>
  `M${formatPoint({ x: x - r, y: y - r })}h${2 * r}v${2 * r}h${-2 * r}z`;
const toSlash = ({ x, y }: Point, r: number) => `M${formatPoint({ x: x - r, y: y + r })}l${2 * r} ${-2 * r}`;
const toCross = (point: Point, r: number) => `${toSlash(point, r)}m${-2 * r} 0l${2 * r} ${2 * r}`;

type Mark = Point & { readonly tone: Tone };

/** Draws one path per tone, because a hundred elements are slow to update. */
function addMarks(
  canvas: CardCanvas,
  marks: readonly Mark[],
  pitch: number,
  shape: 'circle' | 'square',
): void {
  const radius = round(Math.max(1, pitch / 2 - 1.3));
  for (const tone of new Set(marks.map((mark) => mark.tone))) {
    const trace = (toShape: typeof toCircle, size: number) =>
      marks.flatMap((mark) => (mark.tone === tone ? toShape(mark, size) : [])).join('');
    const d = trace(shape === 'circle' ? toCircle : toSquare, radius);
    canvas.shapes.push({ type: 'path', style: 'mark', tone, d });
    if (tone === 'wrong' || tone === 'gone') {
      const cue = trace(tone === 'wrong' ? toCross : toSlash, round(radius * 0.55));
      canvas.shapes.push({ type: 'path', style: 'stroke', tone, d: cue });
    }
  }
}

const MIN_ICON_PITCH = 14;

function addUnits(canvas: CardCanvas, view: UnitsView): void {
  if (view.label) {
    addField(canvas, { label: view.label, value: view.value ?? '', status: view.status });
    canvas.y += 1;
  }
  const rows = view.rows ?? 1;
  const compactRows = Math.min(
    rows,
    Math.ceil((Math.min(view.capacity, MAX_MARKS) * 10) / canvas.width) || 1,
  );
  const { marks, pitch } = canvas.isCompact
    ? placeMarks(canvas, view, compactRows, compactRows > 1 ? 13 : 18)
    : placeMarks(canvas, view, rows, 28);
  if (pitch < MIN_ICON_PITCH) addMarks(canvas, marks, pitch, 'circle');
  else {
    const size = round(pitch * 0.9);
    const getBadge = (tone: Tone, i: number) =>
      (view.capacity <= MAX_MARKS && view.badges?.[i]) || (tone === 'wrong' && pitch >= 22 && '!');
    // A cross on a small icon hides it, so a crossed dot replaces both.
    const crossed = marks.filter(({ tone }, i) => tone === 'wrong' && !getBadge(tone, i));
    addMarks(canvas, crossed, pitch, 'circle');
    const items = marks
      .filter((mark) => !crossed.includes(mark))
      .map((mark) => ({ ...mark, isMissing: mark.tone === 'empty' }));
    canvas.shapes.push({ type: 'glyphs', glyph: view.icon, size, items });
    for (const [i, { tone, x, y }] of marks.entries()) {
      const badge = getBadge(tone, i);
      if (badge) canvas.shapes.push({ type: 'badge', text: badge, tone, x: x + size / 3, y: y + size / 4 });
      else if (tone === 'gone') {
        const d = toSlash({ x, y }, round(size * 0.4));
        canvas.shapes.push({ type: 'path', style: 'stroke', tone, d });
      }
    }
  }
  if (view.legend && !canvas.isCompact) addLegend(canvas, view.legend);
}

function addLegend(canvas: CardCanvas, items: readonly Item[]): void {
  const y = canvas.addRow(19) + 2;
  let x = canvas.left;
  for (const { text, status } of items) {
    canvas.addStatusIcon(status, x, y);
    x += getStatusIconWidth(status);
    x += canvas.addText(text, x, y, canvas.right - x, { isBold: true, tone: status ?? 'plain' }) + 8;
  }
}

function addSlots(canvas: CardCanvas, grid: Grid, shape: 'circle' | 'square'): void {
  addField(canvas, grid);
  if (!canvas.isCompact) {
    const { marks, pitch } = placeMarks(canvas, grid, grid.rows ?? 1, 19);
    return addMarks(canvas, marks, pitch, shape);
  }
  const total = Math.max(1, grid.capacity, grid.items.length);
  const parts = BY_SEVERITY.map((tone) => ({
    tone,
    share: grid.items.filter((status) => status === tone).length / total,
  }));
  addBar(canvas, parts);
}

function addBar(canvas: CardCanvas, parts: readonly { tone: Tone; share: number }[], limit?: number): void {
  const { left, width } = canvas;
  const height = canvas.isCompact ? 5 : 8;
  const y = canvas.addRow(height + 1) - height / 2;
  const bar = { type: 'rect', y, height, radius: height / 2 } as const;
  canvas.shapes.push({ ...bar, style: 'track', tone: 'empty', x: left, width });
  let x = left;
  for (const { tone, share } of parts.filter((part) => part.share > 0)) {
    canvas.shapes.push({ ...bar, style: 'solid', tone, x, width: share * width });
    x += share * width;
  }
  if (limit === undefined) return;
  const tick = { x: left + limit * width - 1, y: y - 3, width: 2, height: height + 6 };
  canvas.shapes.push({ type: 'rect', style: 'limit', radius: 0, tone: 'plain', ...tick });
}

function addMeter(
  canvas: CardCanvas,
  { label, text, value, max, limit, status, hasCompactText = true }: MeterView,
): void {
  if ((label || text) && (hasCompactText || !canvas.isCompact)) {
    addField(canvas, { label, value: text, status });
    canvas.y += 1;
  }
  const toShare = (amount: number) => (max > 0 ? clamp(amount / max, 0, 1) : 0);
  addBar(canvas, [{ tone: status ?? 'plain', share: toShare(value) }], limit && toShare(limit));
}

function addClock(canvas: CardCanvas, view: ClockView): void {
  const { readingUs, offsetUs, uncertaintyUs = 0, periodUs } = view;
  const { right } = canvas;
  const isCompact = canvas.isCompact || view.isSmall;
  const radius = isCompact ? 19 : 35;
  const center = { x: canvas.left + radius, y: canvas.addRow(2 * radius + 2) };
  const getPoint = (us: number, distance: number) => {
    const angle = (2 * Math.PI * us) / periodUs;
    return formatPoint({
      x: center.x + distance * Math.sin(angle),
      y: center.y - distance * Math.cos(angle),
    });
  };
  const toWedge = (fromUs: number, lengthUs: number) => {
    const spanUs = Math.min(lengthUs, periodUs * 0.99);
    const r = radius - 1;
    const arc = `A${r} ${r} 0 ${spanUs > periodUs / 2 ? 1 : 0} 1 ${getPoint(fromUs + spanUs, r)}`;
    return `M${formatPoint(center)}L${getPoint(fromUs, r)}${arc}z`;
  };
  const ticks = Array.from({ length: 12 }, (_, i) => (i * periodUs) / 12)
    .map((us) => `M${getPoint(us, radius * 0.84)}L${getPoint(us, radius)}`)
    .join('');
  const addPath = (style: 'dial' | 'wedge' | 'hand' | 'stroke', tone: Tone, d: string) =>
    canvas.shapes.push({ type: 'path', style, tone, d });
  addPath('dial', 'plain', toCircle(center, radius));
  if (uncertaintyUs > 0) addPath('wedge', 'accent', toWedge(readingUs - uncertaintyUs, 2 * uncertaintyUs));
  if (offsetUs !== 0)
    addPath('wedge', 'waiting', toWedge(readingUs - Math.max(0, offsetUs), Math.abs(offsetUs)));
  addPath('stroke', 'plain', ticks);
  addPath('hand', 'accent', `M${getPoint(readingUs, -radius * 0.15)}L${getPoint(readingUs, radius * 0.8)}`);

  const x = center.x + radius + (isCompact ? 6 : 10);
  const offset = formatClockOffset(view);
  const tone = offset === 'on time' ? 'ok' : 'waiting';
  const reading = formatClockReading(view);
  const sizes = isCompact ? [15] : [20, 17, 15];
  const size = sizes.find(
    (candidate) => measureText(reading, { size: candidate, isBold: true }) <= right - x,
  );
  if (!isCompact) canvas.addText('its clock says', x, center.y - 22, right - x);
  const style = { size: size ?? 13, isBold: true, tone: 'plain' } as const;
  canvas.addText(reading, x, center.y - (isCompact ? 9 : 0), right - x, style);
  canvas.addText(offset, x, center.y + (isCompact ? 9 : 22), right - x, { isBold: true, tone });
}
