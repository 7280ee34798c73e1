/** The scene of a price change: the price in the cache, the price in the database, and what each visitor saw. */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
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

function drawAnswer({ mark, hasEnded, view }: SceneRun, read: RequestRecord, isOld: boolean): Token {
  const { outcome, observation } = read;
  if (outcome === 'open' && !hasEnded) return { text: 'waiting' };
  if (outcome !== 'ok')
    return { text: outcome === 'failed' ? 'got an error' : 'got no price', tone: 'waiting', look: 'ghost' };
  const text = `saw ${formatPrice(Number(observation?.value))}`;
  const tone = mark(read, isOld ? 'waiting' : 'stored');
  if (tone === 'wrong') return { text, tone, look: 'solid' };
  if (isOld) return { text, tone, look: 'tint' };
  // An old price isn't stale for a visitor who asked before the change.
  return { text: observation?.value === getStoredPrice(view) ? text : `${text} earlier`, tone };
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
  const tallies = new Map<string, { answer: Token; count: number }>();
  for (const read of reads) {
    const answer = drawAnswer(run, read, outdated.has(read));
    const key = `${answer.look} ${answer.text}`;
    const tally = tallies.get(key) ?? { answer, count: 0 };
    tally.count++;
    tallies.set(key, tally);
  }
  return [
    { type: 'text', text: 'Visitors', at: [182, 90], size: 15, isLight: true },
    ...[...tallies.values()].map(
      ({ answer, count }, i): Mark => ({
        ...answer,
        type: 'token',
        text: `${count} ${answer.text}`,
        at: [182, 113 + 25 * i],
        size: 15,
        height: 24,
      }),
    ),
  ];
}

/** Returns what the cache says about the last thing that changed it, or failed to. */
function describeCache({ history }: SceneRun): string | null {
  const own = history.effects.filter(({ node }) => node === 'cache');
  const last = own.at(-1);
  if (!last || history.outages.some(({ node, from }) => node === 'cache' && from >= last.at)) return null;
  if (last.name === EFFECTS.refused) return 'Set refused';
  if (last.name === EFFECTS.emptied) return 'Expired';
  if (last.name !== EFFECTS.deleted) return null;
  return { entry: 'Deleted', lease: 'Lease cancelled', nothing: 'Delete came' }[String(last.value)] ?? null;
}

function drawCache(run: SceneRun): Mark[] {
  const { at, mark, view, history } = run;
  const node = 'cache';
  const { price = null, lease = null } = getState<CacheState>(run, 'cache') ?? {};
  const fill = getEffects(history, EFFECTS.filled).at(-1);
  const tone = price === null || price === getStoredPrice(view) ? undefined : mark(fill, 'waiting');
  const text = describeCache(run);
  const marks: (Mark | false)[] = [
    tone !== undefined && { type: 'body', node, tone },
    {
      type: 'text',
      node,
      at: at(node, 0, -25),
      text: tone ? 'Cache (stale)' : 'Cache',
      size: 15,
    },
    price === null
      ? {
          type: 'token',
          node,
          at: at(node, 0, text ? 0 : 8),
          text: lease === null ? 'empty' : 'leased',
          look: 'ghost',
          size: 16,
          height: 24,
        }
      : {
          type: 'text',
          node,
          at: at(node, 0, text ? 0 : 8),
          text: formatPrice(price),
          size: 26,
          tone: tone ?? 'stored',
        },
    text !== null && { type: 'text', node, text, size: 14, at: at(node, 0, 25), isLight: true },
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
  const step = 11;
  return [
    { type: 'text', node, at: at(node, 0, -14), text: 'Database', size: 15 },
    {
      type: 'text',
      node,
      at: at(node, 0, 8),
      text: formatPrice(getStoredPrice(view)),
      size: 26,
      tone,
    },
    {
      type: 'dots',
      node,
      at: at(node, (step * (1 - length)) / 2, 28),
      size: step - 2,
      step: [step, 0],
      items: Array.from({ length }, (_, i) => (i < busy ? { tone: 'waiting' } : { look: 'outline' })),
      alt: `${busy} of ${length} queries`,
    },
  ];
}

function drawServer({ at }: SceneRun, node: string, name: string, status: string): Mark[] {
  return [
    { type: 'text', node, at: at(node, 0, -9), text: name, size: 15 },
    { type: 'text', node, at: at(node, 0, 9), text: status, size: 14, isLight: true },
  ];
}

function describeAdmin(run: SceneRun): string {
  const [step] = getState<WriterState>(run, 'writer')?.steps ?? [];
  if (step) return step === 'write' ? 'writing' : 'deleting';
  return run.history.requests.some(({ f, outcome }) => f === 'change' && outcome === 'ok')
    ? 'done'
    : 'server';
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
  size: [422, 256],
  maxBend: 14,

  place: () => ({
    web: { at: [54, 42], shape: 'circle', size: [68, 68] },
    cache: { at: [294, 42], shape: 'box', size: [120, 78] },
    database: { at: [54, 210], shape: 'database', size: [102, 88] },
    admin: { at: [294, 210], shape: 'circle', size: [72, 72] },
  }),

  draw: (run) => [
    ...drawVisitors(run),
    ...drawServer(run, 'web', 'Web', 'server'),
    ...drawCache(run),
    ...drawDatabase(run),
    ...drawServer(run, 'admin', 'Admin', describeAdmin(run)),
    { type: 'person', at: [392, 206], name: 'Sam', mood: 'calm', size: 52 },
    { type: 'text', at: [392, 244], text: 'Sam', size: 15 },
  ],

  drawMessage(message): Token {
    const { kind, body } = asMessage<CacheMessages>(message);
    if ('price' in body) {
      const text = `${kind === 'set' || kind === 'write' ? `${kind} ` : ''}${formatPrice(body.price)}`;
      return { text, tone: body.price === INITIAL_PRICE ? 'waiting' : 'stored', look: 'solid', size: 16 };
    }
    // The later visitors of a crowd have their number at the end of the id.
    if (kind === 'query') return { text: ['query', ...body.id.split('.').slice(1)].join(' '), size: 14 };
    if (kind === 'delete') return { text: kind, look: 'solid', size: 16 };
    if (kind === 'rejected' || kind === 'wait') return { text: kind, tone: 'waiting', size: 14 };
    return { text: kind === 'miss' && body.lease !== null ? 'miss + lease' : kind, size: 15 };
  },

  describeEvent,
};
