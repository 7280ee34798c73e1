/** Draws one moment of a design's run, with the people, bodies and tokens of the lessons' stage. */

import type { Looks } from '#/course/schema/puzzle';
import type { Mood, NodePlace, Point, SceneTone, Token } from '#/engine/contracts';
import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import type { ValueFormat } from '#/engine/designs/describe-step';
import { isRunningOn } from '#/engine/designs/moves';
import { NO_USER, type Program, type Slot, type Step } from '#/engine/designs/program';
import { listFacts, type Property } from '#/engine/designs/promises';
import type { Answer, Fact, FailureKind } from '#/engine/designs/schema';
import {
  createInitialState,
  type Execution,
  getFlow,
  getStep,
  type Row,
  type State,
  type UserState,
} from '#/engine/designs/state';
import { interpolate, move, type Segment } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import { group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { drawBody, drawTag, drawToken, measureToken } from '#/web/figure/stage/draw-marks';
import { getLink, layOutStage, type StageLayout } from './stage-layout';

const TOKEN_SIZE = 15;
const MAX_TOKEN_SCALE = 1.4;
const TOKEN_GAP = 4;
const ROW_HEIGHT = 31;
/** Used only for what the broken promise is about. */
const HARM = 'wrong' as SceneTone;

export const FAILURE_LABELS: Readonly<Record<FailureKind, string>> = {
  crash: 'crash',
  'lost request': 'request lost',
  'lost reply': 'reply lost',
  late: 'request late',
  outage: 'outage',
  slow: 'too slow',
  'early expiry': 'early expiry',
  eviction: 'eviction',
};

const ANSWERS: Readonly<Record<Answer, readonly [text: string, mood: Mood]>> = {
  ok: ['told ok', 'pleased'],
  refused: ['refused', 'annoyed'],
  error: ['error', 'annoyed'],
  nothing: ['no answer', 'annoyed'],
};

export interface DesignFrame {
  readonly program: Program;
  readonly looks: Looks;
  /** The events that have happened so far. */
  readonly events: readonly RunEvent[];
  readonly qualifiers: RunDescription['qualifiers'];
  /** Colours what this property is about. Set it only on the frame that breaks it. */
  readonly broken?: Property | undefined;
}

const createValueFormat =
  (looks: Looks): ValueFormat =>
  (item, value) =>
    looks[item]?.values?.[String(value)] ?? String(value);

/** Words values for use in a sentence. */
export const createQuotedFormat =
  (looks: Looks): ValueFormat =>
  (item, value) =>
    `“${createValueFormat(looks)(item, value)}”`;

/** Returns the execution that moves or fails in an event, as it was before. */
export const getActor = ({ move, before }: RunEvent): Execution | undefined =>
  'execution' in move ? before.executions[move.execution] : undefined;

const drawLabel = (text: string, at: Point, size = 16): Shape => ({
  type: 'text',
  text,
  at,
  size,
  fill: '--ink',
  isBold: true,
  align: 'middle',
});

function wrapTokens(tokens: readonly Token[], maxWidth: number) {
  const rows: { tokens: Token[]; width: number }[] = [];
  for (const token of tokens) {
    const { width } = measureToken(token);
    const row = rows.at(-1);
    if (!row || row.width + TOKEN_GAP + width > maxWidth) rows.push({ tokens: [token], width });
    else {
      row.tokens.push(token);
      row.width += TOKEN_GAP + width;
    }
  }
  return rows;
}

/** Centres tokens in rows, and scales them to fit the box. */
function drawTokenRows(tokens: readonly Token[], at: Point, [width, height]: Point): Shape {
  const rows = wrapTokens(
    tokens.map((token) => ({ ...token, size: TOKEN_SIZE })),
    height < 2 * ROW_HEIGHT ? Infinity : width,
  );
  const shapes = rows.flatMap((row, i) => {
    let left = -row.width / 2;
    return row.tokens.map((token) => {
      const tokenWidth = measureToken(token).width;
      const centre: Point = [left + tokenWidth / 2, (i - (rows.length - 1) / 2) * ROW_HEIGHT];
      left += tokenWidth + TOKEN_GAP;
      return group(centre, drawToken(token));
    });
  });
  const scale = Math.min(
    MAX_TOKEN_SCALE,
    height / (rows.length * ROW_HEIGHT),
    ...rows.map((row) => width / row.width),
  );
  return { type: 'group', at, scale, shapes };
}

/** Of an "in the end" promise, only what has failed to come true is harm. */
function listHarmedFacts(broken: Property | undefined): readonly Fact[] {
  if (typeof broken !== 'object') return [];
  return 'then' in broken ? broken.then : listFacts(broken);
}

function listRowTokens(
  { program, looks, broken }: DesignFrame,
  state: State,
  { item, user }: Slot,
  slot: number,
): Token[] {
  const owner = program.users.length > 1 && user !== NO_USER ? `${program.users[user]?.name}’s ` : '';
  const format = (row: Row) => (row ? owner + createValueFormat(looks)(item.name, row.value) : 'deleted');
  const row = state.rows[slot] ?? null;
  const lock = state.executions.flatMap(({ locks }) => locks).find((held) => held.slot === slot);
  const isHarmed = listHarmedFacts(broken).some(
    (fact) => 'item' in fact && fact.item === item.name && !isOwed(broken, fact),
  );
  const glyph = lock && lock.pending === undefined ? 'lock' : looks[item.name]?.glyph;
  const tokens: Token[] = row
    ? [{ text: format(row), glyph, tone: isHarmed ? HARM : 'stored', look: isHarmed ? 'outline' : 'tint' }]
    : [];
  if (lock?.pending !== undefined)
    tokens.push({ text: format(lock.pending), glyph, tone: 'waiting', look: 'ghost' });
  return tokens;
}

/** Whether the harm is that a row or an effect is missing. */
const isOwed = (broken: Property | undefined, fact: Fact): boolean =>
  typeof broken === 'object' &&
  'then' in broken &&
  ('effect' in fact || ('item' in fact && fact.is === 'present'));

function listPartTokens(frame: DesignFrame, state: State, part: string): Token[] {
  const { program, looks, broken } = frame;
  const harmed = listHarmedFacts(broken);
  const isCalled = (name: string) =>
    program.steps.some((step) => step.kind === 'call' && step.card.call === name && step.part === part);
  const missing = harmed
    .filter((fact) => isOwed(broken, fact))
    .flatMap((fact) => {
      if ('effect' in fact) return isCalled(fact.effect) ? [fact.effect] : [];
      return 'item' in fact && program.items.get(fact.item)?.store === part ? [fact.item] : [];
    });
  return [
    ...program.slots.flatMap((slot, i) =>
      slot.item.store === part ? listRowTokens(frame, state, slot, i) : [],
    ),
    ...state.messages
      .filter(({ queue }) => queue === part)
      .map(
        (): Token => ({ glyph: 'mail', look: 'outline', tone: broken === 'completion' ? HARM : 'waiting' }),
      ),
    ...state.effects
      .filter(({ name }) => isCalled(name))
      .map(({ name }): Token => {
        const isHarmed = harmed.some(
          (fact) => 'effect' in fact && fact.effect === name && !isOwed(broken, fact),
        );
        return {
          text: name,
          glyph: looks[name]?.glyph,
          tone: isHarmed ? HARM : 'ok',
          look: isHarmed ? 'outline' : 'tint',
        };
      }),
    ...[...new Set(missing)].map(
      (name): Token => ({ text: 'missing', glyph: looks[name]?.glyph, tone: HARM, look: 'ghost' }),
    ),
  ];
}

function drawPart(frame: DesignFrame, state: State, name: string, place: NodePlace): Shape[] {
  const { program, qualifiers, events } = frame;
  const { at, size } = place;
  const body = drawBody(place, {}, false);
  if (program.design.parts[name] !== 'service')
    return [
      ...body,
      drawLabel(name, move(at, [0, -45]), 15),
      drawTokenRows(listPartTokens(frame, state, name), move(at, [0, 11]), [size[0] - 14, 78]),
    ];
  const last = events.at(-1);
  const running = state.executions
    .filter((execution) => isRunningOn(program, execution, name))
    .map(
      ({ serial }): Token => ({
        text: qualifiers.get(serial) || 'running',
        look: last && getActor(last)?.serial === serial ? 'outline' : 'tint',
      }),
    );
  return [
    ...body,
    drawLabel(name, move(at, [0, running.length > 0 ? -14 : 0])),
    drawTokenRows(running, move(at, [0, 12]), [size[0] - 8, 28]),
  ];
}

function drawUser(name: string, { phase, told }: UserState, { at }: NodePlace): Shape[] {
  const [text, mood] = phase === 'waiting' ? (['waits', 'waiting'] as const) : ANSWERS[told];
  const isNew = phase === 'new';
  return [
    drawPerson(name, isNew ? 'calm' : mood, move(at, [0, -10]), 58),
    drawLabel(isNew ? name : `${name}: ${text}`, move(at, [0, 30]), 15),
  ];
}

const getPlace = ({ parts }: StageLayout, name: string) => parts.get(name) as NodePlace;

function getStepLink(program: Program, layout: StageLayout, execution: Execution): Segment {
  const { part } = getStep(program, execution);
  const target = part === undefined ? (layout.users[execution.user] as NodePlace) : getPlace(layout, part);
  return getLink(getPlace(layout, getFlow(program, execution).service), target);
}

function getStepToken(step: Step, looks: Looks): Token {
  const token: Token = { size: TOKEN_SIZE, look: 'outline', tone: 'plain' };
  switch (step.kind) {
    case 'statement': {
      const text = ['read', 'delete'].find((verb) => verb in step.card) ?? 'write';
      return { ...token, text, glyph: looks[step.item.name]?.glyph };
    }
    case 'call':
      return { ...token, text: step.card.call, glyph: looks[step.card.call]?.glyph };
    case 'publish':
      return { ...token, glyph: 'mail' };
    case 'reply':
      return { ...token, text: step.card.reply };
    case 'commit':
    case 'ack':
      return { ...token, text: step.kind };
  }
}

/** Returns where a failure struck. Its tag stays there for the rest of the run. */
function locateFailure(program: Program, layout: StageLayout, event: RunEvent): Point {
  const getCorner = (part: string) => {
    const { at, size } = getPlace(layout, part);
    return move(at, [size[0] / 2 - 36, -size[1] / 2 - 6]);
  };
  if ('service' in event.move) return getCorner(event.move.service);
  if ('slot' in event.move) return getCorner((program.slots[event.move.slot] as Slot).item.store);
  const actor = getActor(event) as Execution;
  if (event.failure === 'crash' || event.failure === 'slow')
    return getCorner(getFlow(program, actor).service);
  return interpolate(getStepLink(program, layout, actor), 0.5);
}

function drawFailures({ program, events }: DesignFrame, layout: StageLayout): Shape[] {
  const tags = new Map<string, { at: Point; labels: string[] }>();
  for (const event of events) {
    if (!event.failure) continue;
    const at = locateFailure(program, layout, event);
    tags.set(at.join(), {
      at,
      labels: [...(tags.get(at.join())?.labels ?? []), FAILURE_LABELS[event.failure]],
    });
  }
  return [...tags.values()].flatMap(({ at, labels }) =>
    labels.map((label, i) => drawTag(`× ${label}`, move(at, [0, 24], i - (labels.length - 1) / 2), 'solid')),
  );
}

function listLinks({ flows, users, steps }: Program, layout: StageLayout): Segment[] {
  return flows.flatMap(({ name, service, on }) => {
    const parts = [on, ...steps.filter(({ flow }) => flow === name).map(({ part }) => part ?? '')];
    const ends = [
      ...parts.flatMap((part) => layout.parts.get(part) ?? []),
      ...layout.users.filter((_, i) => users[i]?.asks === name),
    ];
    return ends.map((end) => getLink(getPlace(layout, service), end));
  });
}

export function drawDesign(frame: DesignFrame): Shape[] {
  const { program, events } = frame;
  const layout = layOutStage(program);
  const state = events.at(-1)?.state ?? createInitialState(program);
  const links = new Set(listLinks(program, layout).map((link) => polylinePath(link)));
  return [
    path([...links].join(''), { stroke: '--edge', width: 2.5, opacity: 0.55 }),
    ...[...layout.parts].flatMap(([name, place]) => drawPart(frame, state, name, place)),
    ...program.users.flatMap(({ name }, i) =>
      drawUser(name, state.users[i] as UserState, layout.users[i] as NodePlace),
    ),
    ...drawFailures(frame, layout),
  ];
}

export interface Flight {
  readonly shapes: readonly Shape[];
  readonly route: readonly Point[];
}

/** Returns the message that travels in an event, if any. A lost or late one stops halfway. */
export function getFlight(program: Program, looks: Looks, event: RunEvent): Flight | null {
  const layout = layOutStage(program);
  const { kind } = event.move;
  const actor = getActor(event);
  if (!actor) {
    const started = event.state.executions.find(({ serial }) => serial === event.before.nextSerial);
    if (!started || kind === 'tick') return null;
    const { name, on, service } = getFlow(program, started);
    const source = kind === 'request' ? (layout.users[started.user] as NodePlace) : getPlace(layout, on);
    const content: Token = kind === 'request' ? { text: name } : { glyph: 'mail' };
    return {
      shapes: drawToken({ ...content, size: TOKEN_SIZE, look: 'outline', tone: 'plain' }),
      route: getLink(source, getPlace(layout, service)),
    };
  }
  if (kind === 'crash' || kind === 'slow') return null;
  const link = getStepLink(program, layout, actor);
  const middle = interpolate(link, 0.5);
  const shapes = drawToken(getStepToken(getStep(program, actor), looks));
  if (actor.status === 'late') return { shapes, route: [middle, link[1]] };
  return { shapes, route: event.step || kind === 'deadlock' ? link : [link[0], middle] };
}
