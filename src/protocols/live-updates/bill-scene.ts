/** The scene of the delivery tracker: every message to Nora adds to the bill, and few of them bring news. */

import type { Mark, Scene, SceneEvent, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { Entry } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { ScreenState } from './roles';
import { type BillFacts, formatDollars, isOverdue, measureBill } from './spec';
import type { UpdateDisk, UpdateMessages } from './types';

/** Playback fast-forwards through all polls but the first, and all news but the last of these. */
const MAX_NEWS = 3;

const RECEIPTS = {
  repeat: { label: 'without news', tone: 'plain', look: 'outline' },
  news: { label: 'with news', tone: 'ok', look: 'solid' },
  missing: { label: 'missing', tone: 'waiting', look: 'solid' },
} as const;

/** The first count is wider, because it says what is counted. */
const COUNT_OFFSETS = [0, 215, 325];

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id);

function drawPhone(run: SceneRun, { reports, hasEnded, isOverwritten, news, late }: BillFacts): Mark[] {
  const { at, mark } = run;
  const node = getNode(run, 'phone');
  const text = (node && getNodeState<ScreenState>(node)?.current?.text) ?? 'no news';
  const unseen = reports.filter((report) => report.isSent && report.isPending && isOverdue(report, hasEnded));
  const requests = unseen.map(({ request }) => request);
  const tone: SceneTone | undefined =
    unseen.length > 0 || isOverwritten ? mark(requests, 'waiting') : undefined;
  const marks: Mark[] = [
    {
      type: 'person',
      at: at('phone', 16, -69),
      name: 'Nora',
      mood: text === 'at the door' ? 'pleased' : 'waiting',
      size: 56,
    },
    { type: 'text', at: at('phone', 0, -25), text: 'Nora sees' },
    { type: 'glyph', at: at('phone'), glyph: 'phone', size: 26, tone: tone ?? 'stored' },
    { type: 'text', at: at('phone', 0, 25), text, size: 15, tone },
  ];
  if (hasEnded && late > 0 && news > 0 && unseen.length === 0)
    marks.push({
      type: 'text',
      at: at('phone', 44, 52),
      align: 'end',
      size: 15,
      text: `up to ${late} s late`,
      isLight: true,
    });
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawTracker(run: SceneRun, { dollars }: BillFacts): Mark[] {
  const { at } = run;
  const node = getNode(run, 'tracker');
  const latest = node && getNodeDisk<UpdateDisk>(node).latest?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('tracker', 0, -25), text: 'Tracker' },
    {
      type: 'text',
      at: at('tracker'),
      text: formatDollars(dollars),
      size: 21,
      tone: 'waiting',
    },
    {
      type: 'text',
      at: at('tracker', 0, 25),
      text: 'bill',
      size: 15,
      isLight: true,
    },
    { type: 'text', at: at('tracker', 0, -74), text: latest ? 'knows' : '', size: 15, isLight: true },
    {
      type: 'text',
      at: at('tracker', 0, -55),
      size: 15,
      text: latest ? `“${latest}”` : '',
      isLight: true,
    },
  ];
  return marks.map((own) => ({ ...own, node: 'tracker' }));
}

function drawCourier({ at }: SceneRun, { reports }: BillFacts): Mark[] {
  const text = reports.findLast(({ isSent }) => isSent)?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('courier', 2, 40), text: 'Courier' },
    { type: 'glyph', at: at('courier'), glyph: 'car', size: 48 },
    ...(text
      ? [
          {
            type: 'token',
            at: at('courier', -26, -58),
            align: 'start',
            size: 15,
            text,
            tail: at('courier'),
          } as const,
        ]
      : []),
  ];
  return marks.map((own) => ({ ...own, node: 'courier' }));
}

/** Draws a dot for each message to Nora that has arrived or is missing, and their counts. */
function drawReceipts(_run: SceneRun, { receipts }: BillFacts): Mark[] {
  // A longer run has smaller dots, in the same area.
  const rowCount = Math.max(3, Math.ceil(Math.sqrt(receipts.length / 7)));
  const [length, step] = [7 * rowCount, 19 * (3 / rowCount)];
  const [left, top] = [16, 204];
  const counts = Object.entries(RECEIPTS).flatMap(([kind, { label, tone }]) => {
    const count = receipts.filter((other) => other === kind).length;
    return count > 0 ? { count, label, tone } : [];
  });
  return [
    ...counts.map(
      ({ count, label, tone }, i): Mark => ({
        type: 'text',
        at: [left - step / 2 + (COUNT_OFFSETS[i] ?? 0), top - 23],
        align: 'start',
        size: 15,
        text: `${i === 0 ? formatCount(count, 'message') : count} ${label}`,
        tone,
      }),
    ),
    {
      type: 'dots',
      at: [left, top],
      items: receipts.map((kind) => RECEIPTS[kind]),
      size: 0.8 * step,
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
    ...news.slice(0, MAX_NEWS).slice(-1),
    ...trace.filter((entry) => entry.type === 'dropped').filter(({ kind }) => kind === 'change'),
    ...sent.filter(({ kind, nth }) => nth === 1 && kind !== 'report' && (kind === 'change') === isPushing),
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
  size: [420, 254],
  maxBend: 14,
  place: () => ({
    phone: { at: [372, 100], shape: 'box', size: [92, 78] },
    tracker: { at: [180, 100], shape: 'box', size: [92, 78] },
    courier: { at: [28, 100], shape: 'none', size: [50, 40] },
  }),

  draw(run) {
    const facts = measureBill(run.history);
    return [drawPhone, drawTracker, drawCourier, drawReceipts].flatMap((draw) => draw(run, facts));
  },

  drawMessage(message): Token {
    const { kind, body } = asMessage<UpdateMessages>(message);
    if (kind === 'question') return { text: 'news?', size: 15 };
    if (body === null) return { text: '304', size: 15, tone: 'plain' };
    if (!('isNew' in body)) return { text: String(body.text), size: 15, tone: 'ok' };
    // A whole page is a document. A repeated update keeps its text, because it is news to a phone that missed it.
    return { glyph: 'document', text: body.text ?? 'not yet', size: 15, tone: body.isNew ? 'ok' : 'plain' };
  },

  describeEvent,

  omitRepetition,
};
