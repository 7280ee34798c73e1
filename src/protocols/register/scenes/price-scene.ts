/** The scene of a price in three cities: each replica's copy and quorum, and what the person beside it got. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView } from '#/engine/sim';
import { readCell } from '../cell';
import { getOwner } from '../spec-facts';
import { describeWait, drawCaller, drawRegisterMessage, formatShort, getCopy, type Phrase } from './calls';
import { getCopyChange } from './events';

const SPEECH_PLACES: Readonly<Record<string, { offset: Point; align: 'start' | 'end' }>> = {
  york: { offset: [-40, -46], align: 'start' },
  dublin: { offset: [40, -46], align: 'end' },
  singapore: { offset: [-52, 11], align: 'end' },
};

/** Returns how far a replica's quorum has come, or else what its last write or old answer rests on. */
function getSpeech(run: SceneRun, replica: NodeView, initial: Json): Phrase | null {
  const wait = describeWait(run, replica);
  if (wait) return [wait, 'waiting'];
  const call = run.history.operations.findLast(({ node }) => node === getOwner(replica.id, run)?.id);
  if (call?.outcome !== 'ok' || replica.status === 'crashed') return null;
  const { readQuorum, writeQuorum } = run.params;
  if (call.f !== 'read') return [writeQuorum === 1 ? 'Didn’t wait' : `${writeQuorum} copies saved`, 'plain'];
  if (call.observation?.value !== initial) return null;
  const copies = readQuorum === 1 ? 'My copy' : `${readQuorum} copies`;
  return [`${copies} said ${formatShort(initial)}`, run.mark(call, 'plain')];
}

function drawReplica(run: SceneRun, replica: NodeView, initial: Json): Mark[] {
  const { at } = run;
  const node = replica.id;
  const { value, isOld } = getCopy(run, replica, initial);
  const price = formatShort(value);
  const tone = isOld ? 'waiting' : 'stored';
  const marks: Mark[] = [
    { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, -4), text: run.getName(node), size: 15 },
    {
      type: 'text',
      node,
      at: at(node, 0, 16),
      text: price,
      alt: isOld ? `${price}, old` : price,
      size: 21,
      tone,
    },
  ];
  const speech = getSpeech(run, replica, initial);
  const place = SPEECH_PLACES[node];
  if (speech && place)
    marks.push({
      type: 'token',
      node,
      at: at(node, ...place.offset),
      align: place.align,
      tail: at(node),
      text: speech[0],
      tone: speech[1],
      size: 15,
      height: 22,
    });
  // Joins a reader to the city, across the room that is kept for its speech.
  else if (node !== 'singapore') {
    const inward = node === 'york' ? 1 : -1;
    marks.push({ type: 'arrow', at: at(node, 50 * inward, -55), to: at(node, 32 * inward, -33) });
  }
  return marks;
}

/** A write that takes longer annoys Leo, even if it succeeds. */
const PATIENCE_US = 500_000;

function drawLeo(run: SceneRun, y: number): Mark[] {
  const call = run.history.operations.findLast(({ node }) => node === 'leo');
  const isAnnoyed = call?.outcome === 'ok' && Number(call.completedAt) - call.invokedAt > PATIENCE_US;
  return drawCaller(run, 'leo', [253, y], { x: 281, align: 'start' }).map(
    (mark): Mark => (isAnnoyed && mark.type === 'person' ? { ...mark, mood: 'annoyed' } : mark),
  );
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

/**
 * Expects the replicas york, dublin and singapore, which host Ann, Bob and Leo.
 * @param height In stage units. Two messages that wait on one link need about 350.
 */
export const createPriceScene = (initial: Json, height: number): Scene => ({
  size: [360, height],
  maxBend: 12,

  place() {
    const replica = (at: Point, width = 80): NodePlace => ({ at, shape: 'database', size: [width, 60] });
    return {
      york: replica([42, 114]),
      dublin: replica([318, 114]),
      singapore: replica([180, height - 31], 86),
    };
  },

  draw: (run) => [
    ...getRoleNodes(run.view, 'replica').flatMap((replica) => drawReplica(run, replica, initial)),
    ...drawCaller(run, 'ann', [104, 28], { x: 80, align: 'end' }),
    ...drawCaller(run, 'bob', [256, 28], { x: 280, align: 'start' }),
    ...drawLeo(run, height - 28),
  ],

  drawMessage(message, run) {
    if (message.kind === 'stored' && run.params.writeQuorum === 1) return null;
    return message.kind === 'query' ? { text: 'price?' } : drawRegisterMessage(message, run);
  },

  describeEvent: (event) => describeEvent(event, initial),
});
