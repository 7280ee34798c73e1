/** The scene of a price change: the price in the cache, the price in the database, and what each visitor saw. */

import type { Mark, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { RequestRecord } from '#/engine/sim';
import type { CacheState } from './cache';
import type { DatabaseState } from './database';
import { findOutdatedReads, getCachedPrice, getReads, getStoredPrice } from './spec';
import { type CacheMessages, EFFECTS, formatPrice } from './types';
import type { WriterState } from './writer';

const getState = <State>({ view }: SceneRun, role: string) =>
  getNodeState<State>(getRoleNodes(view, role)[0]);

function drawAnswer({ mark, hasEnded, history }: SceneRun, read: RequestRecord): Token {
  const { outcome, observation } = read;
  if (outcome === 'open' && !hasEnded) return { text: '…' };
  if (outcome !== 'ok')
    return { text: outcome === 'failed' ? 'error' : 'none', tone: 'waiting', look: 'ghost' };
  const text = formatPrice(Number(observation?.value));
  const isOld = findOutdatedReads(history).includes(read);
  const tone = mark(read, isOld ? 'waiting' : 'stored');
  if (tone === 'wrong') return { text, tone, look: 'solid' };
  return { text, tone, look: isOld ? 'tint' : 'outline' };
}

/** Draws what each visitor saw. A small crowd has room for faces. */
function drawVisitors(run: SceneRun): Mark[] {
  const { pick, history } = run;
  // A crowd that the web server hasn't started is still one request.
  const reads = getReads(history).flatMap((read) =>
    read.f === 'crowd' && read.id === null
      ? Array.from({ length: Number(run.params.crowdSize) }, () => read)
      : read,
  );
  const isSmall = reads.length <= 6;
  const columns = isSmall ? pick(1, 3) : pick(3, 7);
  const [width, height] = isSmall ? pick([96, 38], [84, 29]) : [46, pick(30, 21)];
  const [left, top] = pick(
    [80 - ((columns - 1) * (width + 4)) / 2, 92],
    [isSmall ? 126 : 30, isSmall ? 22 : 32],
  );
  // An old price isn't stale for a visitor who asked before the change.
  const oldReads = reads.filter(
    ({ outcome, observation }) => outcome === 'ok' && observation?.value !== getStoredPrice(run.view),
  );
  const earlyRead = findOutdatedReads(history).length === 0 ? oldReads[0] : undefined;
  const notes: Mark[] = earlyRead
    ? [
        {
          type: 'text',
          text: `${formatPrice(Number(earlyRead.observation?.value))}: asked earlier`,
          at: pick<Point>([isSmall ? 134 : 160, 92], isSmall ? [84, 78] : [8, 10]),
          align: 'start',
          size: 14,
          isLight: true,
        },
      ]
    : [];
  const label = { type: 'text', text: 'Visitors see', size: pick(17, 14) } as const;
  return [
    { ...label, at: pick<Point>([80, 52], isSmall ? [40, 22] : [180, 10]) },
    ...notes,
    ...reads.map(
      (read, i): Mark => ({
        type: 'token',
        width,
        height,
        size: isSmall ? pick(19, 16) : 14,
        glyph: isSmall ? 'user' : undefined,
        at: [left + (i % columns) * (width + 4), top + Math.floor(i / columns) * (height + pick(6, 2))],
        ...drawAnswer(run, read),
      }),
    ),
  ];
}

/** Returns what the cache says about the last thing that changed it, or failed to. */
function describeCache({ history }: SceneRun): string | null {
  const own = history.effects.filter(({ node }) => node === 'cache');
  const last = own.at(-1);
  if (!last || history.outages.some(({ node, from }) => node === 'cache' && from >= last.at)) return null;
  if (last.name === EFFECTS.refused) return 'Refused: old lease';
  if (last.name === EFFECTS.emptied) return 'Expired';
  if (last.name !== EFFECTS.deleted) return null;
  return (
    { entry: 'Deleted', lease: 'Lease cancelled', nothing: 'Nothing to delete' }[String(last.value)] ?? null
  );
}

function drawCache(run: SceneRun): Mark[] {
  const { at, pick, mark, view, history } = run;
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
      at: at(node, 0, pick(-34, -26)),
      text: tone ? 'Cache (stale)' : 'Cache',
      size: pick(19, 16),
    },
    price === null
      ? {
          type: 'token',
          node,
          at: at(node, 0, 14),
          text: lease === null ? 'empty' : 'leased',
          look: 'ghost',
          size: 19,
        }
      : {
          type: 'text',
          node,
          at: at(node, 0, 14),
          text: formatPrice(price),
          size: pick(48, 40),
          tone: tone ?? 'stored',
        },
    text !== null && {
      type: 'token',
      node,
      text,
      tail: at(node),
      size: pick(17, 14),
      ...pick(
        { at: at(node, 90, -8), align: 'start' } as const,
        { at: at(node, -22, 66), align: 'end' } as const,
      ),
    },
  ];
  return marks.filter((shown) => shown !== false);
}

