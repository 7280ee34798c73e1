/** Proving a grid: every cell is decided, and the best choices are those that the claim names. */

import { type Choice, choicesOf, Grid } from '../grid';
import type { Claim } from '../schema/claim';
import type { Lab } from './lab';
import { type Finding, unless } from './verdict';

type GridClaim = Extract<Claim, { kind: 'grid' }>;

const named = (choice: Choice): string => choice.join(', ') || 'none';

export function proveGrid({ scenario, module }: Lab, claim: GridClaim): Finding {
  const grid = new Grid(scenario, module, claim);
  const met = choicesOf(claim.switches).map((choice) => ({ choice, worlds: grid.met(choice) }));
  const of = (size: number) => met.filter(({ choice }) => choice.length === size);
  const most = (size: number) => Math.max(...of(size).map(({ worlds }) => worlds));
  const best = Array.from({ length: claim.switches.length + 1 }, (_, size) => most(size));
  const { length } = claim.choice;
  const winners = of(length).filter(({ worlds }) => worlds === best[length]);
  const isOnlyWinner =
    winners.length === 1 && winners[0]?.choice.every((id) => claim.choice.includes(id)) === true;
  const wrong = [
    ...(best.join() === claim.best.join() ? [] : [`The best choices are met in ${best.join(', ')} worlds.`]),
    ...(isOnlyWinner
      ? []
      : [`Of ${length} switches, these do best: ${winners.map(({ choice }) => named(choice)).join('; ')}.`]),
  ];
  const cells = met.length * claim.worlds.values.length;
  return unless(
    wrong,
    `${grid.runs} runs decide ${cells} cells. From no switch to all of them, the best choices are met in ${best.join(', ')} of ${claim.worlds.values.length} worlds.`,
  );
}
