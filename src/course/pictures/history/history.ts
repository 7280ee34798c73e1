/** The `history` kind: operations as bars, a checker's verdict, and points that the learner places. */

import { checkHistory, type HistoryOperation, isOpen, type ModelName } from '#/engine/checkers';
import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import { formatValue } from '#/engine/text';
import { getQuestionHistory, type QuestionHistory } from '../../grading/question-history';
import { type Subject, subject as subjectSchema } from '../../schema/history-subject';
import { type Controls, type NoControls, toHandle, type Values } from '../controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from '../definition';
import { describeReplay, NEVER, type PlacedOperation, type Placement, replay } from './placement';

interface HistoryFacts {
  /** The checker's verdict. */
  readonly isAllowed: boolean;
  /** The order of the points as a sentence, or the first read that they don't explain. Empty without points. */
  readonly explanation: string;
  /** In milliseconds if they come from a run. */
  readonly operations: readonly HistoryOperation[];
}

interface HistoryOptions<C extends Controls> extends PictureOptions<Values<C>> {
  readonly controls?: C;
  /** Reads and writes: `registerHistory(…)`, or `{ run: variant }`. Failed calls and unanswered reads are left out. */
  readonly history: Dynamic<Authored<Subject> | { readonly run: Variant }, [Values<C>]>;
  /** Defaults to `linearizable`. Only it and `sequential` have points. Other models mark their counterexample. */
  readonly model?: Dynamic<ModelName, [Values<C>]>;
  /** Replaces a slider by dragging the bar that it moves: this client's last one. */
  readonly drag?: { readonly control: keyof NoInfer<C> & string; readonly client: string };
  /** The headline stays while the learner moves the points, so it must be about the history. */
  readonly verdict: (facts: HistoryFacts, values: Values<C>) => Wording;
}

interface HistoryDrawing {
  readonly initial: string;
  readonly operations: readonly PlacedOperation[];
  /** A placement that explains the history if there is one, and else the middles of the bars. */
  readonly points: Placement | null;
  readonly mayLeaveBars: boolean;
  /** Without points: the indices of the checker's counterexample. */
  readonly blamed: readonly number[];
}

export function history<C extends Controls = NoControls>(options: HistoryOptions<C>) {
  const { drag } = options;
  return definePicture(options, {
    kind: 'history',
    controls: toHandle(options.controls ?? {}, drag?.control),
    draw({ positions, simulate, runner }) {
      const sources = positions.map((values) => {
        const authored = resolve(options.history, values as Values<C>);
        const runs = 'run' in authored ? [simulate(authored.run as Variant)] : [];
        const subject = subjectSchema.parse(authored);
        return { runs, ...getQuestionHistory(subject, runner.module, (variant) => runner.run(variant)) };
      });
      // On one scale, only what a control changes moves.
      const isToScale = drag !== undefined || sources.every((source) => source.isToScale);
      const all = sources.flatMap((source) => source.history.operations);
      return {
        shared: {
          // Writers go on top.
          clients: [...new Set([...all.filter(isWrite), ...all].filter(isDrawn).map(getClient))],
          drag: drag ?? null,
        },
        getFrame(values) {
          const source = sources[positions.indexOf(values)] as (typeof sources)[number];
          const model = resolve(options.model ?? 'linearizable', values as Values<C>);
          const { drawing, isAllowed } = isToScale
            ? drawHistory(source, model, source.history.operations, createScale(all))
            : drawHistory(source, model, source.displayed, createScale(source.displayed));
          const { operations, initial, points } = drawing;
          if (drag && !operations.some(({ client }) => client === drag.client))
            throw new Error(`${drag.client} has no bar to drag.`);
          const explanation = points ? describeReplay(operations, replay(operations, initial, points)) : '';
          const facts = { isAllowed, explanation, operations: source.history.operations };
          return {
            drawing,
            verdict: toVerdict(isAllowed ? 'ok' : 'violated', options.verdict(facts, values as Values<C>)),
            runs: source.runs,
          };
        },
      };
    },
  });
}

export type HistoryPicture = Computed<typeof history>;

