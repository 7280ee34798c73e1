/**
 * Generates histories that can't be explained from left to right. The checkers have the last word on each, but they
 * minimize every violation, so cheaper tests reject most draws first.
 */

import { range } from 'd3-array';
import { checkHistory } from '#/engine/checkers';
import { pickOne, type Rng } from '#/engine/search/fuzz/rng';
import { getBlameStep, type OrderCase } from '../grading/linearization-points';
import {
  completeOrder,
  findConflict,
  mustPrecede,
  type Operation,
  type OrderModel,
  type RegisterHistory,
  worksByEdge,
} from '../grading/operation-order';
import { findMissedCause, MODELS, type Model, type ModelCase } from '../grading/strongest-model';
import type { CaseId, Level } from './case-code';
import { drawUntil } from './draw-until';

const CLIENTS = ['Ann', 'Bob', 'Cem'];
/** Of a time axis of 23 units. On a phone, that is wide enough for a finger. */
const MIN_BAR_LENGTH = 5;
/** The least time between the starts of a client's bars, which keeps their labels apart. */
const MIN_BAR_DISTANCE = 8;

/** Draws one or two bars of a client. Starts are even and ends are odd, so that two bars never just touch. */
function drawBars(rng: Rng, process: string, count: number): Operation[] {
  const offsets = range(2 * count)
    .map(() => 2 * rng(count === 1 ? 10 : 6))
    .sort((a, b) => a - b);
  return range(count).map((i) => ({
    process,
    type: 'read',
    value: 0,
    start: (offsets[2 * i] as number) + MIN_BAR_DISTANCE * i,
    end: (offsets[2 * i + 1] as number) + MIN_BAR_DISTANCE * i + MIN_BAR_LENGTH,
  }));
}

/** The size of a history. It is chosen apart from the verdict, so that it gives nothing away. */
interface Layout {
  /** How many operations each client has. */
  readonly counts: readonly number[];
  /** The possible numbers of writes. */
  readonly writeCounts: readonly number[];
  /** If true, a client's operations are on different keys, x and y, which is where two keys can surprise. */
  readonly hasKeys?: boolean;
}

const FOUR: Layout = { counts: [1, 1, 2], writeCounts: [1, 2] };
const TWO_PAIRS: Layout = { counts: [2, 2], writeCounts: [2] };
const FIVE: Layout = { counts: [1, 2, 2], writeCounts: [2] };
const THREE_PAIRS: Layout = { counts: [2, 2, 2], writeCounts: [2] };
const SIX: Layout = { counts: [2, 2, 2], writeCounts: [2, 3] };
const addKeys = (layout: Layout): Layout => ({ ...layout, hasKeys: true });

/** The layouts of each level. A small layout has few ways to fail, so some levels mix several. */
type Layouts = Readonly<Record<Level, readonly [Layout, ...Layout[]]>>;

const ORDER_LAYOUTS: Readonly<Record<OrderModel, Layouts>> = {
  linearizable: { 1: [FOUR], 2: [FIVE, FIVE, THREE_PAIRS], 3: [SIX] },
  // With four operations, a sequential order fails only if a client goes back to the initial value.
  sequential: { 1: [FOUR, FIVE, FIVE, FIVE], 2: [FIVE, FIVE, THREE_PAIRS], 3: [SIX] },
};

const MODEL_LAYOUTS: Layouts = {
  1: [TWO_PAIRS, addKeys(TWO_PAIRS), FIVE, FIVE, addKeys(FIVE), addKeys(FIVE)],
  2: [FIVE, addKeys(FIVE), THREE_PAIRS],
  3: [addKeys(SIX)],
};

/** Version 1 has only the first layout of each level. */
const pickLayout = (rng: Rng, layouts: Layouts, { version, level }: CaseId): Layout =>
  version > 1 ? pickOne(rng, layouts[level]) : layouts[level][0];

function drawHistory(rng: Rng, { counts, hasKeys }: Layout, writeCount: number): RegisterHistory {
  const shift = rng(counts.length);
  const operations = counts.flatMap((_, lane) => {
    const bars = drawBars(rng, CLIENTS[lane] as string, counts[(lane + shift) % counts.length] as number);
    if (!hasKeys) return bars;
    const keys = pickOne(rng, ['xy', 'yx']);
    return bars.map((bar, i) => ({ key: keys[i], ...bar }));
  });
  const chosen = new Set<Operation>();
  while (chosen.size < writeCount) chosen.add(pickOne(rng, operations));
  const writes = [...chosen].sort((a, b) => a.start - b.start);
  for (const op of operations) {
    // No read returns a value from the future.
    const started = writes.filter(({ key, start }) => key === op.key && start < op.end);
    op.type = chosen.has(op) ? 'write' : 'read';
    op.value = chosen.has(op) ? started.indexOf(op) + 1 : rng(started.length + 1);
  }
  return { initial: 0, operations };
}

