/** The scene of Nora's saga: what she is told and what the site decides, opposite what the services have booked. */

import { getMessageText } from '#/engine/contracts/labels';
import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import type { CoordinatorDisk, CoordinatorState } from './coordinator';
import { sagaLabels } from './labels';
import type { ServiceDisk } from './service';

const SERVICES = [
  { node: 'flight', glyph: 'plane' },
  { node: 'hotel', glyph: 'bed' },
] as const;

type Speech = readonly [text: string, tone: SceneTone];

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id) as NodeView;
const getTrip = ({ history }: SceneRun) => history.requests[0];
const getSagaId = (run: SceneRun) => String(getTrip(run)?.id);
const getRecord = (run: SceneRun, node: string) =>
  getNodeDisk<ServiceDisk>(getNode(run, node))[getSagaId(run)];

function describeAnswer(run: SceneRun): Speech {
  const { observation, outcome } = getTrip(run) ?? {};
  if (observation?.value !== undefined)
    return [`Told: ${observation.value}`, outcome === 'ok' ? 'ok' : 'failed'];
  return observation || run.hasEnded ? ['No answer', 'failed'] : ['Waiting…', 'waiting'];
}

function drawNora(run: SceneRun): Mark[] {
  const { mark } = run;
  const at: Point = [40, 74];
  const [text, tone] = describeAnswer(run);
  const answer = {
    type: 'token',
    at: [68, 22],
    size: 15,
  } as const;
  return [
    {
      type: 'person',
      at,
      name: 'Nora',
      mood: getMood(getTrip(run)),
      size: 62,
    },
    { type: 'text', at: [at[0], at[1] + 42], text: 'Nora', size: 16 },
    ...(getTrip(run) ? [{ ...answer, text, tone: mark(getTrip(run), tone) }] : []),
  ];
}

/** Returns what the site is doing, and why. */
function describeSite(run: SceneRun): Speech | null {
  const saga = getNodeState<CoordinatorState>(getNode(run, 'site'))?.sagas[getSagaId(run)];
  if (saga?.status === 'running') return [`Book the ${saga.remaining[0]}`, 'stored'];
  if (saga?.status !== 'compensating') return null;
  if (getTrip(run)?.observation?.as === 'crash') return ['Unfinished: undo', 'waiting'];
  const isFull = getEffects<string>(run.history, `step of ${getSagaId(run)}`).some(({ value }) =>
    value.endsWith('rejected'),
  );
  return [isFull ? 'Hotel full: undo' : 'No answer: undo', 'waiting'];
}

function drawSite(run: SceneRun): Mark[] {
  const { at, params } = run;
  const node = 'site';
  const site = getNode(run, node);
  const status = getNodeDisk<CoordinatorDisk>(site).log?.at(-1)?.status;
  const logged =
    status &&
    { begun: 'begun', completed: 'booked', compensated: 'undone', 'left halfway': 'failed' }[status];
  const [text, tone] = describeSite(run) ?? [];
  const [timer] = site.timers;
  const marks: (Mark | false)[] = [
    { type: 'text', node, at: at(node, 0, -26), text: 'Site', size: 17 },
    {
      type: 'token',
      node,
      at: at(node, 0, 1),
      height: 28,
      width: 74,
      size: 15,
      ...(logged ? { text: logged, tone: 'stored', look: 'tint' } : { look: 'ghost' }),
    },
    {
      type: 'text',
      node,
      at: at(node, 0, 28),
      text: params.keepsLog ? 'its log' : 'no log',
      isLight: true,
    },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone,
      tail: at(node),
      size: 15,
      at: at(node, 134, 0),
    },
  ];
  if (timer)
    marks.push(
      { type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt },
      {
        type: 'text',
        node,
        size: 15,
        isLight: true,
        at: at(node, 88, -34),
        text: timer.name.startsWith('wait') ? 'timer' : 'next retry',
      },
    );
  return marks.filter((shown) => shown !== false);
}

