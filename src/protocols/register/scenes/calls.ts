/** What the scenes of a plain register share: the clients' calls, the replicas' quorums and the messages. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView, OperationRecord } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { createCell, getLatestVersion, mergeLatest, readCell } from '../cell';
import { formatResult } from '../describe';
import { getCells } from '../stored-cells';
import type { RegisterMessages, ReplicaState } from '../types';

export type Phrase = readonly [text: string, tone: SceneTone];

const MAX_VALUE_LENGTH = 7;

/** In the Lab, a learner can write any value. */
export function formatShort(value: Json): string {
  const text = formatResult(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;
}

/** Returns a replica's value, and whether another replica has a later one. */
export function getCopy({ view }: SceneRun, replica: NodeView, initial: Json) {
  const getCell = (node: NodeView) => getCells(node)[''] ?? createCell(initial);
  const cell = getCell(replica);
  const isOld = getRoleNodes(view, 'replica').some((other) => mergeLatest(cell, getCell(other)) !== cell);
  return { value: readCell(cell), isOld };
}

function describeCall({ hasEnded }: SceneRun, { f, value, outcome, observation }: OperationRecord): Phrase {
  if (outcome === 'open' && !hasEnded) return [f === 'read' ? 'reading…' : 'writing…', 'waiting'];
  if (outcome !== 'ok') return [observation?.as === 'error' ? 'error' : 'no answer', 'failed'];
  return [
    f === 'read' ? `read ${formatShort(observation?.value ?? null)}` : `wrote ${formatShort(value)}`,
    'ok',
  ];
}

/** Returns a person's last call. At the end, a call that went wrong takes its place. */
export function findShownCall(run: SceneRun, node: string): OperationRecord | undefined {
  const calls = run.history.operations.filter((call) => call.node === node);
  return calls.findLast((call) => run.hasEnded && run.mark(call, false)) ?? calls.at(-1);
}

/**
 * Draws a person with their name and the call that `findShownCall` picks.
 * @param captionAt Where the three lines of text start, if they stand beside the person, who is then smaller.
 */
export function drawCaller(
  run: SceneRun,
  node: string,
  at: Point,
  captionAt?: { readonly x: number; readonly align: 'start' | 'end' },
): Mark[] {
  const calls = run.history.operations.filter((call) => call.node === node);
  const call = findShownCall(run, node);
  const [text, ownTone] = call ? describeCall(run, call) : (['', 'plain'] as const);
  const tone = run.mark(call, ownTone);
  const waitUs = call?.outcome === 'ok' ? Number(call.completedAt) - call.invokedAt : 0;
  // In a puzzle, links take no time.
  const wait = waitUs >= 1000 ? `in ${formatDuration(waitUs)}` : '';
  const getLine = (dy: number, besideDy: number) =>
    ({
      type: 'text',
      node,
      at: [captionAt?.x ?? at[0], at[1] + (captionAt ? besideDy : dy)],
      align: captionAt?.align ?? 'middle',
    }) as const;
  return [
    {
      type: 'person',
      node,
      at,
      name: run.getName(node),
      mood: getMood(calls.at(-1)),
      size: captionAt ? 50 : 72,
    },
    { ...getLine(-47, -20), text: run.getName(node), size: captionAt ? 16 : 19 },
    { ...getLine(47, 0), text, size: captionAt ? 16 : 19, tone },
    { ...getLine(69, 19), text: wait, size: captionAt ? 15 : 16, isLight: true },
  ];
}

/** Says what a replica waits for, or returns null if it is idle. */
export function describeWait({ view, params, getName }: SceneRun, replica: NodeView): string | null {
  const state = getNodeState<ReplicaState>(replica);
  const replicas = getRoleNodes(view, 'replica');
  const round = Object.values(state?.rounds ?? {}).at(-1);
  if (!round)
    return Object.keys(state?.forwarded ?? {}).length > 0
      ? `Asking ${getName(replicas[0]?.id ?? '')}…`
      : null;
  const isQuery = round.phase === 'querying';
  const quorum =
    params.policy === 'quorum'
      ? params[isQuery ? 'readQuorum' : 'writeQuorum']
      : Math.floor(replicas.length / 2) + 1;
  return `${round.responders.length} of ${quorum} ${isQuery ? 'answered' : 'stored'}`;
}

export const drawRegisterMessage: Scene['drawMessage'] = (message) => {
  const { kind, body } = asMessage<RegisterMessages>(message);
  if (kind === 'replicated') return null;
  if (kind === 'stored') return { text: 'stored', tone: 'stored' };
  // A write begins with a query too.
  if (kind === 'query') return { text: 'query' };
  if (kind === 'rejection') return { text: 'error', tone: 'failed' };
  if (kind === 'answer') return { text: formatShort(body.value), tone: 'ok', size: 18 };
  if ('cell' in body) {
    const text = formatShort(getLatestVersion(body.cell).value);
    return { text, tone: 'stored', look: kind === 'value' ? 'outline' : 'solid', size: 19 };
  }
  return { text: 'f' in body && body.f === 'write' ? `write ${formatShort(body.value)}` : 'read' };
};
