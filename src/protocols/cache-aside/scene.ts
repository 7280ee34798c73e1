/** The scene of a price change: a price tag in the database, its copy in the cache, and what the visitors saw. */

import type {
  GlyphName,
  Mark,
  Mood,
  Point,
  Scene,
  SceneEvent,
  SceneRun,
  SceneTone,
  Token,
} from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { RequestRecord } from '#/engine/sim';
import type { CacheState } from './cache';
import type { DatabaseState } from './database';
import { findOutdatedReads, getCachedPrice, getReads, getStoredPrice } from './spec';
import { type CacheMessages, EFFECTS, formatPrice, INITIAL_PRICE } from './types';
import type { WriterState } from './writer';

const getState = <State>({ view }: SceneRun, role: string) =>
  getNodeState<State>(getRoleNodes(view, role)[0]);

/** The visitors stand in a column, in one row for each answer. */
const VISITORS = { x: 60, top: 46, height: 230, pitch: 84, faceSize: 42, facesPerRow: 3 };
const VISITOR_NAMES = ['Ann', 'Ben', 'Cleo', 'Leo', 'Kim', 'Raj', 'Ivy', 'Dan', 'Cem'];

interface Answer {
  readonly text: string;
  readonly tone: SceneTone;
  readonly mood: Mood;
  readonly look?: Token['look'];
}

function getAnswer({ mark, hasEnded, view }: SceneRun, read: RequestRecord, isOld: boolean): Answer {
  const { outcome, observation } = read;
  if (outcome === 'open' && !hasEnded) return { text: 'waiting', tone: 'waiting', mood: 'waiting' };
  if (outcome !== 'ok')
    return { text: outcome === 'failed' ? 'got an error' : 'got no price', tone: 'failed', mood: 'annoyed' };
  const text = `saw ${formatPrice(Number(observation?.value))}`;
  const tone = mark(read, isOld ? 'waiting' : 'stored');
  if (tone === 'wrong') return { text, tone, mood: 'calm', look: 'solid' };
  if (isOld || observation?.value === getStoredPrice(view)) return { text, tone, mood: 'calm' };
  // An old price isn't stale for a visitor who asked before the change.
  return { text: `${text} earlier`, tone: 'plain', mood: 'calm' };
}

function drawFaces(row: number, count: number, mood: Mood, y: number, size: number): Mark[] {
  const length = Math.min(count, VISITORS.facesPerRow);
  return Array.from({ length }, (_, i) => ({
    type: 'person',
    name: VISITOR_NAMES[(row * VISITORS.facesPerRow + i) % VISITOR_NAMES.length] as string,
    at: [VISITORS.x + 0.8 * size * (i - (length - 1) / 2), y],
    mood,
    size,
    alt: '',
  }));
}

/** Counts the visitors by what they saw. */
function drawVisitors(run: SceneRun): Mark[] {
  const { history } = run;
  // A crowd that the web server hasn't started is still one request.
  const reads = getReads(history).flatMap((read) =>
    read.f === 'crowd' && read.id === null
      ? Array.from({ length: Number(run.params.crowdSize) }, () => read)
      : read,
  );
  const outdated = new Set(findOutdatedReads(history));
  const tallies = new Map<string, { answer: Answer; count: number }>();
  for (const read of reads) {
    const answer = getAnswer(run, read, outdated.has(read));
    const key = `${answer.tone} ${answer.text}`;
    const tally = tallies.get(key) ?? { answer, count: 0 };
    tally.count++;
    tallies.set(key, tally);
  }
  const pitch = Math.min(VISITORS.pitch, (VISITORS.height - 20) / tallies.size);
  const size = Math.min(VISITORS.faceSize, pitch - 19);
  return [
    { type: 'text', text: 'Visitors', at: [VISITORS.x, 12], size: 15 },
    { type: 'arrow', at: [VISITORS.x + 30, VISITORS.top], to: run.at('web', -34, 2) },
    ...(tallies.size === 0 ? drawFaces(0, 1, 'calm', VISITORS.top, size) : []),
    ...[...tallies.values()].flatMap(({ answer: { text, tone, mood, look }, count }, row): Mark[] => {
      const y = VISITORS.top + pitch * row;
      const label = {
        text: count > 1 ? `${count} ${text}` : text,
        at: [VISITORS.x, y + size / 2 + 10],
        size: 14,
        tone,
      } as const;
      return [
        ...drawFaces(row, count, mood, y, size),
        look ? { ...label, type: 'token', look, height: 18 } : { ...label, type: 'text' },
      ];
    }),
  ];
}

