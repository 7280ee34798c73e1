import { expect, it } from 'vitest';
import { getStartArrangement } from '#/course/briefs/arrangement';
import { compileBrief } from '#/course/briefs/compile-brief';
import { PREPARED_DARES } from '#/course/dares/prepared-dares';
import type { Brief } from '#/course/schema/puzzle';
import type { Point } from '#/engine/contracts';
import { applyMove } from '#/engine/designs/apply-move';
import { compileDesign } from '#/engine/designs/compile-design';
import { describeRun } from '#/engine/designs/describe-run';
import { CASE_NAMES, createDesign, readCase } from '#/engine/designs/designs.fixture';
import { listFailureMoves, listFreeMoves, type Move } from '#/engine/designs/moves';
import type { Program } from '#/engine/designs/program';
import type { Design } from '#/engine/designs/schema';
import { checkDesign } from '#/engine/designs/search/check-design';
import { createInitialState } from '#/engine/designs/state';
import { move } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import type { Shape } from '#/web/drawing/shapes';
import { textWidth } from '#/web/drawing/text-metrics';
import { countFramesPerLayout, createStage, getMoment, type Stage } from './create-stage';
import { drawDesign, listFailureTags } from './draw-design';
import { listLegs } from './replay-pace';
import { getFlight } from './stage-flights';
import { listPartTokens } from './stage-tokens';

interface Box {
  readonly at: Point;
  readonly size: Point;
}

const AXES = [0, 1] as const;
const overlaps = (a: Box, b: Box) =>
  a !== b && AXES.every((i) => 2 * Math.abs(a.at[i] - b.at[i]) < a.size[i] + b.size[i]);
const contains = (outer: Box, inner: Box) =>
  AXES.every((i) => 2 * Math.abs(outer.at[i] - inner.at[i]) <= outer.size[i] - inner.size[i] + 0.01);

function listTexts(shapes: readonly Shape[], origin: Point = [0, 0], scale = 1): (Box & { text: string })[] {
  return shapes.flatMap((shape) => {
    if (shape.type === 'group')
      return listTexts(shape.shapes, move(origin, shape.at, scale), scale * (shape.scale ?? 1));
    if (shape.type !== 'text') return [];
    const size: Point = [textWidth(shape.text, shape.size * scale, true), shape.size * scale];
    return [{ text: shape.text, at: move(origin, shape.at, scale), size }];
  });
}

/** Plays up to 30 moves, of which two are failures. */
function createPlayedStage(design: Design, seed: number): Stage {
  const program = compileDesign(design);
  const moves: Move[] = [];
  let state = createInitialState(program);
  for (let i = 0; i < 30; i++) {
    const legal = [seed, seed + 2].includes(i)
      ? listFailureMoves(program, state)
      : listFreeMoves(program, state);
    const next = legal[(seed * i * i + i) % legal.length];
    if (!next) continue;
    moves.push(next);
    state = applyMove(program, state, next).state;
  }
  return createStage({
    program,
    run: describeRun(program, moves),
    broken: design.promises[0] ?? 'completion',
  });
}

function expectLegible(source: Stage): void {
  const count = countFramesPerLayout(source.program);
  for (let first = 0; first < (source.run?.events.length ?? 0); first += count)
    expectLegibleFrames(createStage(source, first), first, count);
}

function expectLegibleFrames(stage: Stage, first: number, count: number): void {
  const whole: Box = { at: move([0, 0], stage.size, 0.5), size: stage.size };
  const nodes = [...stage.users, ...stage.parts.values()];
  const listMisplaced = (boxes: readonly Box[]) =>
    boxes.filter((box) => !contains(whole, box) || boxes.some((other) => overlaps(box, other)));
  expect(listMisplaced(nodes)).toEqual([]);
  const lanes = [...stage.parts.values()].flatMap((part) => part.lanes);
  expect(listMisplaced(lanes)).toEqual([]);
  expect(lanes.filter((lane) => !nodes.some((node) => contains(node, lane)))).toEqual([]);
  for (const [i, event] of stage.run?.events.slice(first, first + count).entries() ?? []) {
    const texts = listTexts(drawDesign(stage, first + i + 1));
    expect(listMisplaced(texts)).toEqual([]);
    expect(texts.filter(({ size }) => size[1] < 15)).toEqual([]);
    const tags = listFailureTags(stage, first + i + 1);
    const holders = [...nodes, ...tags, ...(stage.bubble ? [stage.bubble] : [])];
    expect(texts.filter((text) => !holders.some((holder) => contains(holder, text)))).toEqual([]);
    const workers = lanes.filter(({ lifetimes }) => lifetimes.some(({ start }) => start <= first + i + 1));
    // No edge of a worker or a tag cuts through a text.
    expect(
      texts.filter((text) =>
        [...workers, ...tags].some((box) => overlaps(box, text) && !contains(box, text)),
      ),
    ).toEqual([]);
    for (const leg of listLegs(event)) {
      const { route = [], shapes = [] } = getFlight(stage, event, leg) ?? {};
      expect(route.flatMap((at) => listTexts(shapes, at)).filter((text) => !contains(whole, text))).toEqual(
        [],
      );
    }
  }
}