const check = ({ initial, operations }: RegisterHistory, model: Model) =>
  checkHistory(
    {
      name: 'the case',
      initial,
      operations: operations.map(({ key, ...op }) => ({ ...op, ...(key && { key }), outcome: 'ok' })),
    },
    'register',
    model,
  );

const hasOrder = (history: RegisterHistory, model: OrderModel) => completeOrder(history, model) !== null;

/** Returns true if two operations of a client would have the same name in feedback. */
const hasRepeat = ({ operations }: RegisterHistory) =>
  operations.some((a) =>
    operations.some(
      (b) => mustPrecede('sequential', a, b) && a.type === b.type && a.key === b.key && a.value === b.value,
    ),
  );

/** Returns true if a client goes back to the initial value. That is the commonest violation, and the easiest to see. */
const hasObviousViolation = ({ initial, operations }: RegisterHistory) =>
  operations.some((a) =>
    operations.some(
      (b) => mustPrecede('sequential', a, b) && a.key === b.key && a.value !== initial && b.value === initial,
    ),
  );

/** Returns true if a learner who checks each read alone against the writes would find nothing wrong. */
const isEachReadFine = (history: RegisterHistory, model: OrderModel) =>
  history.operations.every((read) =>
    hasOrder(
      { ...history, operations: history.operations.filter((op) => op === read || op.type === 'write') },
      model,
    ),
  );

/** Chooses why an impossible history has no order, and returns the test for that reason. */
function pickViolation(rng: Rng, model: OrderModel, layout: Layout): (history: RegisterHistory) => boolean {
  // Only real time forbids the order.
  if (model === 'linearizable') return (history) => hasOrder(history, 'sequential');
  // A read misses one of its causes, or else the clients disagree on the order of concurrent writes.
  const missesCause = layout === FOUR || rng(2) === 0;
  return (history) => (findMissedCause(history) !== null) === missesCause;
}

export function generateOrderCase(model: OrderModel, rng: Rng, id: CaseId): OrderCase {
  const isPossible = rng(5) < 3;
  const layout = pickLayout(rng, ORDER_LAYOUTS[model], id);
  const hasWantedViolation = id.version > 1 ? pickViolation(rng, model, layout) : () => true;
  // An order must need the freedom that its model gives.
  const needsFreedom = (history: RegisterHistory) =>
    model === 'sequential'
      ? !hasOrder(history, 'linearizable')
      : id.level === 1 || !worksByEdge(history, 'end');
  const hasGoodConflict = (history: RegisterHistory) =>
    hasWantedViolation(history) &&
    (layout === FOUR || (!hasObviousViolation(history) && isEachReadFine(history, model))) &&
    findConflict(history, model) !== null &&
    getBlameStep(history, model) !== null;
  return drawUntil(() => {
    const subject = drawHistory(rng, layout, pickOne(rng, layout.writeCounts));
    if (hasRepeat(subject) || worksByEdge(subject, 'start') || hasOrder(subject, model) !== isPossible)
      return null;
    if (!(isPossible ? needsFreedom(subject) : hasGoodConflict(subject))) return null;
    const isConfirmed = check(subject, model).verdict === (isPossible ? 'ok' : 'violated');
    return isConfirmed ? { kind: 'linearization-points', subject, model } : null;
  });
}

function guessStrongest(history: RegisterHistory): Model | undefined {
  if (hasOrder(history, 'sequential'))
    return hasOrder(history, 'linearizable') ? 'linearizable' : 'sequential';
  // Textbooks define "causal" in several ways. A missed cause violates them all.
  return findMissedCause(history) ? undefined : 'causal';
}

export function generateModelCase(rng: Rng, id: CaseId): ModelCase {
  const wanted = pickOne(rng, [...MODELS, undefined]);
  const layout = pickLayout(rng, MODEL_LAYOUTS, id);
  return drawUntil(() => {
    // Unlike `pickOne`, this uses no random number where there is no choice. Every seed's case depends on that.
    const subject = drawHistory(
      rng,
      layout,
      layout.writeCounts.length > 1 ? pickOne(rng, layout.writeCounts) : 2,
    );
    const writtenKeys = new Set(
      subject.operations.filter(({ type }) => type === 'write').map(({ key }) => key),
    );
    if (layout.hasKeys && writtenKeys.size < 2) return null;
    if (hasRepeat(subject) || (id.level > 1 && hasObviousViolation(subject))) return null;
    if (worksByEdge(subject, 'start') || guessStrongest(subject) !== wanted) return null;
    const results = {
      linearizable: check(subject, 'linearizable'),
      sequential: check(subject, 'sequential'),
      causal: check(subject, 'causal'),
    };
    const strongest = MODELS.find((model) => results[model].verdict === 'ok');
    return strongest === wanted ? { kind: 'strongest-model', subject, results } : null;
  });
}
