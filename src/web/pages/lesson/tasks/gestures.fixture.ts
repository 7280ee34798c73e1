/** Lists the gestures with which a learner might do a task, and makes them through the stage's own handlers. */

import type { Task } from '#/course/schema/lesson';
import type { Point } from '#/engine/contracts';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { getCurvePoint, getNormal, interpolate, move } from '#/web/drawing/geometry';
import { getCirclePoint } from '#/web/drawing/shapes';
import { applyKnob } from '#/web/figure/controls/apply-knob';
import { createMotion } from '#/web/figure/stage/draw-motion';
import { findDrag } from '#/web/figure/stage/gestures';
import { listActions, listCrashPointActions, type Target } from '#/web/figure/stage/stage-actions';
import {
  createStageModel,
  formatLink,
  type StageLink,
  type StageModel,
} from '#/web/figure/stage/stage-model';
import type { Player } from '#/web/player';

export interface Gesture {
  readonly name: string;
  make(): void;
}

const getModel = (run: Player) => createStageModel(run, 'wide');

function drag(run: Player, getLine: (model: StageModel) => readonly [Point, Point]): void {
  const model = getModel(run);
  const found = findDrag(run, model, getLine(model), null);
  found?.showResult?.();
  found?.finish();
}

function act(run: Player, getTarget: (model: StageModel) => Target, label: RegExp): void {
  const model = getModel(run);
  const action = listActions(run, model, getTarget(model)).find((candidate) => label.test(candidate.label));
  if (!action) throw new Error(`The stage offers nothing like ${label}.`);
  action.apply();
}

const actOnNode = (run: Player, id: string, label: RegExp) =>
  act(run, ({ nodes }) => ({ type: 'node', node: nodes.find((node) => node.id === id) as never }), label);

const listLinks = (run: Player, nodes: readonly string[]) =>
  getModel(run).links.flatMap((link, index) =>
    nodes.every((node) => link.a === node || link.b === node) ? { index, name: formatLink(run, link) } : [],
  );

const listPulls = (run: Player, nodes: readonly string[]): Gesture[] =>
  listLinks(run, nodes).flatMap(({ index, name }) =>
    [0.3, 0.5, 0.7, 0.85, 1].map((share) => ({
      name: `pull ${name} ${100 * share} % of the way`,
      make: () =>
        drag(run, ({ links }) => {
          const { segment, bend, maxBend } = links[index] as StageLink;
          return [
            getCurvePoint(segment, bend, 0.5),
            move(interpolate(segment, 0.5), getNormal(segment), share * maxBend),
          ];
        }),
    })),
  );

const listTurns = (run: Player): Gesture[] =>
  getModel(run).marks.flatMap((dial) =>
    dial.type !== 'dial'
      ? []
      : [0.05, 0.1, 0.2, 0.4, -0.05, -0.1, -0.2, -0.4].map((turns) => ({
          name: `turn the hand of ${dial.node} by ${turns}`,
          make: () =>
            drag(run, () => [dial.at, getCirclePoint(dial.at, 1000, run.now() / dial.periodUs + turns)]),
        })),
  );

const listLines = (run: Player, nodes: readonly string[]): Gesture[] => [
  ...listLinks(run, nodes).map(({ index, name }) => ({
    name: `draw a line across ${name}`,
    make: () =>
      drag(run, ({ links }) => {
        const { segment, bend } = links[index] as StageLink;
        const [middle, normal] = [getCurvePoint(segment, bend, 0.5), getNormal(segment)];
        return [move(middle, normal, 30), move(middle, normal, -8)];
      }),
  })),
  ...getModel(run).nodes.map(({ id }) => ({
    name: `cut off ${id}`,
    make: () => actOnNode(run, id, /^Cut off/),
  })),
];