function createCrowdedDesign(count: number, letters: string): Design {
  const indexes = [...Array(Math.max(1, count)).keys()];
  const getName = (kind: string, i: number) => `${kind} ${i}`.padEnd(60, letters);
  const kinds = ['service', 'database', 'queue', 'outside'] as const;
  return {
    parts: Object.fromEntries(indexes.flatMap((i) => kinds.map((kind) => [getName(kind, i), kind]))),
    items: Object.fromEntries(
      indexes.map((i) => [
        getName('item', i),
        { in: getName('database', i % 2), per: count ? 'key' : undefined, start: getName('value', i) },
      ]),
    ),
    users: indexes
      .slice(0, count)
      .map((i) => ({ name: getName('user', i), asks: getName('flow', i), retries: 'new key' })),
    flows: indexes.map((i) => ({
      name: getName('flow', i),
      service: getName('service', i),
      on: count ? 'request' : 'timer',
      steps: [
        { call: getName('call', i), at: getName('outside', i) },
        { publish: getName('queue', i) },
        { write: getName('item', i) },
      ],
    })),
    promises: [],
  };
}

it.each(CASE_NAMES)('draws %s without overlaps, clipping or small text', (name) => {
  for (const seed of [1, 2, 5]) expectLegible(createPlayedStage(readCase(name), seed));
});

const DECKS = [
  ...PREPARED_DARES,
  ...Object.values(
    import.meta.glob<Brief>('../../../lessons/*/*brief.ts', { eager: true, import: 'default' }),
  ).map((brief) => ({ ...brief, arrangement: getStartArrangement(brief) })),
];

it.each(DECKS)(
  'draws the attacks on $id legibly, with a complaint at the end',
  ({ arrangement, ...deck }) => {
    const program = compileBrief(deck, arrangement) as Program;
    expectLegible({ ...createPlayedStage(program.design, 2), looks: deck.looks });
    const { attack, failureMap } = checkDesign(program);
    for (const { moves, property } of [attack ?? [], ...failureMap.map(({ attacks }) => attacks)].flat()) {
      const stage = createStage({
        program,
        looks: deck.looks,
        run: describeRun(program, moves),
        broken: property,
      });
      expectLegible(stage);
      expect(stage.bubble).not.toBeNull();
    }
  },
);

it.each([0, 1, 3, 4, 8])('draws %i users, each with parts of their own and the longest names', (count) => {
  for (const letters of ['W', ' word', '語'])
    expectLegible(createPlayedStage(createCrowdedDesign(count, letters), 3));
});

it.each(['constructor', '__proto__'])('shows an item called %s by its name', (name) => {
  const program = compileDesign(
    createDesign([{ read: name }], { items: { [name]: { in: 'db', start: 'name' } } }),
  );
  const texts = listTexts(drawDesign(createStage({ program, looks: {}, run: null }), 0));
  expect(texts.map(({ text }) => text)).toContain(`${name}: name`);
});

it('shows a timer’s new keys, an amount, and a part that never fails', () => {
  const steps = [
    { call: 'pay', at: 'bank', key: 'run' },
    { change: 'y', by: 5, subtracts: true },
  ] as const;
  const design = createDesign([...steps], { users: [], reliable: ['bank'] });
  const stage = createPlayedStage(
    { ...design, flows: design.flows.map((flow) => ({ ...flow, on: 'timer' })) },
    99,
  );
  expectLegible(stage);
  const flight = getFlight(stage, stage.run?.events[2] ?? expect.unreachable(), 'request');
  expect(listTexts([...drawDesign(stage, 5), ...(flight?.shapes ?? [])]).map(({ text }) => text)).toEqual(
    expect.arrayContaining(['pay, key #1', 'pay, key #2', 'take 5', 'bank (never fails)']),
  );
});

it('shows no cheering and nothing green beside the harm', () => {
  const design = createDesign(
    [{ call: 'charge', at: 'bank' }, { call: 'log', at: 'bank' }, { reply: 'ok' }],
    {
      // biome-ignore lint/suspicious/noThenProperty: the file format's name.
      promises: [{ if: [{ effect: 'charge' }], then: [{ item: 'x', is: 1 }] }],
    },
  );
  const stage = createPlayedStage(design, 99);
  const moment = getMoment(stage, 4);
  expect(listPartTokens(moment, 'bank').map(({ tone }) => tone)).toEqual(['wrong', 'plain']);
  expect(listPartTokens(moment, 'db')).toMatchObject([
    { tone: 'stored' },
    { text: 'x: missing', tone: 'wrong' },
  ]);
  expect(drawDesign(stage, 4)).toContainEqual(drawPerson('Ann', 'upset', [190, 28], 54));
  expect(drawDesign(createStage({ ...stage, broken: undefined }), 4)).toContainEqual(
    drawPerson('Ann', 'pleased', [190, 28], 54),
  );
});
