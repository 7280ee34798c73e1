/** The scene of the last table on replicas: who acts as leader, whose name each copy has, and what the guests hold. */

import { getMood } from '#/engine/contracts/mood';
import type {
  Mark,
  NodePlace,
  Point,
  Scene,
  SceneEvent,
  SceneRun,
  SceneTone,
} from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { type ReplicaState, TAKEOVER_TIMER } from '../replica';
import type { LeaseDisk, LeaseMessages } from '../types';

const ANSWERS = {
  open: ['waiting', 'waiting'],
  ok: ['has the table', 'ok'],
  failed: ['table taken', 'plain'],
  unknown: ['no answer', 'waiting'],
} as const satisfies Record<string, readonly [string, SceneTone]>;

/** 1 for a node in the left half of the stage, and −1 in the right half. */
const getInwardSign = ({ at }: SceneRun, node: string) => (at(node)[0] < at('C')[0] ? 1 : -1);

function drawGuest(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { at, pick, mark, history, getName } = run;
  const request = history.requests.findLast((other) => other.node === node && other.id !== null);
  const [text, ownTone] = request ? ANSWERS[request.outcome] : (['', 'plain'] as const);
  const tone = request?.outcome === 'ok' ? mark(request, ownTone) : ownTone;
  const dx = 78 * getInwardSign(run, node);
  return [
    { type: 'text', node, at: at(node, 0, pick(-55, -37)), text: getName(node), size: pick(19, 16) },
    {
      type: 'person',
      node,
      at: at(node),
      name: getName(node),
      mood: getMood(request),
      size: pick(80, 56),
    },
    {
      type: 'glyph',
      node,
      at: pick(at(node, 0, 78), at(node, dx, -16)),
      size: pick(68, 48),
      glyph: 'dining-table',
      count: request?.outcome === 'ok' ? 1 : 0,
    },
    { type: 'text', node, at: pick(at(node, 0, 126), at(node, dx, 20)), text, size: pick(17, 14), tone },
  ];
}

/** Returns what a server believes about the leadership, or what it waits for. */
function getSpeech({ history, getName }: SceneRun, state: ReplicaState): string {
  if (state.role === 'candidate') return 'I need a vote';
  if (state.role === 'follower') return state.leader ? `I follow ${getName(state.leader)}` : 'Who leads?';
  const isWaiting = history.requests.some(
    ({ id, outcome }) => outcome === 'open' && state.copies[String(id)]?.length === 0,
  );
  return isWaiting ? 'Need 2 of 3' : 'I lead';
}

function drawReplica(run: SceneRun, replica: NodeView): Mark[] {
  const { at, pick, mark, history, getName } = run;
  const node = replica.id;
  const state = getNodeState<ReplicaState>(replica);
  const { table } = getNodeDisk<LeaseDisk>(replica);
  const harm = mark(
    getEffects(history, 'confirmed').filter((effect) => effect.node === node),
    undefined,
  );
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, pick(-34, -26)), text: getName(node), size: pick(19, 16) },
    { type: 'glyph', node, at: at(node, 0, pick(-2, -2)), glyph: 'dining-table', size: pick(46, 32) },
    {
      type: 'text',
      node,
      at: at(node, 0, pick(31, 23)),
      text: table ?? 'free',
      size: pick(19, 15),
      alt: table ? `table booked for ${table}` : 'table free',
      tone: harm ?? (table ? 'stored' : 'plain'),
    },
  ];
  if (!state) return marks;
  const sign = getInwardSign(run, node);
  const isLeader = state.role === 'leader';
  const text = getSpeech(run, state);
  const bubble = { type: 'token', node, text, size: pick(17, 14), tail: at(node) } as const;
  const place: { at: Point; align: 'start' | 'middle' | 'end' } =
    node === 'C'
      ? { at: at(node, pick(76, 56), 22), align: 'start' }
      : {
          at: pick(at(node, 0, -92), at(node, 8 * sign, -66)),
          align: pick('middle', sign > 0 ? 'start' : 'end'),
        };
  marks.push({ ...bubble, ...place, ...(isLeader && { glyph: 'crown', tone: harm ?? 'stored' }) });
  if (isLeader || harm) marks.push({ type: 'body', node, tone: harm ?? 'stored' });
  const timer = replica.timers.find(({ name }) => name === TAKEOVER_TIMER);
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks;
}

