/** Draws a design's run, with the people, bodies and tokens of the lessons' stage. */

import type { Mood, Point } from '#/engine/contracts';
import type { RunEvent } from '#/engine/designs/describe-run';
import type { Slot } from '#/engine/designs/program';
import type { FailureKind } from '#/engine/designs/schema';
import { type Execution, getFlow, type UserState } from '#/engine/designs/state';
import { clamp, move } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import { boxPath, drawGlyph, group, type Paint, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { drawBody, drawTag, drawToken, getColours, measureTag } from '#/web/stage/draw-marks';
import {
  ANSWERS,
  findWorker,
  fitContents,
  fitHeading,
  fitWorker,
  getContents,
  getMoment,
  getPart,
  getWorkerPlace,
  type Lane,
  PERSON_SIZE,
  type Stage,
  type StagePart,
  TAIL_LENGTH,
} from './create-stage';
import type { Leg } from './replay-pace';
import { getRequestToken, getStepLink } from './stage-flights';
import { getLink, STAGE_WIDTH, type StageLink, type StagePlace } from './stage-layout';
import { fitLabel, TEXT_SIZE } from './stage-text';
import { HARM, listHarmedUsers, type Moment } from './stage-tokens';
import { getOwn } from './stage-words';
import { getActor, isServiceDown, type WorkerView } from './stage-workers';

/** Makes a tag's text as large as the rest. */
const TAG_SCALE = 1.08;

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

const WORKER_PAINTS: Readonly<Record<WorkerView['status'], readonly Paint[]>> = {
  running: [{ fill: '--blue', opacity: 0.12 }],
  blocked: [
    { fill: '--amber-fill', opacity: 0.25 },
    { stroke: '--amber', width: 2.5 },
  ],
  crashed: [{ fill: '--rule', stroke: '--edge', width: 1.5, dash: [5, 6] }],
  ended: [{ stroke: '--rule', width: 1.5 }],
};

/** @param mover The execution whose turn it is. */
function drawLane(
  stage: Stage,
  { at, size, lifetimes }: Lane,
  eventCount: number,
  mover: Execution | undefined,
): Shape[] {
  const worker = findWorker(stage, lifetimes, eventCount);
  if (!worker) return [];
  const outline = boxPath(at, ...size, 10);
  const { shapes, height } = fitWorker(worker, size[0]);
  const isMoving =
    worker.status === 'running' && mover?.serial === worker.execution.serial && mover.status !== 'late';
  return [
    ...WORKER_PAINTS[worker.status].map((paint) => path(outline, paint)),
    ...(isMoving ? [path(outline, { stroke: '--ink' })] : []),
    group(move(at, [0, -height / 2]), shapes),
  ];
}

function drawService(
  stage: Stage,
  name: string,
  part: StagePart,
  eventCount: number,
  mover: Execution | undefined,
): Shape[] {
  const { label, labelTop } = fitHeading(stage.program, name, part.size[0]);
  const workers = part.lanes.flatMap((lane) => drawLane(stage, lane, eventCount, mover));
  const isDown = isServiceDown(
    stage.run?.events ?? [],
    part.lanes.flatMap(({ lifetimes }) => lifetimes),
    eventCount,
  );
  return [
    ...drawBody(part, {}, isDown),
    group(
      move(part.at, [0, workers.length === 0 ? -label.height / 2 : labelTop - part.size[1] / 2]),
      label.shapes,
    ),
    ...workers,
  ];
}

function drawStore(stage: Stage, name: string, part: StagePart, eventCount: number): Shape[] {
  const [width, height] = part.size;
  const { label, labelTop, above, below } = fitHeading(stage.program, name, width);
  const contents = fitContents(getContents(stage, name, eventCount), width, part.tokenSize);
  return [
    ...drawBody(part, {}, false),
    group(move(part.at, [0, labelTop - height / 2]), label.shapes),
    group(move(part.at, [0, (above - below - contents.height) / 2]), contents.shapes),
  ];
}

function describeUser(moment: Moment, user: number): readonly [text: string, mood: Mood] {
  const { phase, told } = moment.state.users[user] as UserState;
  if (phase === 'new') return ['', 'calm'];
  if (phase === 'waiting') return ['waits', 'waiting'];
  // A user who has stopped trying mustn't look like the harm of a run that has none.
  if (phase === 'done' && told !== 'ok' && !moment.broken) return [ANSWERS[told][0], 'calm'];
  if (told !== 'ok' || !moment.broken) return ANSWERS[told];
  return [ANSWERS.ok[0], listHarmedUsers(moment).includes(user) ? 'upset' : 'calm'];
}

function drawUsers(stage: Stage, eventCount: number): Shape[] {
  return stage.program.users.flatMap(({ name }, user) => {
    const { at, size } = stage.users[user] as StagePlace;
    const top = move(at, [0, -size[1] / 2]);
    const [text, mood] = describeUser(getMoment(stage, eventCount), user);
    const centre = move(top, [0, PERSON_SIZE / 2 + 1]);
    const glyph = getOwn(stage.looks, name)?.glyph;
    const isSpeaking = eventCount === stage.run?.events.length && stage.bubble?.user === user;
    return [
      glyph
        ? drawGlyph(glyph, centre, PERSON_SIZE - 6, '--slate')
        : drawPerson(name, isSpeaking ? 'upset' : mood, centre, PERSON_SIZE),
      group(move(top, [0, PERSON_SIZE + 3]), fitLabel(text ? `${name} ${text}` : name, size[0]).shapes),
    ];
  });
}

function drawBubble({ bubble, users }: Stage): Shape[] {
  if (!bubble) return [];
  const { at, size, block, isBeside, user } = bubble;
  const [x] = (users[user] as StagePlace).at;
  const outward: Point = isBeside ? [Math.sign(x - at[0]), 0] : [0, 1];
  const along: Point = [outward[1], outward[0]];
  const edge: Point = isBeside ? move(at, outward, size[0] / 2) : [x, size[1]];
  const base = move(edge, outward, -3);
  const tail = polylinePath([move(base, along, 8), move(edge, outward, TAIL_LENGTH), move(base, along, -8)]);
  return [path(tail, { fill: getColours(HARM).shape }), group(move(at, [0, -size[1] / 2]), block.shapes)];
}

/** Returns where a failure struck, unless its part or its worker isn't drawn after this many events. */
function locateFailure(stage: Stage, event: RunEvent, eventCount: number): Point | undefined {
  const { program } = stage;
  const getCorner = (part: string) => {
    const place = stage.parts.get(part);
    return place && move(place.at, [place.size[0] / 2 - 40, -place.size[1] / 2 - 9]);
  };
  if ('service' in event.move) return getCorner(event.move.service);
  if ('slot' in event.move) return getCorner((program.slots[event.move.slot] as Slot).item.store);
  const actor = getActor(event) as Execution;
  if (event.failure === 'crash' || event.failure === 'slow') {
    const [, y] = getCorner(getFlow(program, actor).service) as Point;
    const { at, lifetimes } = getWorkerPlace(stage, actor);
    return findWorker(stage, lifetimes, eventCount)?.execution.serial === actor.serial
      ? [at[0], y]
      : undefined;
  }
  return getStepLink(stage, actor).middle;
}

export interface FailureTag {
  readonly text: string;
  at: Point;
  readonly size: Point;
  /** The late request that waits here. */
  readonly late: Execution | undefined;
}

/** Places a tag for each failure among this many events. A request that is still on its way says what it carries. */
export function listFailureTags(stage: Stage, eventCount: number): FailureTag[] {
  const { events, state } = getMoment(stage, eventCount);
  const tags: FailureTag[] = [];
  for (const event of events) {
    const at = event.failure && locateFailure(stage, event, eventCount);
    if (!event.failure || !at) continue;
    const late =
      event.failure === 'late'
        ? state.executions.find((each) => each === event.state.executions.at(-1))
        : undefined;
    const contents = late && `late: ${getRequestToken(stage, late).text}`;
    const fits = contents && measureTag(contents)[0] * TAG_SCALE < STAGE_WIDTH / 2 - 2;
    const text = fits ? contents : `× ${FAILURE_LABELS[event.failure]}`;
    const [width = 0, height = 0] = measureTag(text).map((length) => length * TAG_SCALE + 2);
    const keepInside = (x: number) => clamp(x, width / 2, STAGE_WIDTH - width / 2);
    let x = keepInside(at[0]);
    // A second tag in one place goes beside the first, on the side that has more room, and pushes it if it must.
    for (const other of tags) {
      const distance = (width + other.size[0]) / 2;
      if (Math.abs(other.at[0] - x) >= distance || Math.abs(other.at[1] - at[1]) >= height) continue;
      const shift = other.at[0] > STAGE_WIDTH / 2 ? -distance : distance;
      x = keepInside(other.at[0] + shift);
      other.at = [x - shift, other.at[1]];
    }
    tags.push({ text, at: [x, at[1]], size: [width, height], late });
  }
  return tags;
}

const drawFailureTag = ({ text, at, size: [width, height], late }: FailureTag): Shape =>
  late
    ? group(at, drawToken({ text, width, height, size: TEXT_SIZE, tone: 'waiting', look: 'solid' }))
    : group(at, [drawTag(text, [0, 0], 'solid')], { scale: TAG_SCALE });

function listLinks(stage: Stage): StageLink[] {
  const { flows, users, steps, design } = stage.program;
  return flows.flatMap(({ name, service, on }) => {
    const parts = new Set(steps.filter(({ flow }) => flow === name).flatMap(({ part }) => part ?? []));
    if (design.parts[on] === 'queue') parts.add(on);
    const ends = [
      ...[...parts].map((part) => getPart(stage, part)),
      ...stage.users.filter((_, i) => users[i]?.asks === name),
    ];
    return ends.map((end) => getLink(getPart(stage, service), end));
  });
}

/**
 * Draws the moment after this many events have started.
 * @param leg What is still on its way in the last one. A store changes when the request arrives, and the rest after the answer.
 */
export function drawDesign(stage: Stage, eventCount: number, leg?: Leg): Shape[] {
  const links = new Set(listLinks(stage).map(({ route }) => polylinePath(route)));
  const event = stage.run?.events[eventCount - 1];
  const mover = event && getActor(event);
  const finished = leg ? eventCount - 1 : eventCount;
  return [
    path([...links].join(''), { stroke: '--edge', width: 2.5, opacity: 0.55 }),
    ...[...stage.parts].flatMap(([name, part]) =>
      stage.program.design.parts[name] === 'service'
        ? drawService(stage, name, part, finished, mover)
        : drawStore(stage, name, part, leg === 'answer' ? eventCount : finished),
    ),
    ...drawUsers(stage, finished),
    ...listFailureTags(stage, finished)
      .filter(({ late }) => !late || late !== mover)
      .map(drawFailureTag),
    ...(finished === stage.run?.events.length ? drawBubble(stage) : []),
  ];
}
