/** The scene of a price in three cities: each replica's copy and quorum, and what the person beside it got. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView } from '#/engine/sim';
import { readCell } from '../cell';
import { getOwner } from '../spec-facts';
import { describeWait, drawCaller, drawRegisterMessage, formatShort, getCopy, type Phrase } from './calls';
import { getCopyChange } from './events';

type Bubble = Pick<Extract<Mark, { type: 'token' }>, 'at' | 'align' | 'tail'>;

/** Returns how far a replica's quorum has come, or else how many replicas its last answer rests on. */
function getSpeech(run: SceneRun, replica: NodeView): Phrase | null {
  const wait = describeWait(run, replica);
  if (wait) return [wait, 'waiting'];
  const call = run.history.operations.findLast(({ node }) => node === getOwner(replica.id, run)?.id);
  if (call?.outcome !== 'ok' || replica.status === 'crashed') return null;
  const isRead = call.f === 'read';
  const quorum = Number(run.params[isRead ? 'readQuorum' : 'writeQuorum']);
  if (isRead && quorum === 1)
    return [`My copy said ${formatShort(call.observation?.value ?? null)}`, run.mark(call, 'plain')];
  if (isRead) return [`Newest of ${quorum} copies`, 'plain'];
  return [quorum === 1 ? 'Didn’t wait' : `${quorum} copies saved`, 'plain'];
}

function drawReplica(run: SceneRun, replica: NodeView, initial: Json): Mark[] {
  const { at, pick } = run;
  const node = replica.id;
  const { value, isOld } = getCopy(run, replica, initial);
  const tone = isOld ? 'waiting' : 'stored';
  const marks: Mark[] = [
    { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, pick(-20, -11)), text: run.getName(node), size: pick(18, 15) },
    { type: 'text', node, at: at(node, 0, pick(12, 12)), text: formatShort(value), size: pick(36, 26), tone },
    {
      type: 'text',
      node,
      at: at(node, 0, pick(41, 33)),
      text: isOld ? 'old' : '',
      size: pick(15, 14),
      tone,
      isLight: true,
    },
  ];
  const speech = getSpeech(run, replica);
  if (!speech) return marks;
  const beside = (dx: number, dy: number) =>
    ({ at: at(node, dx, dy), align: dx > 0 ? 'start' : 'end', tail: at(node, 0, dy) }) as const;
  const above = (x: number, y: number) => ({ at: [x, y], tail: at(node) }) as const;
  const place = {
    york: pick<Bubble>(beside(72, 44), above(76, 94)),
    dublin: pick<Bubble>(beside(72, -36), above(284, 94)),
    singapore: pick<Bubble>(above(590, 142), beside(-58, 16)),
  }[node as string];
  return place
    ? [...marks, { type: 'token', node, ...place, text: speech[0], tone: speech[1], size: pick(17, 14) }]
    : marks;
}

function describeEvent(event: SceneEvent, initial: Json): string | null {
  const { trigger, entries, getName } = event;
  if (trigger.type !== 'delivered') return null;
  const [sender, receiver] = [trigger.from, trigger.to].map(getName);
  const completed = entries.find((entry) => entry.type === 'completed');
  if (completed?.type === 'completed' && completed.outcome === 'ok')
    return trigger.to === 'leo'
      ? `${receiver} hears “saved”.`
      : `${receiver} gets ${formatShort(completed.observation.value ?? null)}.`;
  const [, copy] = getCopyChange(event, initial);
  const price = formatShort(readCell(copy));
  switch (trigger.kind) {
    case 'read':
      return `${sender} asks ${receiver}, whose copy says ${price}.`;
    case 'store':
      return `${receiver} stores ${price}.`;
    case 'query':
      return `${receiver} answers ${sender}: “My copy says ${price}.”`;
    default:
      return null;
  }
}

/** Expects the replicas york, dublin and singapore, which host Ann, Bob and Leo. */
export const createPriceScene = (initial: Json): Scene => ({
  place(pick) {
    const replica = (at: Point): NodePlace => ({ at, shape: 'database', size: pick([116, 120], [92, 92]) });
    return {
      york: replica(pick([172, 296], [52, 168])),
      dublin: replica(pick([262, 82], [308, 168])),
      singapore: replica(pick([590, 236], [180, 350])),
    };
  },

  draw: (run) => [
    ...getRoleNodes(run.view, 'replica').flatMap((replica) => drawReplica(run, replica, initial)),
    ...drawCaller(run, 'ann', run.pick([54, 286], [28, 36]), run.pick(undefined, { x: 56, align: 'start' })),
    ...drawCaller(run, 'bob', run.pick([140, 72], [332, 36]), run.pick(undefined, { x: 304, align: 'end' })),
    ...drawCaller(
      run,
      'leo',
      run.pick([706, 226], [254, 364]),
      run.pick(undefined, { x: 279, align: 'start' }),
    ),
  ],

  drawMessage(message, run) {
    if (message.kind === 'stored' && run.params.writeQuorum === 1) return null;
    return message.kind === 'query' ? { text: 'price?' } : drawRegisterMessage(message, run);
  },

  describeEvent: (event) => describeEvent(event, initial),
});
