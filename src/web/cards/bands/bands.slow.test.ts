import { expect, it } from 'vitest';
import { getStartArrangement } from '#/course/cards/briefs/arrangement';
import { compileBrief } from '#/course/cards/briefs/compile-brief';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import type { Brief } from '#/course/schema/puzzle';
import { applyMove } from '#/engine/cards/apply-move';
import { compileDesign } from '#/engine/cards/compile-design';
import { describeRun } from '#/engine/cards/describe-run';
import { CASE_NAMES, createDesign, readCase } from '#/engine/cards/designs.fixture';
import { listFailureMoves, listFreeMoves, type Move } from '#/engine/cards/moves';
import type { Program } from '#/engine/cards/program';
import type { Design } from '#/engine/cards/schema';
import { checkDesign } from '#/engine/cards/search/check-design';
import { createInitialState } from '#/engine/cards/state';
import type { Point } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { move } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import type { Shape } from '#/web/drawing/shapes';
import { findKeyStep } from '../replay/key-step';
import { type Band, getMoment, type StageSource } from '../replay/stage-source';
import { createQuotedFormat } from '../replay/stage-words';
import { countFramesPerLayout, createPartsBand } from './create-parts-band';
import { createUsersBand } from './create-users-band';
import { drawOverview } from './draw-overview';
import { describeHarm } from './stage-harm';
import { STAGE_WIDTH } from './stage-layout';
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
function createPlayedStage(design: Design, seed: number): StageSource {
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
  return { program, run: describeRun(program, moves), broken: design.promises[0] ?? 'completion' };
}

function expectLegibleFrame({ height, places, draw }: Band, eventCount: number): void {
  const whole: Box = { at: [STAGE_WIDTH / 2, height / 2], size: [STAGE_WIDTH, height] };
  const [nodes, texts] = [[...places.values()], listTexts(draw(eventCount))];
  const listMisplaced = (boxes: readonly Box[]) =>
    boxes.filter((box) => !contains(whole, box) || boxes.some((other) => overlaps(box, other)));
  expect(listMisplaced(nodes)).toEqual([]);
  expect(listMisplaced(texts)).toEqual([]);
  expect(texts.filter(({ size }) => size[1] < 15)).toEqual([]);
  expect(texts.filter((text) => nodes.some((node) => overlaps(node, text) && !contains(node, text)))).toEqual(
    [],
  );
}

function expectLegible(source: StageSource): void {
  const [count, length] = [countFramesPerLayout(source.program), source.run?.events.length ?? 0];
  for (let first = 0; first < length; first += count)
    for (const band of [createUsersBand(source), createPartsBand(source, first)])
      for (let frame = first; frame <= Math.min(length, first + count); frame++)
        expectLegibleFrame(band, frame);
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
    import.meta.glob<Brief>('../../../../lessons/*/*brief.ts', { eager: true, import: 'default' }),
  ).map((brief) => ({ ...brief, arrangement: getStartArrangement(brief) })),
];

it.each(DECKS)(
  'ends each attack on $id with a complaint and a thing, after a fatal step',
  ({ arrangement, ...deck }) => {
    const program = compileBrief(deck, arrangement) as Program;
    const { attack, failureMap } = checkDesign(program);
    for (const each of [attack ?? [], ...failureMap.map(({ attacks }) => attacks)].flat()) {
      const { reaction } = explainHarm(deck, arrangement, each);
      const run = describeRun(program, each.moves, createQuotedFormat(deck.looks));
      const source = { program, looks: deck.looks, run, broken: each.property, reaction };
      const texts = listTexts(createUsersBand(source).draw(each.moves.length));
      expectLegible(source);
      expect(texts.map(({ text }) => text).join(' ')).toContain(reaction?.says);
      expect(describeHarm(getMoment(source, each.moves.length), reaction)?.prop).toBeDefined();
      expect(findKeyStep(source), run.events.map(({ text }) => text).join('\n')).not.toBeNull();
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
  const texts = listTexts(drawOverview({ program, looks: {} }).shapes);
  expect(texts.map(({ text }) => text)).toContain(`${name}: name`);
});

it('shows a timer’s new keys, and a part that never fails', () => {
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
  expect(listTexts(createPartsBand(stage).draw(5)).map(({ text }) => text)).toEqual(
    expect.arrayContaining(['pay, key #1', 'pay, key #2', 'bank (never fails)']),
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
  const drawUsers = (source: StageSource) =>
    createUsersBand(source)
      .draw(4)
      .flatMap((shape) => (shape.type === 'group' ? shape.shapes : []));
  expect(drawUsers(stage)).toContainEqual(drawPerson('Ann', 'upset', [0, 25], 50));
  expect(drawUsers({ ...stage, broken: undefined })).toContainEqual(
    drawPerson('Ann', 'pleased', [0, 25], 50),
  );
});
