/** The scene of the delivery tracker: coins pile up below it, as do the pages below the phone that told Nora nothing. */

import type {
  GlyphName,
  Mark,
  Point,
  Scene,
  SceneEvent,
  SceneRun,
  SceneTone,
  Token,
} from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { Entry } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { second } from '#/engine/units';
import type { ScreenState } from './roles';
import { type BillFacts, formatDollars, isOverdue, measureBill } from './spec';
import type { UpdateDisk, UpdateMessages, UpdateParams } from './types';

/** Playback fast-forwards through all polls but the first, and all news but the last of these. */
const MAX_NEWS = 3;
/** A phone with this interval never asks again within a run. */
const MAX_POLL_INTERVAL_US = 600 * second;

/** The heaps stand on it, and their labels below it. */
const TABLE_Y = 210;
const LABEL_Y = 224;
/** A page in the heap stands for this many messages, and a coin for what they cost at their usual size. */
const MESSAGES_PER_PAGE = 7;
const DOLLARS_PER_MESSAGE = 1.8;
/** The places of a heap, from left to right, so that it is a pyramid as it grows. Row 0 is on the table. */
const HEAP = [0, 1, 2, 3].flatMap((column) =>
  [0, 1, 2].slice(0, column + 1).map((row) => ({ x: column - row / 2, row })),
);

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id);

function getStatusGlyph(status: string): GlyphName {
  if (status === 'no news') return 'hourglass';
  return status === 'at the door' ? 'pizza' : 'car';
}

function drawPhone(run: SceneRun, { reports, hasEnded, isOverwritten }: BillFacts): Mark[] {
  const { at, mark, view } = run;
  const { delivery, pollIntervalUs } = getRunParams<UpdateParams>(view);
  const node = getNode(run, 'phone');
  const text = (node && getNodeState<ScreenState>(node)?.current?.text) ?? 'no news';
  const unseen = reports.filter((report) => report.isSent && report.isPending && isOverdue(report, hasEnded));
  const requests = unseen.map(({ request }) => request);
  const tone: SceneTone | undefined =
    unseen.length > 0 || isOverwritten ? mark(requests, 'waiting') : undefined;
  const marks: Mark[] = [
    {
      type: 'person',
      at: at('phone', 62, -4),
      name: 'Nora',
      mood: text === 'at the door' ? 'pleased' : 'waiting',
      size: 52,
    },
    { type: 'text', at: at('phone', 64, 33), text: 'Nora', size: 15, alt: '' },
    { type: 'token', at: at('phone', 0, -42), width: 24, height: 4, look: 'solid' },
    { type: 'glyph', at: at('phone', 0, -16), glyph: getStatusGlyph(text), size: 38, tone: 'waiting' },
    { type: 'text', at: at('phone', 0, 14), text, size: 14, tone, alt: `Nora sees “${text}”` },
  ];
  if (delivery !== 'push' && pollIntervalUs < MAX_POLL_INTERVAL_US)
    marks.push({
      type: 'text',
      at: at('phone', 0, 60),
      size: 15,
      text: `asks every ${pollIntervalUs / second} s`,
    });
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawTracker(run: SceneRun): Mark[] {
  const { at } = run;
  const node = getNode(run, 'tracker');
  const latest = node && getNodeDisk<UpdateDisk>(node).latest?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('tracker', 0, -27), text: 'Tracker', size: 15 },
    { type: 'text', at: at('tracker', 0, 54), text: 'pays for what it sends', size: 15, isLight: true },
    { type: 'glyph', at: at('tracker'), glyph: 'document', size: 32 },
    {
      type: 'text',
      at: at('tracker', 0, 27),
      size: 14,
      text: latest ? `“${latest}”` : 'not yet',
      isLight: true,
    },
  ];
  return marks.map((own) => ({ ...own, node: 'tracker' }));
}

