/** Finds the places on the lanes of what a result names as harmed. Positions are CSS pixels. */

import type { Subject } from '#/engine/contracts';
import type { OperationSpan, TraceModel } from '#/engine/presentation/read-trace';
import { createSubjectMatcher } from '#/engine/results/findings';
import type { Entry, Micros } from '#/engine/sim';
import type { LaneLayout } from './lane-layout';
import type { Viewport } from './viewport';

/** Shown once the cursor has reached both `at` and `event`. */
export interface HarmPoint {
  readonly x: number;
  readonly y: number;
  readonly at: Micros;
  readonly event: number;
}

export interface HarmMarks {
  readonly operations: ReadonlySet<OperationSpan>;
  /** The entries of the harmed disk writes that have a label. */
  readonly changes: ReadonlySet<Entry>;
  /** One for each visible subject, including those that have neither a bar nor a label. */
  readonly points: readonly HarmPoint[];
}

export function findHarmMarks(
  harmed: readonly Subject[],
  model: TraceModel,
  { getY }: LaneLayout,
  viewport: Viewport,
): HarmMarks {
  const isHarmed = createSubjectMatcher(harmed);
  const operations = model.operations.filter(
    ({ start: { node, op, at } }) => node !== null && isHarmed({ node, id: op, invokedAt: at }),
  );
  const effects = harmed.filter((subject) => 'index' in subject);
  const changes = model.changes
    .map(({ entry }) => entry)
    .filter((entry) =>
      effects.some(
        ({ node, event, name }) =>
          entry.type === 'persisted' && entry.node === node && entry.event === event && entry.key === name,
      ),
    );
  const locate = (subject: Subject): Pick<HarmPoint, 'at' | 'event'> => {
    if ('index' in subject) return subject;
    const operation = operations.find(({ start }) => start.node === subject.node && start.op === subject.id);
    if (operation) return operation.end ?? operation.start;
    return { at: 'startedAt' in subject ? subject.startedAt : subject.invokedAt, event: 0 };
  };
  const points = new Map<string, HarmPoint>();
  for (const subject of harmed) {
    const { at, event } = locate(subject);
    const [x, y] = [viewport.x(at), getY(subject.node)];
    if (y !== undefined && at >= viewport.from && at <= viewport.to)
      points.set(`${x} ${y}`, { x, y, at, event });
  }
  return { operations: new Set(operations), changes: new Set(changes), points: [...points.values()] };
}