const isWrite = ({ type }: HistoryOperation) => type === 'write' || type === 'put';
const isDrawn = (op: HistoryOperation) => op.outcome !== 'failed' && (isWrite(op) || !isOpen(op));
/** After an unanswered call, a run's client continues as "Alice#1". */
const getClient = ({ process }: HistoryOperation) => process.replace(/#\d+$/, '');
const round = (position: number) => Math.round(position * 100) / 100;

/** Returns a function from time to percent. It leaves room for points outside the bars, and for open ends. */
function createScale(operations: readonly HistoryOperation[]): (time: number) => number {
  const times = operations.flatMap(({ start, end }) => [start, end ?? start]);
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const width = operations.some(isOpen) ? 84 : 92;
  return (time) => round(4 + (width * (time - first)) / (last - first));
}

function drawHistory(
  { history: checked, object }: QuestionHistory,
  model: ModelName,
  displayed: readonly HistoryOperation[],
  toPercent: (time: number) => number,
): { readonly drawing: HistoryDrawing; readonly isAllowed: boolean } {
  const result = checkHistory(checked, object, model);
  if (result.verdict !== 'ok' && result.verdict !== 'violated') throw new Error(result.reason);
  const drawn = displayed.filter(isDrawn);
  const toDrawnIndices = (indices: readonly number[]) =>
    indices.map((i) => drawn.indexOf(displayed[i] as HistoryOperation)).filter((i) => i >= 0);
  const hasKeys = new Set(drawn.map(({ key }) => key)).size > 1;
  const hasPoints = model === 'linearizable' || model === 'sequential';
  if (hasKeys && hasPoints) throw new Error('Points need a history with a single key.');
  const operations = drawn.map((op): PlacedOperation => {
    if (!isWrite(op) && op.type !== 'read' && op.type !== 'get')
      throw new Error(`A picture draws only reads and writes, not "${op.type}".`);
    const value = formatValue(op.value);
    return {
      client: getClient(op),
      isWrite: isWrite(op),
      value,
      label: `${isWrite(op) ? 'writes' : 'reads'} ${hasKeys ? `${op.key} = ` : ''}${value}`,
      from: toPercent(op.start),
      to: op.end === null || isOpen(op) ? 100 : toPercent(op.end),
      isOpen: isOpen(op),
    };
  });
  const initial = formatValue(checked.initial);
  const mayLeaveBars = model === 'sequential';
  const isAllowed = result.verdict === 'ok';

  function findPoints(): Placement {
    const middles = operations.map((op, i) => round(getMiddle(op) + i / 100));
    if (!isAllowed || !replay(operations, initial, middles).steps.some(({ isWrong }) => isWrong))
      return middles;
    const inRealTime = checkHistory(checked, object, 'linearizable');
    const order = (inRealTime.witness ?? result.witness)?.[0]?.order ?? [];
    return placeInOrder(operations, toDrawnIndices(order), inRealTime.verdict !== 'ok');
  }
  const blamed = hasPoints ? [] : toDrawnIndices(result.operations);
  const points = hasPoints ? findPoints() : null;
  return { drawing: { initial, operations, points, mayLeaveBars, blamed }, isAllowed };
}

const getMiddle = ({ from, to }: PlacedOperation) => (from + to) / 2;

/**
 * Places points in a witness's order: well apart, and near the middles of their bars.
 * @throws If the order needs two points in one place.
 */
function placeInOrder(
  operations: readonly PlacedOperation[],
  order: readonly number[],
  mayLeaveBars: boolean,
): Placement {
  const bars = order.map((index) => operations[index] as PlacedOperation);
  for (const gap of [8, 6, 4, 3, 2, 1, 0.5]) {
    const ranges = bars.map((bar) => ({
      first: (mayLeaveBars ? 0 : bar.from) + gap / 2,
      last: (mayLeaveBars ? 100 : bar.to) - gap / 2,
      middle: getMiddle(bar),
    }));
    const mirror = ranges.map(({ first, last, middle }) => ({ first: -last, last: -first, middle: -middle }));
    const forwards = sweep(ranges, gap);
    const backwards = sweep(mirror.reverse(), gap)?.map((at) => -at);
    if (!forwards || !backwards) continue;
    backwards.reverse();
    const countOutside = (points: readonly number[]) =>
      bars.filter(({ from, to }, i) => (points[i] as number) < from || (points[i] as number) > to).length;
    const best = countOutside(backwards) < countOutside(forwards) ? backwards : forwards;
    return operations.map((_, index) => round(best[order.indexOf(index)] ?? NEVER));
  }
  throw new Error('The bars only touch, which leaves no room for their points. Let them overlap or part.');
}

/** Puts each point as near its middle as the earlier points, and the room for the later ones, allow. */
function sweep(ranges: readonly { first: number; last: number; middle: number }[], gap: number) {
  const points: number[] = [];
  for (const [i, { first, middle }] of ranges.entries()) {
    const earliest = Math.max(first, (points.at(-1) ?? -Infinity) + gap);
    const latest = Math.min(...ranges.slice(i).map(({ last }, ahead) => last - ahead * gap));
    if (earliest > latest + 1e-9) return null;
    points.push(Math.max(earliest, Math.min(latest, middle)));
  }
  return points;
}
