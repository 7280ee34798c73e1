/** Finds what covers what on a lesson's stages, and what can't be read in a frame that stands still. */

import { cross, range } from 'd3-array';
import { startBreak } from '#/course/puzzles/break';
import { getTrialVariant, isAttack, listDefences, startAttack } from '#/course/puzzles/defend';
import { findFirstKeyMoment, findKeyMoment, type KeyMoment } from '#/course/puzzles/key-moment';
import { getLiveResult, judgeTry } from '#/course/puzzles/live';
import { getBreakOutcome, getTrialOutcome, judgeDay, type PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import { getTrialResults, type LoadedPuzzle } from '#/course/puzzles/solution';
import {
  listPuzzleRuns,
  listPuzzleSystems,
  listSolutionRuns,
  loadArticlePuzzles,
  type NamedRun,
} from '#/course/results/puzzle-runs.fixture';
import type { SimulatedPuzzle } from '#/course/schema/puzzle';
import type { Point, ProtocolModule } from '#/engine/contracts';
import type { Layout } from '#/engine/presentation/scenes';
import type { FinishedRun } from '#/engine/runs/finished-run';
import type { RunSetup } from '#/engine/runs/record-run';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { getDistanceToSegment, move } from '#/web/drawing/geometry';
import { type Box, getBoxGap, getNearestPoint, getOverlap } from '#/web/drawing/place-labels';
import { group } from '#/web/drawing/shapes';
import { nullTicker, Player } from '#/web/player';
import { describeMark } from '#/web/stage/marks/draw-marks';
import {
  getMarkBox,
  hasTimer,
  listBodyBoxes,
  listTextBoxes,
  TIMER_REACH,
} from '#/web/stage/marks/mark-boxes';
import { placeTags } from '#/web/stage/marks/place-tags';
import { getGap } from '#/web/stage/model/find-cracks';
import { createStageModel, type StageModel } from '#/web/stage/model/stage-model';
import { createMotion } from '#/web/stage/motion/draw-motion';
import { createQueueDrawer } from '#/web/stage/motion/draw-queues';
import { drawTimersAndDials } from '#/web/stage/motion/draw-timers-and-dials';
import { createPlayPlayer } from '../playback/create-play-player';
import { drawResult, withReaction } from './draw-result';
import { findUnreadable, type Messages } from './find-unreadable.fixture';
import { placeNodeActions } from './node-actions';
import { drawPileContent, type Pile, placePiles, RING_SIZE } from './place-piles';

/** The room for a stage on a phone and on a laptop, in CSS pixels. */
const SCREENS: readonly { readonly name: string; readonly layout: Layout; readonly size: Point }[] = [
  { name: 'phone', layout: 'narrow', size: [365, 210] },
  { name: 'laptop', layout: 'wide', size: [500, 380] },
];
/** Boxes have empty corners, so they may graze each other by this many stage units. */
const TOLERANCE = 4;
/** By this many stage units, one thing is clearly nearer than another. */
const CLEAR_LEAD = 8;

/** Runs under load are slow to simulate, and have no single messages to follow. */
const getSampleSizes = ({ meter }: ProtocolModule) =>
  meter
    ? { tries: 24, pairs: 3, defences: 3, frames: 3 }
    : { tries: 24, pairs: 12, defences: 24, frames: 24 };

type NamedBox = Box & { readonly name: string };
type Reaction = PuzzleOutcome['reaction'];

interface Frame {
  readonly name: string;
  readonly screen: (typeof SCREENS)[number];
  readonly model: StageModel;
  /** What stands above the scene, apart from tags and the reaction. */
  readonly boxes: readonly NamedBox[];
  readonly piles: readonly Pile[];
  readonly reaction: Reaction;
  /** Set for a frame that stands still: a key moment, a run's end or a play's position. */
  readonly still?: Messages | undefined;
}

const getScale = ({ size }: Frame['screen'], model: StageModel) =>
  Math.min(size[0] / model.size[0], size[1] / model.size[1]);

interface Ending {
  readonly reaction?: Reaction;
  readonly keepsLosses?: boolean;
  readonly keyMoment?: KeyMoment | null;
}

/** Lists frames of the playing run, and then those at which it stands still. */
function* listRunFrames(
  name: string,
  { scenario, variant, commands }: RunSetup,
  module: ProtocolModule,
  getEnding: (run: FinishedRun) => Ending,
  frames = getSampleSizes(module).frames,
): Generator<Frame> {
  const run = new Player({ scenario, module, variant, commands, ticker: nullTicker });
  const { keyMoment, ...ending } = getEnding(run.finishedRun());
  const { lengthMs, timeAt, end } = run.timeScale();
  const playingTimes = range(frames).map((i) =>
    Math.max(scenario.tryStartUs ?? 0, Math.round(timeAt((lengthMs * i) / frames))),
  );
  const stillTimes = keyMoment && keyMoment.atUs < end ? [keyMoment.atUs, end] : [end];
  for (const [i, at] of [...playingTimes, ...stillTimes].entries()) {
    const isLast = i >= frames && at === end;
    run.seek(at);
    if (i < frames && at < end) run.play();
    for (const screen of SCREENS) {
      const model = createStageModel(run, screen.layout);
      const motion = createMotion(run, model, { keepsLosses: isLast && ending.keepsLosses === true });
      const boxes = motion.listBoxes(at);
      const reaction = isLast ? ending.reaction : undefined;
      const still =
        i < frames
          ? undefined
          : {
              shapes: [...createQueueDrawer(run, screen.layout)(), ...motion.draw(at)],
              boxes,
              sentence: isLast ? undefined : keyMoment?.text,
            };
      yield { name: `${name} at ${at} µs`, screen, model, boxes, piles: [], reaction, still };
      // A scene with a size has one layout, and only speech depends on the screen.
      if (run.scene.size && !reaction) break;
    }
  }
}

function* listPlayFrames(id: string, play: Play, reaction?: Reaction): Generator<Frame> {
  const run = createPlayPlayer(play);
  for (const screen of SCREENS) {
    const model = withReaction(createStageModel(run, screen.layout), reaction);
    const piles = placePiles(play, model, getScale(screen, model));
    const held = piles.flatMap(({ token, at, size, label }) => [
      { name: `held “${token.text ?? token.glyph}”`, at, size },
      ...(label ? [{ name: `label “${token.text ?? token.glyph}”`, ...label }] : []),
    ]);
    const boxes = [
      ...held,
      ...placeNodeActions(play, screen.layout).map(({ move, tag }) => ({
        name: `button “${move.id}”`,
        ...tag,
      })),
    ];
    const shapes = [
      ...drawTimersAndDials(model, run.now()),
      ...piles.map((pile) => group(pile.at, drawPileContent(pile))),
    ];
    const still = { shapes, boxes: held };
    yield { name: `${id}: ${play.moveIds.join(', ')}`, screen, model, boxes, piles, reaction, still };
  }
}

/** Lists a solution's positions, and those that are one wrong move away from it. */
function* listSolutionFrames(id: string, solved: Play, reaction: Reaction): Generator<Frame> {
  for (const play of solved.path.slice(0, -1)) {
    yield* listPlayFrames(id, play);
    for (const next of play.listMoves().map((move) => play.after(move)))
      if (!solved.path.includes(next)) yield* listPlayFrames(id, next);
  }
  yield* listPlayFrames(id, solved, reaction);
}

function* listPuzzleFrames(loaded: LoadedPuzzle<SimulatedPuzzle>): Generator<Frame> {
  const { puzzle, module, solution } = loaded;
  switch (puzzle.kind) {
    case 'live': {
      const { tries, pairs, frames } = getSampleSizes(module);
      const [solved, ...worsened] = listSolutionRuns(puzzle, module, pairs);
      const others = [...listPuzzleSystems([loaded]), ...listPuzzleRuns(loaded, tries)];
      for (const setup of [solved as NamedRun, ...others, ...sample(worsened, 2)]) {
        const getEnding = (run: FinishedRun): Ending => {
          const judge = judgeTry(puzzle, module, setup.moves ?? [], { setup, run });
          const { outcome, source } = getLiveResult(puzzle, judge);
          const keyMoment = findKeyMoment(source?.keyMoment, setup, judge);
          return { keyMoment, reaction: setup === solved ? outcome.reaction : undefined };
        };
        yield* listRunFrames(setup.name, setup, module, getEnding, worsened.includes(setup) ? 0 : frames);
      }
      return;
    }
    case 'break': {
      const solved = startBreak(puzzle, module).replay(solution.moves);
      return yield* listSolutionFrames(puzzle.id, solved, getBreakOutcome(puzzle, solved).reaction);
    }
    case 'defend':
      for (const [defence, trial] of cross(
        listDefences(puzzle).slice(0, getSampleSizes(module).defences),
        puzzle.trials,
      )) {
        const name = `${puzzle.id}: ${defence.id}, ${trial.title}`;
        if (isAttack(trial)) {
          const moves = getTrialResults(solution, defence.id)[puzzle.trials.indexOf(trial)]?.moves ?? [];
          const play = startAttack(puzzle, module, defence, trial).replay(moves);
          yield* listSolutionFrames(name, play, getTrialOutcome(puzzle, trial, play.createJudge()).reaction);
        } else {
          const setup = {
            scenario: puzzle.scenario,
            variant: getTrialVariant(puzzle, defence, trial),
            commands: [],
          };
          const judge = judgeDay(puzzle, module, defence, trial);
          yield* listRunFrames(name, setup, module, () => ({
            reaction: getTrialOutcome(puzzle, trial, judge).reaction,
            keepsLosses: true,
            keyMoment: findFirstKeyMoment(trial.keyMoments, setup, judge),
          }));
        }
      }
  }
}

const shrink = ({ at, size }: Box): Box => ({ at, size: move(size, [-TOLERANCE, -TOLERANCE]) });

/** A flag is nearest to its own node, and clearly so unless it is pinned to that or stands at one of its texts. */
function findStrayFlags(model: StageModel): string[] {
  return placeTags(model).flatMap((tag) => {
    const own = model.nodes.find(({ id }) => id === tag.node);
    if (!own) return [];
    const getFlagGap = ({ place }: typeof own) => getGap(place, getNearestPoint(tag, place.at));
    const ownTexts = listTextBoxes(model.marks.filter(({ node }) => node === own.id));
    const isTied = tag.pin !== undefined || ownTexts.some((text) => getBoxGap(tag, text) < TOLERANCE);
    const minGap = getFlagGap(own) + (isTied ? 0 : CLEAR_LEAD);
    return model.nodes
      .filter((other) => other !== own && getFlagGap(other) < minGap)
      .map(({ id }) => `the flag of ${own.id} stands beside ${id}`);
  });
}

function findFrameOverlaps({ screen, model, boxes, piles, reaction, still }: Frame): string[] {
  const scale = getScale(screen, model);
  const speech = drawResult(
    model,
    { layout: screen.layout, scale, room: move([0, 0], screen.size, 1 / scale) },
    boxes,
    reaction,
  );
  const upper: NamedBox[] = [
    ...boxes,
    ...placeTags(model).map((tag) => ({ ...tag, name: `tag “${tag.text}”` })),
    ...(speech ? [{ ...speech.box, name: `speech “${reaction?.says}”` }] : []),
  ];
  const scene: NamedBox[] = [
    ...model.marks.flatMap((mark) => {
      const box = getMarkBox(mark);
      return box ? { ...box, name: `${mark.type} “${describeMark(mark)}”` } : [];
    }),
    ...model.nodes.flatMap(({ id, place }) =>
      listBodyBoxes(place, hasTimer(model.marks, id) ? TIMER_REACH : 0).map((box) => ({ ...box, name: id })),
    ),
  ];
  return [
    ...(still ? findUnreadable(model, still, speech?.shapes ?? []) : []),
    ...upper.flatMap((box, i) =>
      [...upper.slice(i + 1), ...scene]
        .filter((other) => getOverlap(shrink(box), shrink(other)) > 0)
        .map((other) => `${box.name} covers ${other.name}`),
    ),
    ...findStrayFlags(model),
    ...piles
      .filter(({ at, way }) => getDistanceToSegment(at, way) > RING_SIZE / 2)
      .map(({ token }) => `held “${token.text ?? token.glyph}” is off its wire`),
    ...(reaction?.says && !speech?.reachesSpeaker
      ? [`“${reaction.says}” has no room beside ${reaction.person}`]
      : []),
  ];
}

/**
 * Checks the puzzles of a lesson's article: each Live puzzle's solution, also with two more faults, and a sample of its tries, a Defend's trials, a
 * Break's solution with each single wrong move. The dots of a stream and crowds of messages aren't checked.
 * @param limit Stops after this many different overlaps.
 * @returns Each overlap once, with the first frame that has it.
 */
export async function findOverlaps(slug: string, limit: number): Promise<string[]> {
  const overlaps = new Map<string, string>();
  const stages = [...(await loadArticlePuzzles(slug)).map(listPuzzleFrames)];
  for (const frames of stages)
    for (const frame of frames) {
      for (const overlap of findFrameOverlaps(frame))
        if (!overlaps.has(overlap))
          overlaps.set(overlap, `${overlap} on a ${frame.screen.name}, in ${frame.name}`);
      if (overlaps.size >= limit) return [...overlaps.values()];
    }
  return [...overlaps.values()];
}
