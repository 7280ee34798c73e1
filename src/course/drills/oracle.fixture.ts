/** Works out the answers by brute force, from the definitions. It shares no code with the graders, clocks or checkers. */

import type { ClockScript } from '../grading/clock-script';
import type { Operation, Order } from '../grading/operation-order';

/** Returns the transitive closure of a relation, by Warshall's algorithm. */
function close<T>(items: readonly T[], isEdge: (a: T, b: T) => boolean): (a: T, b: T) => boolean {
  const reached = new Map(items.map((a) => [a, new Set(items.filter((b) => isEdge(a, b)))]));
  for (const [via, onwards] of reached)
    for (const targets of reached.values()) if (targets.has(via)) for (const b of onwards) targets.add(b);
  return (a, b) => reached.get(a)?.has(b) === true;
}

export function analyseEvents({ clock, nodes, events }: ClockScript) {
  type Event = (typeof events)[number];
  const isEdge = (a: Event, b: Event) =>
    a.node === b.node ? events.indexOf(a) < events.indexOf(b) : a.kind === 'send' && a.message === b.message;
  const isBefore = close(events, isEdge);
  const measureLongestPath = (to: Event): number =>
    1 + Math.max(0, ...events.filter((event) => isEdge(event, to)).map(measureLongestPath));
  const countPast = (to: Event) =>
    nodes.map(
      (node) => events.filter((event) => event.node === node && (event === to || isBefore(event, to))).length,
    );
  return {
    isEdge,
    isConcurrent: (a: Event, b: Event) => a !== b && !isBefore(a, b) && !isBefore(b, a),
    getStamp: (event: Event) => (clock === 'lamport' ? [measureLongestPath(event)] : countPast(event)),
  };
}

const permute = <T>(items: readonly T[]): T[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, i) => permute(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

function explainsReads(order: Order): boolean {
  const copy = new Map<string | undefined, Operation['value']>();
  for (const { type, key, value } of order) {
    if (type === 'write') copy.set(key, value);
    else if ((copy.get(key) ?? 0) !== value) return false;
  }
  return true;
}

type Model = 'linearizable' | 'sequential' | 'causal';

/** Lists every order of `view` that explains its reads, and keeps the model's order of the whole history. */
export function listOrders(history: Order, model: Model, view = history): Order[] {
  const isBefore = close(history, (a, b) => {
    if (a.process === b.process && a.start < b.start) return true;
    if (model === 'linearizable') return a.end < b.start;
    return (
      model === 'causal' && a.type === 'write' && b.type === 'read' && a.key === b.key && a.value === b.value
    );
  });
  return permute(view).filter(
    (order) => order.every((a, i) => order.every((b, k) => k > i || !isBefore(a, b))) && explainsReads(order),
  );
}

/** Causal consistency is that of Ahamad and others (1995): each client orders all writes and its own reads. */
export function meets(history: Order, model: Model): boolean {
  if (model !== 'causal') return listOrders(history, model).length > 0;
  return [...new Set(history.map(({ process }) => process))].every(
    (client) =>
      listOrders(
        history,
        model,
        history.filter(({ type, process }) => type === 'write' || process === client),
      ).length > 0,
  );
}

/** Returns a text that is equal for histories that differ only in times, and in the names of clients, keys and values. */
export function getShape(history: Order): string {
  const clients = [...new Set(history.map(({ process }) => process))];
  const lanes = clients.map((client) =>
    history.filter(({ process }) => process === client).sort((a, b) => a.start - b.start),
  );
  const texts = permute(lanes).map((ordered) => {
    const operations = ordered.flat();
    const format = ({ type, key, value }: Operation) => {
      const keyName = operations.findIndex((op) => op.key === key);
      const valueName =
        value === 0 ? 'initial' : operations.findIndex((op) => op.key === key && op.value === value);
      return `${type} ${keyName}=${valueName}`;
    };
    return ordered.map((lane) => lane.map(format).join(', ')).join(' | ');
  });
  return texts.sort()[0] as string;
}
