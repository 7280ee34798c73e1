/** Defend: the learner chooses a design, and the lab is the network. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { DefendPuzzle, NetworkRules, Trial } from '../schema/puzzle';
import { ManualNetwork } from './manual-network';
import { mergeVariants } from './merge-variants';
import { Play } from './play';

export interface Design {
  /** The form in which it is saved and graded: its options' ids, joined by spaces. */
  readonly id: string;
  /** One for each choice. */
  readonly options: readonly DefendPuzzle['choices'][number]['options'][number][];
}

/** The system as the rules describe it, before any option is chosen. */
const UNCHANGED_DESIGN: Design = { id: '', options: [] };

export function listDesigns({ choices }: DefendPuzzle): readonly Design[] {
  return choices
    .reduce<readonly Design['options'][]>(
      (partial, { options }) => partial.flatMap((chosen) => options.map((option) => [...chosen, option])),
      [[]],
    )
    .map((options) => ({ id: options.map(({ id }) => id).join(' '), options }));
}

/** Returns "A majority" for one choice, and "Retries: 2 · Timeout: 1 s" for several. */
export const formatDesign = ({ choices }: DefendPuzzle, { options }: Design): string =>
  options
    .map(({ label }, i) => (choices.length > 1 ? `${choices[i]?.label.replace(/\?$/, '')}: ${label}` : label))
    .join(' · ');

/** Returns the design that is drawn before the learner chooses. Several choices start at their first options. */
export const getInitialDesign = (puzzle: DefendPuzzle): Design =>
  puzzle.choices.length === 1 ? UNCHANGED_DESIGN : (listDesigns(puzzle)[0] as Design);

export const getTrialVariant = (puzzle: DefendPuzzle, design: Design, trial: Trial): Variant =>
  mergeVariants(puzzle.variant, ...design.options.map(({ variant }) => variant), trial.variant);

export type Attack = Trial & { readonly network: NetworkRules };

export const isAttack = (trial: Trial): trial is Attack => trial.network !== undefined;

/** @throws {SimulationError} If a variant or the opening is invalid. */
export const startAttack = (
  puzzle: DefendPuzzle,
  module: ProtocolModule,
  design: Design,
  trial: Attack,
): Play =>
  Play.start(
    new ManualNetwork(puzzle.scenario, module, getTrialVariant(puzzle, design, trial), trial.network),
  );
