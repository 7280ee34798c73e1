/** Draws the users, and between them the harm at the end of a run: two people, one pizza. */

import type { Answer } from '#/engine/cards/schema';
import type { UserState } from '#/engine/cards/state';
import type { Mood, NodePlace, Point } from '#/engine/contracts';
import { move } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import { arrowPath, boxPath, drawGlyph, group, path, type Shape } from '#/web/drawing/shapes';
import { getColours, tailPath } from '#/web/stage/marks/draw-marks';
import { type Band, getMoment, type StageSource } from '../replay/stage-source';
import { getOwn, shorten } from '../replay/stage-words';
import { createProp, describeHarm, type HarmScene, type Prop } from './stage-harm';
import { getBottom, MAX_COLUMNS, placeBand, STAGE_WIDTH, WIRE_LENGTH } from './stage-layout';
import { type Block, fitLabel, LINE_HEIGHT, wrapBlocks } from './stage-text';
import { HARM, type Moment } from './stage-tokens';

const PERSON_SIZE = 50;
const USER_WIDTH = 76;
const PROP_SIZE = 48;
const BALLOON_PADDING: Point = [10, 5];
const TAIL_LENGTH = 12;
const { shape: RED, text: RED_TEXT, onShape: ON_RED } = getColours(HARM);

const ANSWERS: Readonly<Record<Answer, string>> = {
  ok: 'got “ok”',
  refused: 'refused',
  error: 'error',
  nothing: 'no answer',
};

function describeUser({ phase, told }: UserState): readonly [text: string, mood: Mood] {
  if (phase === 'new') return ['', 'calm'];
  if (phase === 'waiting') return ['waits', 'waiting'];
  if (told === 'ok') return [ANSWERS.ok, 'pleased'];
  // A user who has stopped trying mustn't look like the harm of a run that has none.
  return [ANSWERS[told], phase === 'done' ? 'calm' : 'annoyed'];
}

function fitProp({ glyph, count, label }: Prop, maxWidth: number, labelColour: string | null): Block {
  const thing = drawGlyph(glyph, [0, PROP_SIZE / 2], PROP_SIZE, RED);
  const cross = path('M-16 8l32 32m0-32l-32 32', { stroke: RED, width: 3 });
  const copy = {
    shapes: count > 0 ? [thing] : [group([0, 0], [thing], { opacity: 0.45 }), cross],
    width: PROP_SIZE,
    height: PROP_SIZE,
  };
  const copies = Array.from({ length: Math.max(1, count) }, () => copy);
  return wrapBlocks([...copies, ...(labelColour ? [fitLabel(label, maxWidth, labelColour)] : [])], maxWidth);
}

/** @param side Where the speaker stands: -1 is left. */
function drawBalloon(label: Block, edge: number, side: number): Shape[] {
  const size = move([label.width, label.height], BALLOON_PADDING, 2);
  const at: Point = [edge - (side * size[0]) / 2, size[1] / 2];
  return [
    path(boxPath(at, ...size, 14), { fill: RED }),
    path(tailPath({ at, size }, [edge + side * TAIL_LENGTH, PERSON_SIZE / 2]), { fill: RED }),
    group([at[0], BALLOON_PADDING[1]], label.shapes),
  ];
}

/** Fits the harm between the first user and the second, or above a crowd. */
function fitHarm({ victims, says, prop, isContested }: HarmScene, userCount: number) {
  const isCrowd = userCount > MAX_COLUMNS;
  const left = userCount === 1 ? 2 * USER_WIDTH : USER_WIDTH;
  const right = STAGE_WIDTH - USER_WIDTH * (isCrowd ? 1 : Math.abs(userCount - 1));
  const middle = (left + right) / 2;
  // A balloon's tail reaches only those two.
  const speaker = isCrowd ? undefined : victims.find((user) => user < 2);
  const words =
    says && speaker !== undefined && fitLabel(says, right - left - 2 * BALLOON_PADDING[0], ON_RED);
  const top = words ? words.height + 3 * BALLOON_PADDING[1] : 0;
  const hasClaims = isContested && userCount === 2;
  const thing = prop && fitProp(prop, right - left, hasClaims ? null : RED_TEXT);
  const shapes: Shape[] = [];
  if (words) shapes.push(...(speaker === 0 ? drawBalloon(words, left, -1) : drawBalloon(words, right, 1)));
  if (thing) shapes.push(group([middle, top], thing.shapes));
  if (thing && hasClaims)
    for (const x of [left, right]) {
      const tip: Point = [middle + Math.sign(x - middle) * (thing.width / 2 + 6), top + PROP_SIZE / 2];
      shapes.push(path(arrowPath([[x, top + 8], tip], 0), { stroke: RED, width: 2.5 }));
    }
  return { shapes, height: top + (thing?.height ?? 0) };
}

