import { assert, describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Point } from '#/engine/contracts';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { type MessageView, nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { dot, getDistance, getNormal, subtract } from '#/web/drawing/geometry';
import { getOverlap } from '#/web/drawing/place-labels';
import type { Shape } from '#/web/drawing/shapes';
import { nullTicker, Player } from '#/web/player';
import { describeStage } from './model/describe-stage';
import { type Crack, createStageModel, type StageNode } from './model/stage-model';
import { drawMessage } from './motion/draw-message';
import { createMotion } from './motion/draw-motion';
import { GLIDE_MS, type Glides, interpolateMark, updateGlides } from './motion/glides';
import { FrameMonitor } from './pacing/frame-monitor';

async function createRun(slug: string, atUs: number, variant: Variant = {}, commands: TimedCommand[] = []) {
  const scenario = getLessonScenario(slug);
  const run = new Player({
    scenario,
    module: await loadProtocol(scenario.protocol),
    variant,
    commands,
    ticker: nullTicker,
  });
  run.seek(atUs);
  return run;
}

const listDots = (shapes: readonly Shape[]) =>
  shapes.flatMap((shape) => ('points' in shape ? shape.points : []));

describe('glides', () => {
  const createArrow = (x: number, key = 'a') => ({ type: 'arrow', key, at: [x, 0], to: [2 * x, 9] }) as const;
  const [start, goal] = [createArrow(0), createArrow(100)];
  const glides = updateGlides(new Map(), [start], [createArrow(5, 'new'), goal], 0);
  const place = (all: Glides, mark: typeof goal, ms: number) =>
    [...all.values()].map((glide) => interpolateMark(mark, glide, ms));

  it('moves both ends of an arrow, wherever it is in the array, and no new mark', () => {
    expect(place(glides, goal, GLIDE_MS / 2)).toMatchObject([createArrow(50)]);
    expect(place(glides, goal, 2 * GLIDE_MS)).toMatchObject([goal]);
  });

  it('turns without a jump', () => {
    const turned = updateGlides(glides, [goal], [start], GLIDE_MS / 2);
    expect(place(turned, start, GLIDE_MS / 2)).toMatchObject([createArrow(50)]);
  });

  it('goes on through other events, until it arrives or its mark is gone', () => {
    expect(updateGlides(glides, [goal], [goal], 1)).toEqual(glides);
    expect(updateGlides(glides, [goal], [goal], GLIDE_MS).size).toBe(0);
    expect(updateGlides(glides, [goal], [], 1).size).toBe(0);
  });
});

describe('a stream', () => {
  it.each([
    ['one late frame', [16, 50, 16], 1],
    ['pauses', [900, 16, 900], 1],
    ['two late frames', [33, 16, 33], 2],
    ['only late frames', Array(20).fill(50), 4],
    ['a recovery', [33, 33, ...Array(600).fill(16)], 1],
  ])('sets its thinning after %s', (_, intervalsMs, thinning) => {
    const monitor = new FrameMonitor();
    let nowMs = 0;
    for (const ms of [0, ...intervalsMs]) {
      nowMs += ms;
      monitor.recordFrame(nowMs);
    }
    expect(monitor.thinning).toBe(thinning);
  });

  it('keeps each kind of dot when a swarm is thinned', async () => {
    const run = await createRun('retries', 300_000);
    const motion = createMotion(run, createStageModel(run, 'wide'));
    const [full, thin] = [motion.draw(run.now()), motion.draw(run.now(), 4)];
    expect(thin).toHaveLength(full.length);
    expect(listDots(thin).length).toBeLessThan(0.7 * listDots(full).length);
    expect(listDots(full)).toEqual(expect.arrayContaining(listDots(thin)));
  });

  it.each([
    ['cascading', 8_000_000],
    ['retries', 170_000],
  ])('keeps the dots of %s in the next model', async (name, atUs) => {
    const run = await createRun(name, atUs);
    const motion = createMotion(run, createStageModel(run, 'wide'));
    motion.draw(run.now());
    run.seek(atUs + 130_000);
    const shapes = motion.draw(run.now(), 4);
    expect(listDots(shapes)).not.toEqual([]);
    expect(createMotion(run, createStageModel(run, 'wide')).draw(run.now(), 4)).toEqual(shapes);
  });

  it('keeps the dots of a narrow stream apart, even under overload', async () => {
    const run = await createRun('timeouts', 0);
    run.seek(4_000_000);
    run.play();
    const dots = listDots(createMotion(run, createStageModel(run, 'wide')).draw(run.now()));
    const distances = dots.flatMap((one, i) => dots.slice(i + 1).map((other) => getDistance(one, other)));
    expect(dots.length).toBeGreaterThan(5);
    expect(Math.min(...distances)).toBeGreaterThan(9);
  });

  it.each(['wide', 'narrow'] as const)('has no dot beyond a cut in the %s layout', async (layout) => {
    const links = [{ from: nodeId('phones'), to: nodeId('service') }];
    const run = await createRun('retries', 0, { knobs: { wait: 'full jitter' } }, [
      { at: 0, command: { verb: 'cut', links } },
    ]);
    let dotCount = 0;
    for (let atUs = 50_000; atUs < 4_000_000; atUs += 70_000) {
      run.seek(atUs);
      const model = createStageModel(run, layout);
      const [{ line }, phones] = [model.cracks[0] as Crack, model.nodes[0] as StageNode];
      const getSide = (point: Point) => Math.sign(dot(subtract(point, line[0]), getNormal(line)));
      const dots = listDots(createMotion(run, model).draw(atUs));
      dotCount += dots.length;
      expect(dots.filter((point) => getSide(point) !== getSide(phones.place.at))).toEqual([]);
      expect(getDistance(...line)).toBeGreaterThan(2 * Number(run.scene.streamWidth));
    }
    expect(dotCount).toBeGreaterThan(100);
  });
});

it.each(['wide', 'narrow'] as const)(
  'draws a dropped message clear of its cross in the %s layout',
  async (layout) => {
    const [message] = (await createRun('neither', 10_000)).view().messages;
    assert(message);
    const { from, to, kind, nth } = message;
    const run = await createRun('neither', 10_000, {}, [
      { at: 10_000, command: { verb: 'drop', message: { from, to, kind, nth } } },
    ]);
    const { size } = drawMessage(run.scene.drawMessage(message, run.sceneRun(layout)) ?? {}).body;
    run.play();
    const [cross, token] = createMotion(run, createStageModel(run, layout)).draw(run.now()).slice(-2);
    assert(cross?.type === 'group' && token?.type === 'group');
    expect(cross.shapes).toMatchObject([{ type: 'path', stroke: '--ink-2' }]);
    expect(getOverlap({ at: cross.at, size: [14, 14] }, { at: token.at, size })).toBe(0);
  },
);

describe('messages on one wire', () => {
  const findFlights = async (atUs: number) => {
    const links = [
      { from: nodeId('K'), to: nodeId('S') },
      { from: nodeId('S'), to: nodeId('K') },
    ];
    const run = await createRun('eventual', 0, { knobs: { offline: 0, retry: 0.5 } }, [
      { at: 0, command: { verb: 'rule', links, rules: { delayUs: 3_100_000 } } },
    ]);
    run.seek(atUs);
    return { run, motion: createMotion(run, createStageModel(run, 'wide')) };
  };

  it('labels a message, and not its resends', async () => {
    const { run, motion } = await findFlights(2_900_000);
    const names = motion.listBoxes(run.now()).map(({ name }) => name);
    expect(names.filter((name) => name === 'message “flour, cheese”').length).toBeGreaterThan(1);
    expect(names.filter((name) => name === 'label “flour, cheese”')).toHaveLength(1);
  });

  it('keeps a message at its sender for a moment, so that the change shows first', async () => {
    const { run, motion } = await findFlights(1_100_000);
    const { leftAt } = run.view().messages[0] as MessageView;
    const getPlace = (afterMs: number) =>
      motion.placeMessages(leftAt + (afterMs * run.scenario.playbackUsPerSecond) / 1000)[0]?.at;
    expect(getPlace(0)).toBeDefined();
    expect(getPlace(150)).toEqual(getPlace(0));
    expect(getPlace(300)).not.toEqual(getPlace(0));
  });
});

it('draws a handle on a clock’s hand only where it can be dragged', async () => {
  const run = await createRun('clocks', 0);
  const model = createStageModel(run, 'wide');
  const [none = 0, ...others] = [false, 'B', true].map(
    (turnableClocks) => createMotion(run, model, { turnableClocks }).draw(0).length,
  );
  expect(others).toEqual([none + 1, none + 2]);
});

it('tells a screen reader about the people, and the messages of a paused run', async () => {
  const run = await createRun('pacelc', 70_000);
  const model = createStageModel(run, 'wide');
  expect(describeStage(run, model, false)).toBe(
    'Ann: read $10 (wrong), in 20 ms. New York: $10, old, My copy said $10 (wrong). Dublin: $10, old, My copy said $10 (wrong). Bob: read $10 (wrong), in 20 ms. Singapore: $12, Didn’t wait. Leo: Leo is pleased, wrote $12, in 20 ms. On the way: update “$12” from Singapore to New York, update “$12” from Singapore to Dublin',
  );
  expect(describeStage(run, model, true)).not.toContain('On the way');
});

it('takes a slow message off the stage during the cut that loses it', async () => {
  const links = [{ from: nodeId('K'), to: nodeId('S') }];
  const commands: TimedCommand[] = [
    { at: 0, command: { verb: 'rule', links, rules: { delayUs: 6_000_000 } } },
    { at: 0, command: { verb: 'cut', links } },
    { at: 1_900_000, command: { verb: 'heal', links } },
  ];
  async function countMessages(atUs: number) {
    const run = await createRun('eventual', atUs, {}, commands);
    const placed = createMotion(run, createStageModel(run, 'wide')).placeMessages(atUs);
    return placed.filter(({ message }) => message.from === 'K' && message.sentAt < 1_900_000).length;
  }
  expect(await countMessages(1_500_000)).toBeGreaterThan(0);
  expect([await countMessages(1_899_000), await countMessages(2_200_000)]).toEqual([0, 0]);
});
