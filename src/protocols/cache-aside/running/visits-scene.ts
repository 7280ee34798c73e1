/** The price in the database, its copy in the cache, and what the latest visitor saw. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { type RunningSystem, STATUS_TONES } from '#/engine/running/running-system';
import type { CacheState } from '../cache';
import type { DatabaseState } from '../database';
import { drawPriceTag } from '../scene';
import { getStoredPrice } from '../spec';
import { type CacheMessages, formatPrice } from '../types';
import type { VisitFacts } from './visits-judge';

const EMPTY_TEXTS: Partial<Record<VisitFacts['cache'], string>> = {
  expiry: 'expired',
  delete: 'deleted',
  refusal: 'refused',
};

function drawCache({ cache }: VisitFacts, { view, at }: SceneRun): Mark[] {
  const node = 'cache';
  const { price = null, lease = null } = getNodeState<CacheState>(getRoleNodes(view, node)[0]) ?? {};
  const isOld = price !== null && price !== getStoredPrice(view);
  const text = lease === null ? (EMPTY_TEXTS[cache] ?? 'empty') : 'leased';
  const slot = at(node, 22, 0);
  const contents: Mark[] =
    price === null
      ? [{ type: 'text', node, at: slot, text, size: 15, tone: 'plain' }]
      : drawPriceTag(node, slot, price, isOld ? 'failed' : 'stored');
  return [{ type: 'text', node, at: at(node, -36, 0), text: 'Cache', size: 15 }, ...contents];
}

function drawDatabase({ view, at, params }: SceneRun): Mark[] {
  const node = 'database';
  const busy = getNodeState<DatabaseState>(getRoleNodes(view, node)[0])?.running.length ?? 0;
  const length = Number(params.connections);
  return [
    {
      type: 'text',
      node,
      at: at(node, -32, 4),
      text: 'Database',
      size: 14,
      alt: `Database, ${busy} queries`,
    },
    ...drawPriceTag(node, at(node, 34, 8), getStoredPrice(view), 'stored'),
    {
      type: 'dots',
      node,
      at: at(node, 7 * (1 - length) - 32, 20),
      size: 10,
      step: [14, 0],
      items: Array.from({ length }, (_, index) => (index < busy ? { tone: 'waiting' } : { look: 'tint' })),
    },
  ];
}

function drawPeople({ latest }: VisitFacts, { at }: SceneRun): Mark[] {
  const price = latest?.price;
  return [
    { type: 'text', node: 'web', at: at('web'), text: 'Web', size: 15 },
    { type: 'text', node: 'admin', at: at('admin'), text: 'Admin', size: 15 },
    { type: 'person', at: at('admin', 0, 46), name: 'Sam', mood: 'calm', size: 40 },
    { type: 'text', at: at('admin', 0, 78), text: 'Sam', size: 14 },
    { type: 'person', at: at('web', 0, 46), name: 'Ann', mood: price ? 'calm' : 'annoyed', size: 40 },
    {
      type: 'text',
      at: at('web', 0, 78),
      text: price === undefined ? 'no price' : `saw ${formatPrice(price)}`,
      size: 14,
      tone: STATUS_TONES[latest?.status ?? 'error'],
    },
  ];
}

export const visitsScene: RunningSystem<VisitFacts>['scene'] = {
  size: [380, 188],
  place: () => ({
    web: { at: [32, 92], shape: 'box', size: [56, 40] },
    cache: { at: [190, 25], shape: 'box', size: [128, 42] },
    database: { at: [190, 150], shape: 'database', size: [140, 66] },
    admin: { at: [346, 92], shape: 'box', size: [60, 40] },
  }),
  draw: (facts, run) => [...drawPeople(facts, run), ...drawCache(facts, run), ...drawDatabase(run)],
  drawMessage(message) {
    const { kind, body } = asMessage<CacheMessages>(message);
    if ('price' in body) {
      const prefix = kind === 'set' || kind === 'write' ? `${kind} ` : '';
      return { text: prefix + formatPrice(body.price), tone: 'stored', size: 14 };
    }
    if (kind === 'written' || kind === 'deleted') return { tone: 'ok' };
    if (kind === 'rejected' || kind === 'wait') return { text: kind, tone: 'waiting', size: 14 };
    return { text: kind, size: 14 };
  },
};