/** A user whose request crashed has no answer, so a win shows what they got all the same. */
function fitDelivery(moment: Moment) {
  const [effect] = moment.state.effects;
  if (!effect || moment.program.users.length > 1) return undefined;
  const { shapes, height } = fitProp(
    createProp(moment, { ...effect, kind: 'effect' }),
    STAGE_WIDTH / 2,
    getColours('ok').text,
  );
  return { shapes: [group([STAGE_WIDTH / 2 + USER_WIDTH, 0], shapes)], height };
}

/** The first user stands on the left and the others on the right, which leaves the middle to the harm. */
function placeUsers(names: readonly string[], harmHeight: number): NodePlace[] {
  const getHeight = (width: number) =>
    PERSON_SIZE + 2 + LINE_HEIGHT + Math.max(...names.map((name) => fitLabel(shorten(name), width).height));
  if (names.length > MAX_COLUMNS)
    return placeBand(
      names.map(() => ({ shape: 'none', weight: 1, maxWidth: STAGE_WIDTH, getHeight })),
      harmHeight,
    );
  const height = Math.max(getHeight(USER_WIDTH), harmHeight + 4 - WIRE_LENGTH);
  const firstX = (names.length === 1 ? 1.5 : 0.5) * USER_WIDTH;
  return names.map((_, i) => ({
    shape: 'none',
    at: [i === 0 ? firstX : STAGE_WIDTH - (names.length - i - 0.5) * USER_WIDTH, height / 2],
    size: [USER_WIDTH, height],
  }));
}

function drawUser(
  { looks }: StageSource,
  name: string,
  { at, size }: NodePlace,
  text: string,
  mood: Mood,
): Shape {
  const glyph = getOwn(looks, name)?.glyph;
  const centre: Point = [0, PERSON_SIZE / 2];
  const label = fitLabel(shorten(name), size[0]);
  return group(move(at, [0, -size[1] / 2]), [
    glyph
      ? drawGlyph(glyph, centre, PERSON_SIZE - 6, '--slate')
      : drawPerson(name, mood, centre, PERSON_SIZE),
    group([0, PERSON_SIZE + 2], label.shapes),
    group([0, PERSON_SIZE + 2 + label.height], fitLabel(text, Infinity, '--ink-2').shapes),
  ]);
}

export function createUsersBand(source: StageSource): Band {
  const names = source.program.users.map(({ name }) => name);
  const end = getMoment(source, source.run?.events.length ?? 0);
  const harm = describeHarm(end, source.reaction);
  const scene = (harm ? fitHarm(harm, names.length) : source.safeguard && fitDelivery(end)) ?? {
    shapes: [],
    height: 0,
  };
  const placed = placeUsers(names, scene.height);
  const places = new Map(names.map((name, i) => [name, placed[i] as NodePlace]));
  const height = Math.max(getBottom(placed) + WIRE_LENGTH, scene.height);
  function draw(eventCount: number): Shape[] {
    const { state, broken } = getMoment(source, eventCount);
    const users = [...places].map(([name, place], user) => {
      const [text, mood] = describeUser(state.users[user] as UserState);
      const finalMood = harm?.victims.includes(user) ? 'upset' : 'calm';
      return drawUser(source, name, place, text, broken ? finalMood : mood);
    });
    return eventCount === end.events.length ? [...users, ...scene.shapes] : users;
  }
  return { height, edge: height, places, draw };
}
