/** Defend: the learner chooses a defence, and the trials attack it. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { DefendPuzzle, NetworkRules, Trial } from '../schema/puzzle';
import { ManualNetwork } from './manual-network';
import { mergeVariants } from './merge-variants';
import { Play } from './play';

export interface Defence {
  /** The form in which it is saved and graded: its options' ids, joined by spaces. */
  readonly id: string;
  /** One for each choice. */
  readonly options: readonly DefendPuzzle['choices'][number]['options'][number][];
}

/** The system as the rules describe it, before any option is chosen. */
const NO_DEFENCE: Defence = { id: '', options: [] };

const toDefence = (options: Defence['options']): Defence => ({
  id: options.map(({ id }) => id).join(' '),
  options,
});

export function listDefences({ choices }: DefendPuzzle): readonly Defence[] {
  return choices
    .reduce<readonly Defence['options'][]>(
      (partial, { options }) => partial.flatMap((chosen) => options.map((option) => [...chosen, option])),
      [[]],
    )
    .map(toDefence);
}

/** Returns "A majority" for one choice, and "Retries: 2 · Timeout: 1 s" for several. */
export const formatDefence = (puzzle: DefendPuzzle, { options }: Defence): string =>
  options
    .map(({ label }, i) =>
      !hasSingleChoice(puzzle) ? `${puzzle.choices[i]?.label.replace(/\?$/, '')}: ${label}` : label,
    )
    .join(' · ');

/** True if one press of a button picks a whole defence. */
export const hasSingleChoice = ({ choices }: DefendPuzzle): boolean =>
  choices.length === 1 && !choices[0]?.isSlider;

export const hasSlider = ({ choices }: DefendPuzzle): boolean => choices.some(({ isSlider }) => isSlider);

/** Returns the defence that is drawn before the learner chooses. */
export function getInitialDefence(puzzle: DefendPuzzle): Defence {
  if (hasSingleChoice(puzzle) && !puzzle.choices[0]?.start) return NO_DEFENCE;
  return toDefence(
    puzzle.choices.flatMap(({ options, start }) => options.find(({ id }) => id === (start ?? id)) ?? []),
  );
}

/** Returns a defence with another option for the choice at an index. */
export const changeDefence = (
  { options }: Defence,
  index: number,
  option: Defence['options'][number],
): Defence => toDefence(options.toSpliced(index, 1, option));

/**
 * Returns the move that saves a try of a defence. In a dilemma, a defence's own id means that the learner has ruled it
 * out, and saying that the goal is impossible rules out all.
 */
export const getTryMove = ({ isDilemma }: DefendPuzzle, { id }: Defence): string =>
  isDilemma ? `try: ${id}` : id;

const getDefenceVariant = (puzzle: DefendPuzzle, defence: Defence): Variant =>
  mergeVariants(puzzle.variant, ...defence.options.map(({ variant }) => variant));

export const getTrialVariant = (puzzle: DefendPuzzle, defence: Defence, trial: Trial): Variant =>
  mergeVariants(getDefenceVariant(puzzle, defence), trial.variant);

export type Attack = Trial & { readonly network: NetworkRules };

export const isAttack = (trial: Trial): trial is Attack => trial.network !== undefined;

/** @throws {SimulationError} If a variant or the opening is invalid. */
export const startAttack = (
  puzzle: DefendPuzzle,
  module: ProtocolModule,
  defence: Defence,
  trial: Attack,
): Play =>
  Play.start(
    new ManualNetwork(puzzle.scenario, module, getTrialVariant(puzzle, defence, trial), trial.network),
  );