/** Draws a price on its tag. */
export function drawPriceTag(node: string, [x, y]: Point, price: number, tone: SceneTone): Mark[] {
  return [
    { type: 'glyph', node, at: [x, y], glyph: 'price-tag', size: 58, tone },
    { type: 'token', node, at: [x + 6, y], text: formatPrice(price), size: 18, width: 38, height: 23, tone },
  ];
}

/** Returns what the cache says about the last thing that changed it, or failed to. */
function describeCache({ history }: SceneRun): { text: string; glyph?: GlyphName } | null {
  const own = history.effects.filter(({ node }) => node === 'cache');
  const last = own.at(-1);
  if (!last || history.outages.some(({ node, from }) => node === 'cache' && from >= last.at)) return null;
  if (last.name === EFFECTS.refused) return { text: 'set refused', glyph: 'no-entry' };
  if (last.name === EFFECTS.emptied) return { text: 'expired', glyph: 'bin' };
  if (last.name === EFFECTS.filled)
    return own.at(-2)?.name === EFFECTS.deleted && last.value === INITIAL_PRICE
      ? { text: 'set after delete' }
      : null;
  if (last.name !== EFFECTS.deleted) return null;
  return { text: last.value === 'lease' ? 'lease cancelled' : 'delete arrived', glyph: 'bin' };
}

/** Draws the cache, in which a pizza has the cached price, or no price. */
function drawCache(run: SceneRun): Mark[] {
  const { at, mark, view, history } = run;
  const node = 'cache';
  const { price = null, lease = null } = getState<CacheState>(run, 'cache') ?? {};
  const fill = getEffects(history, EFFECTS.filled).at(-1);
  const tone = price === null || price === getStoredPrice(view) ? undefined : mark(fill, 'waiting');
  const note = describeCache(run);
  const slot = at(node, 23, 6);
  const gap: Mark =
    note?.glyph && lease === null
      ? { type: 'glyph', node, at: slot, glyph: note.glyph, size: 32, alt: 'no price' }
      : {
          type: 'text',
          node,
          at: slot,
          text: lease === null ? 'no price' : 'leased',
          size: 15,
          tone: 'plain',
        };
  const marks: (Mark | false)[] = [
    tone !== undefined && { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, -26), text: tone ? 'Cache (stale)' : 'Cache', size: 15 },
    { type: 'glyph', node, at: at(node, -35, 6), glyph: 'pizza', size: 36 },
    ...(price === null ? [gap] : drawPriceTag(node, slot, price, tone ?? 'stored')),
    note !== null && { type: 'text', node, text: note.text, size: 14, at: at(node, 0, 32), tone },
  ];
  return marks.filter((shown) => shown !== false);
}

function drawDatabase(run: SceneRun): Mark[] {
  const { at, mark, view, history, params } = run;
  const node = 'database';
  const busy = getState<DatabaseState>(run, 'database')?.running.length ?? 0;
  const length = Number(params.connections);
  const tone = mark(
    history.requests.filter(({ f }) => f === 'change'),
    'stored',
  );
  const step = 10;
  const alt = `${busy} of ${length} queries`;
  // The connections only matter once there is a crowd.
  const isCrowded = busy > 1 || history.requests.some(({ f }) => f === 'crowd');
  const connections: Mark = {
    type: 'dots',
    node,
    at: at(node, (step * (1 - length)) / 2, -32),
    size: step - 2,
    step: [step, 0],
    items: Array.from({ length }, (_, i) => (i < busy ? { tone: 'waiting' } : { look: 'tint' })),
  };
  return [
    { type: 'text', node, at: at(node, 0, -12), text: 'Database', size: 14, alt: `Database, ${alt}` },
    ...drawPriceTag(node, at(node, 0, 14), getStoredPrice(view), tone),
    ...(isCrowded ? [connections] : []),
  ];
}