function listValues({ kind }: Knob, wanted: NonNullable<Task['knobs']>[string]): readonly Scalar[] {
  if (!Array.isArray(wanted)) return [wanted];
  if (typeof kind !== 'object' || !('step' in kind)) throw new Error('Only a slider has a range.');
  const count = Math.round((kind.max - kind.min) / kind.step) + 1;
  return Array.from({ length: count }, (_, i) => Number((kind.min + i * kind.step).toFixed(6))).filter(
    (value) => wanted[0] <= value && value <= wanted[1],
  );
}

function listSettings(run: Player, { knobs = {} }: Task): Gesture[] {
  const presses = run.scenario.actions
    .filter(({ setKnobs = {} }) => Object.keys(setKnobs).some((id) => id in knobs))
    .map((action) => ({ name: `press ${action.label}`, make: () => void run.runAction(action) }));
  const moves = run.scenario.knobs.flatMap((knob) => {
    const wanted = knobs[knob.id];
    return (wanted === undefined ? [] : listValues(knob, wanted)).map((value) => ({
      name: `set ${knob.label} to ${value}`,
      make() {
        if (typeof value === 'number') run.previewKnobs({ [knob.id]: value });
        applyKnob(run, knob.id, value);
      },
    }));
  });
  return [...presses, ...moves];
}

/** Offers the messages that are in sight where the task waits, and then all others, as their links' menus do. */
function listDrops(run: Player): Gesture[] {
  const inSight = createMotion(run, getModel(run))
    .placeMessages(run.now())
    .map(({ message }) => message);
  const sent = (run.lookahead()?.trace ?? []).filter((entry) => entry.type === 'sent');
  const byName = new Map(
    [...inSight, ...sent].map((message) => [
      `drop ${message.kind} ${message.nth} from ${message.from} to ${message.to}`,
      message,
    ]),
  );
  return [...byName].map(([name, message]) => ({
    name,
    make: () => act(run, () => ({ type: 'message', message }), /^Drop/),
  }));
}

const listMessageDelays = (run: Player, nodes: readonly string[]): Gesture[] =>
  (run.lookahead()?.trace ?? []).flatMap((sent) =>
    sent.type === 'sent' && nodes.includes(sent.to)
      ? {
          name: `delay ${sent.kind} ${sent.nth} from ${sent.from}`,
          make: () => act(run, () => ({ type: 'message', message: sent }), /^Delay only/),
        }
      : [],
  );

function listCrashes(run: Player, nodes: readonly string[], wait: (() => void) | null): Gesture[] {
  const candidates = getModel(run).nodes.filter(({ id }) => nodes.every((node) => node === id));
  return candidates.flatMap(({ id }) => [
    {
      name: wait ? `crash and restart ${id}` : `crash ${id}`,
      make() {
        actOnNode(run, id, /^Crash/);
        wait?.();
        if (wait) actOnNode(run, id, /^Restart/);
      },
    },
    ...(run.scene.offersCrashPoints ? listCrashPointActions(run, id) : []).map(({ label }) => ({
      name: `crash ${id} after it ${label}`,
      make: () =>
        listCrashPointActions(run, id)
          .find((action) => action.label === label)
          ?.apply(),
    })),
  ]);
}

/**
 * Call it when the task has just been started.
 * @param wait Plays for a while, between a crash and its restart.
 */
export function listGestures(run: Player, task: Task, wait: () => void): readonly Gesture[] {
  const [{ verb, nodes = [] } = { verb: null }, second] = task.commands ?? [];
  if (task.drags === 'link') return listPulls(run, nodes);
  if (task.drags === 'hand') return listTurns(run);
  if (task.drags === 'line') return listLines(run, nodes);
  if (verb === 'crash') return listCrashes(run, nodes, second ? wait : null);
  if (verb === 'drop') return listDrops(run);
  if (verb === 'delay') return listMessageDelays(run, nodes);
  if (verb === null) return listSettings(run, task);
  return run.scenario.actions
    .filter(({ command }) => command?.verb === verb)
    .map((action) => ({ name: `press ${action.label}`, make: () => void run.runAction(action) }));
}
