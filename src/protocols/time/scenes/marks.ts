/** The marks that the scenes about clocks share. */

import type { Mark, NodePlace, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import type { Micros } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { getCells } from '../replica';
import { formatStamp } from '../timestamp';
import type { TimeMessages } from '../types';

export const placeCircle = (at: Point, size: number, shape: NodePlace['shape'] = 'circle'): NodePlace => ({
  at,
  shape,
  size: [size, size],
});

/** Draws a node as its wall clock. The name leaves room for a tag on the top edge. */
export const drawClock = (
  run: SceneRun,
  node: string,
  size: number,
  periodUs: Micros,
  nameAt = run.at(node, 0, -size / 2 - 23),
): Mark[] => [
  { type: 'text', node, at: nameAt, text: run.getName(node), size: 15 },
  { type: 'dial', node, at: run.at(node), size, periodUs },
];

/** Draws a clock inside a node's box. A dial has no rim of its own. */
export const drawInnerClock = (dial: Omit<Extract<Mark, { type: 'dial' }>, 'type'>): Mark[] => [
  { type: 'token', node: dial.node, at: dial.at, size: dial.size, look: 'outline' },
  { type: 'dial', ...dial },
];

export const getStored = ({ view }: SceneRun, replica: string) =>
  getCells(getNodeDisk(view.nodes.find(({ id }) => id === replica)))[''];

/** Returns red for a write that was harmed. */
export const markWrite = ({ history, mark }: SceneRun, call: string, otherwise: SceneTone) =>
  mark(
    history.operations.find(({ id }) => id === call),
    otherwise,
  );

/** Returns red if the replica lacks a newer write, and that write was harmed. */
export function markStored(run: SceneRun, replica: string): SceneTone {
  const writes = run.history.operations.filter(({ f }) => f === 'write');
  const stored = getStored(run, replica);
  return run.mark(
    writes.slice(writes.findIndex(({ id }) => id === stored?.call) + 1),
    stored ? 'stored' : 'plain',
  );
}

const ANSWER_TEXTS: Readonly<Record<string, string>> = { ok: 'done', open: 'waiting', failed: 'rejected' };

/** Says what a client has heard about its last write. */
export function describeWrite({ history }: SceneRun, client: string) {
  const write = history.requests.findLast(
    ({ node, f, id }) => node === client && f === 'write' && id !== null,
  );
  if (!write) return null;
  const text = ANSWER_TEXTS[write.outcome] ?? 'no answer';
  const unconfirmedTone = write.outcome === 'open' ? 'waiting' : 'failed';
  return { write, text, tone: write.outcome === 'ok' ? 'ok' : unconfirmedTone } as const;
}

export const drawStoreMessage: Scene['drawMessage'] = (message) => {
  const { kind, body } = asMessage<TimeMessages>(message);
  switch (kind) {
    case 'write':
      return { text: formatValue(body.value), tone: 'stored', look: 'solid' };
    case 'gossip': {
      const cell = body.cells[''];
      return cell
        ? { text: `${formatValue(cell.value)} ${formatStamp(cell.timestamp)}`, tone: 'stored' }
        : null;
    }
    case 'done':
      return { text: 'done', tone: 'ok' };
    case 'rejected':
      return { text: 'no', tone: 'plain' };
    case 'read':
      return { text: 'read' };
    case 'value':
      return { text: formatValue(body.value ?? null) };
    case 'time request':
      return { text: 'time?' };
    case 'time':
      return { text: formatStamp({ l: body.t1, c: 0 }), tone: 'stored' };
  }
};
