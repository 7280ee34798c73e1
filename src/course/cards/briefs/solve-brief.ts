/** Tries every design that a brief's tray and slots allow. */

import { checkDesign } from '#/engine/cards/search/check-design';
import { canonicalJson, formatDigest, SimulationError } from '#/engine/sim';
import { DIGEST_START, hashValue } from '#/engine/sim/trace/digest';
import type { Solution } from '../../puzzles/solution';
import type { Brief, BriefFlow } from '../../schema/puzzle';
import {
  type Arrangement,
  BEGIN,
  COMMIT,
  countFreeSlots,
  formatArrangement,
  getStartArrangement,
  isValidOrder,
  listTray,
} from './arrangement';
import { compileBrief } from './compile-brief';

function listOrders(flow: BriefFlow, prefix: readonly string[] = []): (readonly string[])[] {
  if (countFreeSlots(flow, prefix) < 0) return [];
  const next = listTray(flow, prefix).map(({ id }) => id);
  if (prefix.includes(BEGIN) && !prefix.includes(COMMIT)) next.push(COMMIT);
  const longer = next.flatMap((id) => listOrders(flow, [...prefix, id]));
  return isValidOrder(flow, prefix) ? [prefix, ...longer] : longer;
}

/** Lists all of a brief's designs, the smallest first. */
export function listArrangements(brief: Brief): Arrangement[] {
  let arrangements = [getStartArrangement(brief)];
  for (const [i, flow] of brief.flows.entries())
    if (flow.slots !== undefined)
      arrangements = listOrders(flow).flatMap((order) => arrangements.map((other) => other.with(i, order)));
  return arrangements.sort((a, b) => a.flat().length - b.flat().length);
}

/** @throws {SimulationError} If the search doesn't finish. */
function isHolding(brief: Brief, arrangement: Arrangement): boolean {
  const program = compileBrief(brief, arrangement);
  if (typeof program === 'string') return false;
  const { verdict } = checkDesign(program, { needsMap: false });
  if (verdict === 'too large')
    throw new SimulationError(
      `“${formatArrangement(brief, arrangement)}” is too large. Use fewer users or slots.`,
    );
  return verdict === 'holds';
}

/** Digests the parts of a brief on which its solution depends. */
export function getBriefDigest({ system, flows, promises }: Brief): string {
  const trays = flows.map(({ cards, trigger, words, ...flow }) => [
    flow,
    cards.map(({ text, code, words, ...card }) => card),
  ]);
  return formatDigest(
    hashValue(DIGEST_START, canonicalJson([system, trays, promises.map(({ promise }) => promise)])),
  );
}

/** Computes what `solutions.json` records. Throws like `isHolding`. */
export function solveBrief(brief: Brief): Solution {
  const holding = listArrangements(brief)
    .filter((arrangement) => isHolding(brief, arrangement))
    .map((arrangement) => formatArrangement(brief, arrangement));
  return { digest: getBriefDigest(brief), moves: holding.slice(0, 1), holding };
}