function drawDatabase(run: SceneRun): Mark[] {
  const { at, pick, mark, view, history, params } = run;
  const node = 'database';
  const busy = getState<DatabaseState>(run, 'database')?.running.length ?? 0;
  const length = Number(params.connections);
  const tone = mark(
    history.requests.filter(({ f }) => f === 'change'),
    'stored',
  );
  const step = pick(15, 13);
  return [
    { type: 'text', node, at: at(node, 0, pick(-34, -28)), text: 'Database', size: pick(19, 16) },
    {
      type: 'text',
      node,
      at: at(node, 0, 2),
      text: formatPrice(getStoredPrice(view)),
      size: pick(46, 36),
      tone,
    },
    {
      type: 'dots',
      node,
      at: at(node, (step * (1 - length)) / 2, pick(35, 29)),
      size: step - 2,
      step: [step, 0],
      items: Array.from({ length }, (_, i) => (i < busy ? { tone: 'waiting' } : { look: 'outline' })),
      alt: `${busy} of ${length}`,
    },
    { type: 'text', node, at: at(node, 0, pick(54, 46)), text: 'queries', size: 14, isLight: true },
  ];
}

function drawServer({ at, pick }: SceneRun, node: string, name: string, status: string): Mark[] {
  return [
    { type: 'text', node, at: at(node, 0, -12), text: name, size: pick(19, 16) },
    { type: 'text', node, at: at(node, 0, 14), text: status, size: pick(16, 14), isLight: true },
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
  place: (pick) => ({
    web: { at: pick([222, 190], [62, 146]), shape: 'circle', size: pick([104, 104], [84, 84]) },
    cache: { at: pick([462, 66], [294, 146]), shape: 'box', size: pick([152, 116], [120, 92]) },
    database: { at: pick([462, 296], [62, 334]), shape: 'database', size: pick([152, 152], [120, 126]) },
    admin: { at: pick([702, 190], [294, 334]), shape: 'circle', size: pick([104, 104], [84, 84]) },
  }),

  draw: (run) => [
    ...drawVisitors(run),
    ...drawServer(run, 'web', 'Web', 'server'),
    ...drawCache(run),
    ...drawDatabase(run),
    ...drawServer(run, 'admin', 'Admin', describeAdmin(run)),
  ],

  drawMessage(message): Token {
    const { kind, body } = asMessage<CacheMessages>(message);
    if ('price' in body) {
      const text = `${kind === 'set' || kind === 'write' ? `${kind} ` : ''}${formatPrice(body.price)}`;
      return { text, tone: 'stored', look: 'solid', size: kind === 'hit' ? 15 : 18 };
    }
    if (kind === 'delete') return { text: kind, look: 'solid', size: 18 };
    if (kind === 'rejected' || kind === 'wait') return { text: kind, tone: 'waiting', size: 14 };
    return { text: kind === 'miss' && body.lease !== null ? 'miss + lease' : kind, size: 15 };
  },

  describeEvent,
};
