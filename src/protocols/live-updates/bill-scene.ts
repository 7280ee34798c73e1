/** The scene of the delivery tracker: every message to Nora adds to the bill, and few of them bring news. */

import type { Mark, Scene, SceneEvent, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { Entry } from '#/engine/sim';
import type { ScreenState } from './roles';
import { type BillFacts, formatDollars, isOverdue, measureBill } from './spec';
import type { UpdateDisk, UpdateMessages } from './types';

/** Playback fast-forwards through all polls after the first, and all news after this many. */
const WATCHED_NEWS = 3;

const RECEIPTS = {
  repeat: { label: 'nothing new', tone: 'plain', look: 'outline' },
  news: { label: 'with news', tone: 'ok', look: 'solid' },
  missing: { label: 'missing', tone: 'waiting', look: 'solid' },
} as const;

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id);

function drawPhone(run: SceneRun, { reports, hasEnded, isOverwritten, news, late }: BillFacts): Mark[] {
  const { at, pick, mark } = run;
  const node = getNode(run, 'phone');
  const text = (node && getNodeState<ScreenState>(node)?.current?.text) ?? 'no news';
  const unseen = reports.filter((report) => report.isSent && report.isPending && isOverdue(report, hasEnded));
  const requests = unseen.map(({ request }) => request);
  const tone: SceneTone | undefined =
    unseen.length > 0 || isOverwritten ? mark(requests, 'waiting') : undefined;
  const marks: Mark[] = [
    { type: 'text', at: at('phone', 0, pick(-58, -28)), text: 'Nora’s phone', size: pick(18, 16) },
    {
      type: 'glyph',
      at: at('phone', 0, pick(-4, 0)),
      glyph: 'phone',
      size: pick(62, 30),
      tone: tone ?? 'stored',
    },
    { type: 'text', at: at('phone', 0, pick(54, 29)), text, size: pick(20, 17), tone },
  ];
  if (hasEnded && late > 0 && news > 0 && unseen.length === 0)
    marks.push({
      type: 'text',
      at: at('phone', pick(0, -26), pick(-112, -70)),
      text: `${late} s late`,
      isLight: true,
    });
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawTracker(run: SceneRun, { dollars }: BillFacts): Mark[] {
  const { at, pick } = run;
  const node = getNode(run, 'tracker');
  const latest = node && getNodeDisk<UpdateDisk>(node).latest?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('tracker', 0, pick(-58, -34)), text: 'Tracker', size: pick(18, 16) },
    {
      type: 'text',
      at: at('tracker', 0, pick(-6, 0)),
      text: formatDollars(dollars),
      size: pick(38, 32),
      tone: 'waiting',
    },
    {
      type: 'text',
      at: at('tracker', 0, pick(32, 32)),
      text: pick('bill per million', 'bill per million customers'),
      size: 15,
      isLight: true,
    },
    { type: 'text', at: at('tracker', 0, 52), text: pick('customers', ''), size: 15, isLight: true },
    {
      type: 'text',
      at: at('tracker', 0, pick(-112, -68)),
      text: latest ? `knows “${latest}”` : '',
      isLight: true,
    },
  ];
  return marks.map((own) => ({ ...own, node: 'tracker' }));
}

function drawCourier({ at, pick }: SceneRun, { reports }: BillFacts): Mark[] {
  const text = reports.findLast(({ isSent }) => isSent)?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('courier', 0, pick(-50, -28)), text: 'Courier', size: pick(18, 16) },
    { type: 'glyph', at: at('courier'), glyph: 'car', size: pick(76, 48) },
    ...(text
      ? [{ type: 'token', at: at('courier', 0, pick(56, 40)), text, tail: at('courier') } as const]
      : []),
  ];
  return marks.map((own) => ({ ...own, node: 'courier' }));
}

