/** The busy shop over three days. Below it stand each day's release, and what became of its customers. */

import type { Mark, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import { createShopScene, drawPatterns } from './busy-shop-scene';
import type { Report } from './busy-shop-spec';
import { formatCustomer } from './crowd';
import { DAYS, DEFAULT_PARAMS, SHOP_DAY_US } from './params';
import type { Order } from './types';

const SIZE = [420, 212] as const;
const CUSTOMERS_PER_DAY = SHOP_DAY_US / DEFAULT_PARAMS.purchaseIntervalUs;
const PATTERN_BY_PARAM: Readonly<Record<string, string>> = {
  timeouts: 'timeout',
  deduplicates: 'key',
  tries: 'retry',
};

/** Lists the patterns that were released before a time, oldest first. */
function listPatterns({ getRecentEntries, now }: SceneRun, beforeUs: number): readonly string[] {
  const patterns = getRecentEntries(now + 1).flatMap((entry) =>
    entry.type === 'command' && entry.command.verb === 'set' && entry.at < beforeUs
      ? (PATTERN_BY_PARAM[entry.command.param] ?? [])
      : [],
  );
  return [...new Set(patterns)];
}

interface Fate {
  readonly kind: (typeof FATES_BY_HARM)[number];
  readonly tone: SceneTone;
}
const FATES_BY_HARM = ['paid again', 'no parcel', 'no answer', 'error', 'served'] as const;

/** Returns what became of a customer, or null if they haven't ordered, or have only just ordered. */
function getFate(
  { history, mark, now, hasEnded }: SceneRun,
  { involved }: Report,
  buyer: number,
): Fate | null {
  const request = history.requests.find(({ id }) => id === buyer);
  if (!request) return null;
  const isOwn = ({ value }: { readonly value: Order }) => value.from === formatCustomer(buyer);
  if (getEffects<Order>(history, 'charges').filter(isOwn).length > 1)
    return { kind: 'paid again', tone: mark(involved.wrongCharges, 'failed' as const) };
  const unshipped = hasEnded && involved.unshipped.find(isOwn);
  if (unshipped) return { kind: 'no parcel', tone: mark(unshipped, 'failed' as const) };
  if (request.outcome === 'ok') return { kind: 'served', tone: 'ok' };
  if (request.outcome === 'failed') return { kind: 'error', tone: 'failed' };
  const isOverdue = now > buyer * DEFAULT_PARAMS.purchaseIntervalUs + 1.5 * DEFAULT_PARAMS.timeoutUs;
  return isOverdue ? { kind: 'no answer', tone: mark(request, 'waiting' as const) } : null;
}

function drawDay(run: SceneRun, report: Report, name: string, day: number): Mark[] {
  const width = SIZE[0] / DAYS.length;
  const x = width * (day + 0.5);
  const fates = Array.from({ length: CUSTOMERS_PER_DAY }, (_, i) =>
    getFate(run, report, day * CUSTOMERS_PER_DAY + i),
  );
  const release = listPatterns(run, (day + 1) * SHOP_DAY_US)[listPatterns(run, day * SHOP_DAY_US).length];
  const marks: Mark[] = [
    {
      type: 'text',
      at: [x, 180],
      text: release ? `${name}: ${release}` : name,
      size: 15,
      isLight: true,
    },
    ...(day > 0
      ? [
          {
            type: 'token',
            at: [x - width / 2, 191],
            width: 1.5,
            height: 40,
            look: 'solid',
          } as const,
        ]
      : []),
  ];
  const [worst] = FATES_BY_HARM.flatMap((kind) => fates.find((fate) => fate?.kind === kind) ?? []);
  if (!worst) return marks;
  const count = fates.filter((fate) => fate?.kind === worst.kind).length;
  const text = worst.kind === 'error' ? formatCount(count, 'error') : `${count} ${worst.kind}`;
  const look = worst.kind === 'served' || worst.kind === 'error' ? 'tint' : 'solid';
  return [
    ...marks,
    {
      type: 'token',
      at: [x, 200],
      text,
      tone: worst.tone,
      look,
      size: 15,
      width: 112,
      height: 20,
    },
  ];
}

export const releasesScene: Scene = {
  ...createShopScene((run, report) => [
    ...drawPatterns(run),
    ...DAYS.flatMap((name, day) => drawDay(run, report, name, day)),
  ]),
  size: SIZE,
};