function drawServer(
  { at }: SceneRun,
  node: string,
  name: string,
  sign: Pick<Token, 'tone'> & { glyph: GlyphName; alt?: string },
): Mark[] {
  return [
    { type: 'text', node, at: at(node, 0, -15), text: name, size: 15 },
    { type: 'glyph', node, at: at(node, 0, 9), size: 30, ...sign },
  ];
}

function getAdminSign(run: SceneRun) {
  const [step] = getState<WriterState>(run, 'writer')?.steps ?? [];
  if (step)
    return { glyph: 'hourglass', tone: 'waiting', alt: step === 'write' ? 'writing' : 'deleting' } as const;
  return run.history.requests.some(({ f, outcome }) => f === 'change' && outcome === 'ok')
    ? ({ glyph: 'tick', tone: 'ok', alt: 'done' } as const)
    : ({ glyph: 'gear' } as const);
}

function describeEvent({ trigger, entries, before, after }: SceneEvent): string | null {
  const sent = entries.find((entry) => entry.type === 'sent');
  if (trigger.type === 'timer fired' && trigger.name.startsWith('visitor'))
    return sent ? 'A visitor comes, and Web asks the cache.' : 'A visitor comes, and joins the running read.';
  const answer = sent && asMessage<CacheMessages>(sent);
  if (answer?.kind === 'row') return `The database answers ${formatPrice(answer.body.price)}.`;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<CacheMessages>(trigger);
  if (kind === 'row' || kind === 'hit') return `Web shows ${formatPrice(body.price)}.`;
  if (kind === 'write') return `The database saves ${formatPrice(body.price)}.`;
  if (kind === 'set')
    return getCachedPrice(after) === body.price
      ? `The cache stores ${formatPrice(body.price)}.`
      : 'The cache refuses the set: its lease is no longer valid.';
  if (kind !== 'delete') return null;
  const lease = getNodeState<CacheState>(getRoleNodes(before, 'cache')[0])?.lease ?? null;
  if (lease !== null) return 'The delete cancels Web’s lease.';
  const cached = getCachedPrice(before);
  return cached === null ? 'The cache has no price to delete.' : `The cache deletes ${formatPrice(cached)}.`;
}

export const priceScene: Scene = {
  size: [428, 238],
  maxBend: 14,

  place: () => ({
    web: { at: [157, 44], shape: 'box', size: [58, 56] },
    cache: { at: [332, 44], shape: 'box', size: [128, 84] },
    database: { at: [157, 195], shape: 'database', size: [94, 85] },
    admin: { at: [332, 195], shape: 'box', size: [62, 56] },
  }),

  draw: (run) => [
    ...drawVisitors(run),
    ...drawServer(run, 'web', 'Web', { glyph: 'browser' }),
    ...drawCache(run),
    ...drawDatabase(run),
    ...drawServer(run, 'admin', 'Admin', getAdminSign(run)),
    { type: 'person', at: [398, 195], name: 'Sam', mood: 'calm', size: 56 },
    { type: 'text', at: [398, 231], text: 'Sam', size: 15 },
  ],

  drawMessage(message): Token {
    const { kind, body } = asMessage<CacheMessages>(message);
    if ('price' in body) {
      const text = `${kind === 'set' || kind === 'write' ? `${kind} ` : ''}${formatPrice(body.price)}`;
      return {
        text,
        glyph: 'price-tag',
        tone: body.price === INITIAL_PRICE ? 'waiting' : 'stored',
        size: 16,
      };
    }
    // The later visitors of a crowd have their number at the end of the id.
    if (kind === 'query') return { text: ['query', ...body.id.split('.').slice(1)].join(' '), size: 14 };
    if (kind === 'delete') return { text: kind, glyph: 'bin', size: 16 };
    if (kind === 'rejected') return { text: kind, tone: 'failed', size: 14 };
    if (kind === 'wait') return { text: kind, tone: 'waiting', size: 14 };
    return { text: kind === 'miss' && body.lease !== null ? 'miss + lease' : kind, size: 15 };
  },

  describeEvent,
};