/** Draws a dot for each message to Nora that has arrived or is missing, and their counts. */
function drawReceipts({ pick }: SceneRun, { receipts }: BillFacts): Mark[] {
  const [length, step] = receipts.length > 63 ? pick([30, 22], [31, 11]) : pick([21, 30], [21, 16.5]);
  const [left, top] = pick([70, 298], [15, 352]);
  const counts = Object.entries(RECEIPTS).flatMap(([kind, { label, tone }]) => {
    const count = receipts.filter((other) => other === kind).length;
    return count > 0 ? { text: `${count} ${label}`, tone } : [];
  });
  return [
    ...(counts.length > 0 ? counts : [{ text: '0 messages to Nora', isLight: true }]).map(
      (count, i): Mark => {
        const at = [left - step / 2 + pick(180, 130) * i, top - pick(34, 24)] as const;
        return { type: 'text', at, align: 'start', size: pick(20, 16), ...count };
      },
    ),
    {
      type: 'dots',
      at: [left, top],
      items: receipts.slice(-4 * length).map((kind) => RECEIPTS[kind]),
      size: 0.85 * step,
      step: [step, 0],
      rows: { length, step: [0, step] },
    },
  ];
}

function omitRepetition(trace: readonly Entry[]): readonly Entry[] {
  const sent = trace.filter((entry) => entry.type === 'sent');
  const isPushing = sent.some(({ kind }) => kind === 'change');
  const news = sent.filter((entry) => {
    const { body } = asMessage<UpdateMessages>(entry);
    return body !== null && 'isNew' in body && body.isNew;
  });
  const watched = [
    ...news.slice(0, WATCHED_NEWS),
    ...sent.filter(({ kind, nth }) => (kind === 'report' ? isPushing && nth <= WATCHED_NEWS : nth === 1)),
  ];
  return trace.filter((entry) =>
    'copy' in entry
      ? watched.some(({ kind, nth }) => kind === entry.kind && nth === entry.nth)
      : entry.type === 'command',
  );
}

function describeEvent({ trigger, after }: SceneEvent): string | null {
  if (trigger.type === 'invoked') return `The courier reports “${trigger.value}”.`;
  if (trigger.type !== 'delivered') return null;
  const receiver = after.nodes.find(({ id }) => id === trigger.to);
  const { kind } = asMessage<UpdateMessages>(trigger);
  if (kind === 'question')
    return `The tracker answers with “${getNodeDisk<UpdateDisk>(receiver).latest?.text ?? 'not yet'}”.`;
  if (kind !== 'answer' && kind !== 'change') return null;
  const shown = getNodeState<ScreenState>(receiver)?.current?.text ?? 'no news';
  return `Nora’s phone gets the ${kind === 'change' ? 'push' : 'answer'}, and shows “${shown}”.`;
}

export const billScene: Scene = {
  place: (pick) => ({
    phone: { at: pick([84, 134], [68, 254]), shape: 'box', size: pick([144, 172], [124, 92]) },
    tracker: { at: pick([444, 134], [180, 80]), shape: 'box', size: pick([156, 172], [190, 104]) },
    courier: { at: pick([696, 134], [296, 254]), shape: 'none', size: pick([84, 70], [84, 80]) },
  }),

  draw(run) {
    const facts = measureBill(run.history);
    return [drawPhone, drawTracker, drawCourier, drawReceipts].flatMap((draw) => draw(run, facts));
  },

  drawMessage(message): Token {
    const { body } = asMessage<UpdateMessages>(message);
    if (body === null) return { text: 'news?', size: 15 };
    if (!('isNew' in body)) return { text: String(body.text), size: 15, tone: 'ok' };
    // Whatever the tracker sends is a big box. A repeated update is news to a phone that missed it.
    const box = { width: 124, height: 46 };
    if (body.isNew) return { ...box, text: String(body.text), tone: 'ok', look: 'solid' };
    return { ...box, text: body.text === null ? 'not yet' : `still ${body.text}`, tone: 'plain' };
  },

  describeEvent,

  omitRepetition,
};