function drawCourier({ at }: SceneRun, { reports }: BillFacts): Mark[] {
  const text = reports.findLast(({ isSent }) => isSent)?.text;
  const marks: Mark[] = [
    { type: 'text', at: at('courier', 5, 30), text: 'Courier', size: 15 },
    { type: 'glyph', at: at('courier'), glyph: 'car', size: 44 },
    ...(text
      ? [
          {
            type: 'token',
            at: at('courier', -21, -52),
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

/** Draws a heap on the table, around `centreX`, from the top row down. */
function drawHeap(glyph: GlyphName, count: number, centreX: number, size: number): Mark[] {
  const places = HEAP.slice(0, Math.ceil(count)).toSorted((a, b) => b.row - a.row);
  const middle = Math.max(...places.map(({ x }) => x)) / 2;
  const getPlace = ({ x, row }: (typeof HEAP)[number]): Point => [
    centreX + 0.6 * size * (x - middle),
    TABLE_Y - size * (0.48 + 0.38 * row),
  ];
  return places.map((place) => ({ type: 'glyph', at: getPlace(place), glyph, size }));
}

/** Draws what the shop has paid below the tracker, and what Nora has got for that at her phone. */
function drawBill({ at }: SceneRun, { dollars, messages, receipts, late }: BillFacts): Mark[] {
  const count = (kind: (typeof receipts)[number]) => receipts.filter((other) => other === kind).length;
  const [repeats, news, missing] = [count('repeat'), count('news'), count('missing')];
  const areTiny = dollars < (messages * DOLLARS_PER_MESSAGE) / 4;
  const newsText = `${news} with news${late > 0 ? `, up to ${late} s late` : ''}`;
  const [[trackerX], [phoneX]] = [at('tracker'), at('phone')];
  const marks: Mark[] = [
    ...[...(dollars > 0 ? [trackerX] : []), ...(repeats > 0 ? [phoneX] : [])].map(
      (x): Mark => ({ type: 'token', at: [x, TABLE_Y + 2], width: 100, height: 4, look: 'solid' }),
    ),
    ...(dollars > 0
      ? []
      : [{ type: 'glyph', at: [trackerX, TABLE_Y - 16], glyph: 'receipt', size: 38 } as const]),
    ...drawHeap('coin', dollars / (MESSAGES_PER_PAGE * DOLLARS_PER_MESSAGE), trackerX, areTiny ? 20 : 30),
    { type: 'text', at: [trackerX - 4, LABEL_Y], size: 17, text: `Bill: ${formatDollars(dollars)}` },
    ...drawHeap('document', repeats / MESSAGES_PER_PAGE, phoneX, areTiny ? 18 : 30),
    {
      type: 'text',
      at: [418, LABEL_Y],
      align: 'end',
      size: 15,
      text: `${formatCount(repeats, 'message')} without news`,
      tone: 'plain',
    },
    ...Array.from(
      { length: news },
      (_, i): Mark => ({
        type: 'token',
        at: at('phone', 19 * (i - (Math.max(3, news) - 1) / 2), 35),
        glyph: 'tick',
        tone: 'ok',
        look: 'solid',
        size: 9,
        width: 16,
        height: 16,
        alt: i === 0 ? newsText : '',
      }),
    ),
  ];
  if (missing > 0)
    marks.push({
      type: 'text',
      at: at('tracker', 0, -53),
      size: 15,
      text: `${missing} missing`,
      tone: 'fault',
    });
  return marks;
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
  size: [420, 234],
  maxBend: 14,
  place: () => ({
    phone: { at: [332, 86], shape: 'box', size: [80, 98] },
    tracker: { at: [168, 86], shape: 'box', size: [88, 80] },
    courier: { at: [23, 86], shape: 'none', size: [42, 36] },
  }),

  draw(run) {
    const facts = measureBill(run.history);
    return [
      ...drawPhone(run, facts),
      ...drawTracker(run),
      ...drawCourier(run, facts),
      ...drawBill(run, facts),
    ];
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