/** Returns what a service says about its latest request, if that changed no booking. */
function describeService(run: SceneRun, node: string): Speech | null {
  const last = run
    .getRecentEntries(run.now)
    .findLast((entry) => entry.node === node && (entry.type === 'delivered' || entry.type === 'crashed'));
  if (last?.type !== 'delivered') return null;
  if (last.kind === 'transaction')
    return getRecord(run, node) === 'compensated' ? ['Too late. Ignored', 'ok'] : null;
  const wasBooked = getEffects(run.history, getSagaId(run)).some(
    (write) => write.node === node && write.value === 'done',
  );
  return wasBooked ? null : ['Nothing to cancel', 'plain'];
}

function drawService(run: SceneRun, { node, glyph }: (typeof SERVICES)[number], index: number): Mark[] {
  const { at, mark, history } = run;
  const record = getRecord(run, node);
  const writes = getEffects(history, getSagaId(run)).filter((write) => write.node === node);
  const tone = mark(writes, record === 'done' ? ('stored' as const) : undefined);
  const label = record ? getMessageText(sagaLabels, { kind: record, body: null }, run) : 'no record';
  const speechY = index === 0 ? -8 : 26;
  const [text, speechTone] = describeService(run, node) ?? [];
  const marks: (Mark | false)[] = [
    tone !== undefined && { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, -30), text: run.getName(node), size: 16 },
    { type: 'glyph', node, at: at(node), glyph, size: 42, count: record === 'done' ? 1 : 0 },
    {
      type: 'text',
      node,
      at: at(node, 0, 31),
      text: label ?? '',
      tone,
      isLight: !record,
      size: 15,
    },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone: speechTone,
      tail: at(node, 0, speechY),
      size: 15,
      at: at(node, index === 0 ? 134 : -134, speechY),
    },
  ];
  return marks.filter((shown) => shown !== false);
}

function drawHeldRequest({ view, now }: SceneRun): Mark[] {
  const isHeld = view.messages.some(
    ({ to, status, sentAt }) => to === 'flight' && status === 'held' && sentAt < now,
  );
  return isHeld ? [{ type: 'text', at: [176, 140], text: 'stuck', tone: 'waiting' }] : [];
}

function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  const sent = entries.find((entry) => entry.type === 'sent');
  const hasWritten = entries.some(({ type }) => type === 'persisted');
  if (trigger.type === 'restarted')
    return sent
      ? 'It restarts, finds an unfinished trip in its log, and starts to undo it.'
      : 'It restarts, and has nothing to undo.';
  if (trigger.type !== 'delivered') return null;
  const subject = `The ${getName(trigger.to).toLowerCase()}`;
  if (trigger.kind === 'transaction')
    return sent?.kind === 'done' ? `${subject} makes the booking.` : `${subject} books nothing.`;
  if (trigger.kind === 'compensation')
    return hasWritten
      ? `${subject} cancels, and confirms.`
      : `${subject} has nothing to cancel, and confirms.`;
  if (sent) return `The site goes on to ${sent.kind === 'transaction' ? 'book' : 'cancel'} the ${sent.to}.`;
  return hasWritten
    ? 'The site logs that it has finished.'
    : 'The site no longer waits for this answer, and ignores it.';
}

export const tripScene: Scene = {
  size: [420, 246],
  place: () => ({
    site: { at: [210, 56], shape: 'circle', size: [88, 88] },
    flight: { at: [54, 198], shape: 'box', size: [100, 90] },
    hotel: { at: [366, 198], shape: 'box', size: [100, 90] },
  }),

  draw: (run) => [
    ...drawNora(run),
    ...drawSite(run),
    ...SERVICES.flatMap((service, i) => drawService(run, service, i)),
    ...drawHeldRequest(run),
  ],

  drawMessage(message, context): Token {
    const { kind } = message;
    const text = getMessageText(sagaLabels, message, context);
    if (kind === 'transaction') return { text, tone: 'stored', look: 'solid', size: 19 };
    if (kind === 'compensation') return { text, look: 'solid', size: 19 };
    if (kind === 'done') return { text, tone: 'stored', size: 17 };
    return { text, tone: kind === 'rejected' ? 'failed' : 'plain', size: 17 };
  },

  describeEvent,
};