function describeEvent({ trigger, entries, before, after, getName }: SceneEvent): string | null {
  const findReplica = (view: View) => getRoleNodes(view, 'replica').find(({ id }) => id === trigger.node);
  const state = getNodeState<ReplicaState>(findReplica(after));
  if (!state) return null;
  const name = getName(trigger.node as string);
  if (trigger.type === 'timer fired') {
    if (trigger.name !== TAKEOVER_TIMER) return `${name} sends its heartbeats.`;
    return `${name}’s timeout ends, and it ${state.role === 'leader' ? 'takes over' : 'asks for votes'}.`;
  }
  if (trigger.type !== 'delivered') return null;

  const { kind, body } = asMessage<LeaseMessages>(trigger);
  const { table } = getNodeDisk<LeaseDisk>(findReplica(after));
  const hasStored = entries.some((entry) => entry.type === 'persisted' && entry.key === 'table');
  if (kind === 'heartbeat') {
    const sender = getName(trigger.from);
    if (body.epoch < state.epoch) return `${name} ignores ${sender}: it knows of a later takeover.`;
    const wasLeader = getNodeState<ReplicaState>(findReplica(before))?.role === 'leader';
    const reaction = wasLeader
      ? `stops leading, and follows ${sender}`
      : `follows ${sender}, and restarts its timer`;
    return `${name} ${reaction}.${hasStored ? ` It copies ${table}’s booking.` : ''}`;
  }
  if (kind !== 'book') return null;
  if (state.role !== 'leader') {
    const isForwarded = entries.some(({ type }) => type === 'sent');
    return `${name} doesn’t lead, so it ${isForwarded ? 'passes on' : 'ignores'} ${body.guest}’s request.`;
  }
  if (hasStored) return `${name}’s copy says “free”, so ${name} gives ${table} the table.`;
  return table
    ? `${name}’s copy says that ${table} has the table.`
    : `${name} asks the others to store the booking.`;
}

export const replicasScene: Scene = {
  place(pick) {
    const person = (at: Point): NodePlace => ({ at, shape: 'none', size: pick([64, 64], [50, 50]) });
    const replica = (at: Point): NodePlace => ({ at, shape: 'circle', size: pick([108, 108], [80, 80]) });
    return {
      nora: person(pick([56, 120], [51, 48])),
      A: replica(pick([236, 120], [51, 202])),
      C: replica(pick([380, 312], [180, 348])),
      B: replica(pick([524, 120], [309, 202])),
      bob: person(pick([704, 120], [309, 48])),
    };
  },

  draw: (run) => [
    ...getRoleNodes(run.view, 'guest').flatMap((node) => drawGuest(run, node)),
    ...getRoleNodes(run.view, 'replica').flatMap((node) => drawReplica(run, node)),
    ...['Ring: time left', 'until a takeover'].map(
      (text, i): Mark => ({
        type: 'text',
        at: [8, run.pick(346, 368) + 19 * i],
        text,
        alt: '',
        align: 'start',
        size: 14,
        isLight: true,
      }),
    ),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<LeaseMessages>(message);
    switch (kind) {
      case 'heartbeat':
        return {
          glyph: 'heart',
          tone: 'stored',
          ...(body.guest ? { text: body.guest, size: 14 } : { size: 24 }),
        };
      case 'elect':
        return { text: 'vote?' };
      case 'vote':
      case 'stored':
        return { text: kind, tone: 'ok' };
      case 'book':
        return { text: 'table?', size: 17 };
      case 'store':
        return { text: body.guest, tone: 'stored', look: 'solid' };
      case 'answer':
        return body.isBooked ? { glyph: 'dining-table', size: 48 } : { text: 'taken' };
      default:
        return null;
    }
  },

  describeEvent,
};
