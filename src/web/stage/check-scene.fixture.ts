/** Checks that a scene can be read and tells the truth, in its own run and under the faults that a learner may add. */

import type { LearnerTrial } from '#/course/results/result-oracle.fixture';
import { type Point, type ProtocolModule, STAGE_SIZES } from '#/engine/contracts';
import type { Layout } from '#/engine/presentation/scenes';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { getDistance, move } from '#/web/drawing/geometry';
import { nullTicker, Player } from '#/web/player';
import { describeMark, getTextBox, measureToken } from './marks/draw-marks';
import { describeStage } from './model/describe-stage';
import { createStageModel, findRoute, type StageModel } from './model/stage-model';
import { createMotion } from './motion/draw-motion';

const LAYOUTS = Object.keys(STAGE_SIZES) as Layout[];
const MIN_TEXT_SIZE = 14;
const MIN_FLIGHT_MS = 600;
/** "About 100 px", between the edges of two nodes. */
const MIN_FLIGHT_LENGTH = 80;

function findLayoutProblems({ marks, nodes, size }: StageModel): string[] {
  const boxes = marks.flatMap((mark) => {
    if (mark.type === 'glyph')
      return { name: mark.glyph, mustBeClear: false, at: mark.at, width: mark.size, height: mark.size };
    // Only the hands reach the sides of a person's square.
    if (mark.type === 'person')
      return { name: mark.name, mustBeClear: true, at: mark.at, width: 0.8 * mark.size, height: mark.size };
    if (mark.type !== 'text' && mark.type !== 'token') return [];
    const { centre, width, height } = getTextBox(mark);
    return {
      name: `“${mark.text ?? ''}”`,
      mustBeClear: Boolean(mark.text),
      at: move(mark.at, centre),
      width,
      height,
    };
  });
  const bodies = nodes.map(({ id, place }) => ({
    name: id,
    at: place.at,
    width: place.size[0],
    height: place.size[1],
  }));
  const isOutside = ({ at: [x, y], width, height }: { at: Point; width: number; height: number }) =>
    x < width / 2 - 1 || y < height / 2 - 1 || x + width / 2 > size[0] + 1 || y + height / 2 > size[1] + 1;
  const clearBoxes = boxes.filter(({ mustBeClear }) => mustBeClear);
  return [
    ...[...boxes, ...bodies].filter(isOutside).map(({ name }) => `${name} leaves the stage`),
    ...clearBoxes.flatMap((a, i) =>
      clearBoxes
        .slice(i + 1)
        .filter(
          (b) =>
            Math.abs(a.at[0] - b.at[0]) < (a.width + b.width) / 2 - 2 &&
            Math.abs(a.at[1] - b.at[1]) < (a.height + b.height) / 2 - 2,
        )
        .map((b) => `${a.name} overlaps ${b.name}`),
    ),
    ...marks.flatMap((mark) => {
      if ((mark.type !== 'text' && mark.type !== 'token') || !mark.text) return [];
      const isTooLong =
        mark.type === 'token' && measureToken(mark).contentWidth > measureToken(mark).width - 2;
      return [
        (mark.size ?? MIN_TEXT_SIZE) < MIN_TEXT_SIZE && `“${mark.text}” is too small`,
        isTooLong && `“${mark.text}” is wider than its token`,
      ].filter((problem) => problem !== false);
    }),
    ...marks
      .map(describeMark)
      .filter((text) => /undefined|NaN|null|\[object|Infinity/.test(text))
      .map((text) => `shows “${text}”`),
  ];
}

/** Returns the problems of a trial's frames, in both layouts. */
export function checkTrial(
  scenario: Scenario,
  module: ProtocolModule,
  { variant, commands }: LearnerTrial,
  frameCount: number,
): string[] {
  const run = new Player({ scenario, module, variant, commands, ticker: nullTicker });
  const problems = new Set<string>();
  const { lengthMs, timeAt, end } = run.timeScale();
  for (let frame = 0; frame <= frameCount; frame++) {
    run.seek(frame === frameCount ? end : Math.round(timeAt((lengthMs * frame) / frameCount)));
    for (const layout of LAYOUTS) {
      const model = createStageModel(run, layout);
      for (const problem of findLayoutProblems(model)) problems.add(`${layout}: ${problem}`);
      if (
        /NaN|"at":\[[^\]]*null/.test(JSON.stringify([model.cracks, createMotion(run, model).draw(run.now())]))
      )
        problems.add(`${layout}: a shape has no position`);
      const alternative = describeStage(run, model, false).toLowerCase();
      for (const text of model.marks.map(describeMark))
        if (!alternative.includes(text.toLowerCase())) problems.add(`the text alternative omits “${text}”`);
      for (const link of model.links)
        if (
          link.isCut &&
          !link.isQuiet &&
          !model.cracks.some(({ links }) => links.some(({ a, b }) => a === link.a && b === link.b))
        )
          problems.add(`${layout}: the cut of ${link.a}–${link.b} has no crack`);
    }
  }
  return [...problems];
}

/** Returns the messages of a run without faults that matter, but are too quick or too short to watch. */
export function findUnwatchableMessages(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): string[] {
  const run = new Player({ scenario, module, variant, ticker: nullTicker });
  // The dots of a stream have a fixed flight.
  if (run.scene.sampleEvery) return [];
  const { trace } = run.recording;
  const { msAt, end } = run.timeScale();
  const problems = LAYOUTS.flatMap((layout) => {
    const model = createStageModel(run, layout);
    return (model.scene.omitRepetition?.(trace) ?? trace).flatMap((entry) => {
      const isPlayed = (scenario.tryStartUs ?? 0) <= entry.at && entry.at <= end;
      if (entry.type !== 'delivered' || !isPlayed || run.isRoutine(entry)) return [];
      const route = findRoute(model, entry);
      if (!route || !model.scene.drawMessage(entry, model.sceneRun)) return [];
      const name = `${entry.kind} from ${entry.from} to ${entry.to}`;
      const flightMs = Math.round(msAt(entry.at) - msAt(trace[entry.cause]?.at ?? entry.at));
      const length = Math.round(getDistance(...route.link.segment));
      return [
        flightMs < MIN_FLIGHT_MS && `${name} flies for ${flightMs} ms`,
        length < MIN_FLIGHT_LENGTH && `${layout}: ${name} flies ${length} units`,
      ].filter((problem) => problem !== false);
    });
  });
  return [...new Set(problems)];
}
