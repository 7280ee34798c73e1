/** Defend: the learner chooses a design, and the trials attack it. */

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

const toDesign = (options: Design['options']): Design => ({
  id: options.map(({ id }) => id).join(' '),
  options,
});

export function listDesigns({ choices }: DefendPuzzle): readonly Design[] {
  return choices
    .reduce<readonly Design['options'][]>(
      (partial, { options }) => partial.flatMap((chosen) => options.map((option) => [...chosen, option])),
      [[]],
    )
    .map(toDesign);
}

/** Returns "A majority" for one choice, and "Retries: 2 · Timeout: 1 s" for several. */
export const formatDesign = (puzzle: DefendPuzzle, { options }: Design): string =>
  options
    .map(({ label }, i) =>
      !hasSingleChoice(puzzle) ? `${puzzle.choices[i]?.label.replace(/\?$/, '')}: ${label}` : label,
    )
    .join(' · ');

/** True if one press of a button picks a whole design. */
export const hasSingleChoice = ({ choices }: DefendPuzzle): boolean =>
  choices.length === 1 && !choices[0]?.isSlider;

export const hasSlider = ({ choices }: DefendPuzzle): boolean => choices.some(({ isSlider }) => isSlider);

/** Returns the design that is drawn before the learner chooses. */
export function getInitialDesign(puzzle: DefendPuzzle): Design {
  if (hasSingleChoice(puzzle) && !puzzle.choices[0]?.start) return UNCHANGED_DESIGN;
  return toDesign(
    puzzle.choices.flatMap(({ options, start }) => options.find(({ id }) => id === (start ?? id)) ?? []),
  );
}

/** Returns a design with another option for the choice at an index. */
export const changeDesign = ({ options }: Design, index: number, option: Design['options'][number]): Design =>
  toDesign(options.toSpliced(index, 1, option));

/**
 * Returns the move that saves a try of a design. In a dilemma, a design's own id means that the learner has ruled it
 * out, and saying that the goal is impossible rules out all.
 */
export const getTryMove = ({ isDilemma }: DefendPuzzle, { id }: Design): string =>
  isDilemma ? `try: ${id}` : id;

export const getDesignVariant = (puzzle: DefendPuzzle, design: Design): Variant =>
  mergeVariants(puzzle.variant, ...design.options.map(({ variant }) => variant));

export const getTrialVariant = (puzzle: DefendPuzzle, design: Design, trial: Trial): Variant =>
  mergeVariants(getDesignVariant(puzzle, design), trial.variant);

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
