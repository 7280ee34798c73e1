/** The position of each consistency model in the lattice diagram. */

import { getImpliedModels, implications, type ModelName, modelNames } from '#/engine/checkers';

/** The unconditional implications between adjacent models. */
export const edges: readonly (readonly [stronger: ModelName, weaker: ModelName])[] = implications
  .filter(({ condition }) => condition === null)
  .map(({ stronger, weaker }) => [stronger, weaker] as const);

export interface Position {
  /** The centre, in columns from the left. Must match Lattice.module.css. */
  readonly x: number;
  /** In rows, from the top. */
  readonly y: number;
}

export const ROWS = 7;
export const COLUMNS = 4;

/** Chosen so that no edge passes behind a model. Row 4 is empty, because edges cross there. */
export const positions: Readonly<Record<ModelName, Position>> = {
  linearizable: { x: 2, y: 0 },
  sequential: { x: 2, y: 1 },
  'causal-convergence': { x: 1, y: 2 },
  causal: { x: 3, y: 2 },
  'weak-causal': { x: 2.25, y: 3 },
  pram: { x: 3.5, y: 3 },
  'writes-follow-reads': { x: 0.5, y: 5 },
  'monotonic-reads': { x: 1.5, y: 5 },
  'read-your-writes': { x: 2.5, y: 5 },
  'monotonic-writes': { x: 3.5, y: 5 },
  convergent: { x: 2, y: 6 },
};

export const modelsInReadingOrder: readonly ModelName[] = [...modelNames].sort(
  (a, b) => positions[a].y - positions[b].y || positions[a].x - positions[b].x,
);

/** Returns the models that none of the others implies. */
export const findStrongest = (models: readonly ModelName[]): readonly ModelName[] =>
  models.filter(
    (model) => !models.some((other) => other !== model && getImpliedModels(other).includes(model)),
  );
