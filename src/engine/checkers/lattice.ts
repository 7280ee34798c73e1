/**
 * The implications between consistency models: a history that satisfies the stronger model also satisfies the
 * weaker. Only direct edges are listed. `convergent` has none, because it constrains final replica states and
 * not reads.
 */

import { type ModelName, modelNames } from './names';
import type { History } from './operation-history';

/** `one-writer`: no key is written by more than one process. */
export type HistoryCondition = 'one-writer';

export interface Implication {
  readonly stronger: ModelName;
  readonly weaker: ModelName;
  /** Null if the implication is unconditional. */
  readonly condition: HistoryCondition | null;
}

const createImplication = (stronger: ModelName, weaker: ModelName): Implication => ({
  stronger,
  weaker,
  condition: null,
});
const createOneWriterImplication = (stronger: ModelName, weaker: ModelName): Implication => ({
  stronger,
  weaker,
  condition: 'one-writer',
});

/**
 * Ordered from strong to weak. For objects other than read/write registers and key-value stores, only the
 * first applies.
 */
export const implications: readonly Implication[] = [
  createImplication('linearizable', 'sequential'),
  createImplication('sequential', 'causal'),
  createImplication('sequential', 'causal-convergence'),
  createImplication('causal', 'pram'),
  createImplication('causal', 'weak-causal'),
  createImplication('causal-convergence', 'weak-causal'),
  createImplication('causal-convergence', 'monotonic-reads'),
  createImplication('pram', 'read-your-writes'),
  createImplication('pram', 'monotonic-reads'),
  createImplication('pram', 'monotonic-writes'),
  createImplication('weak-causal', 'read-your-writes'),
  createImplication('weak-causal', 'monotonic-writes'),
  createImplication('weak-causal', 'writes-follow-reads'),
  // With one writer, processes cannot disagree on the write order, so the three causal models coincide.
  createOneWriterImplication('weak-causal', 'causal'),
  createOneWriterImplication('weak-causal', 'causal-convergence'),
];

/** Returns the model and all models that it implies under the given conditions, from strong to weak. */
export function getImpliedModels(
  model: ModelName,
  conditions: readonly HistoryCondition[] = [],
): readonly ModelName[] {
  const implied = new Set([model]);
  for (const stronger of implied) {
    for (const { condition, ...edge } of implications) {
      if (edge.stronger === stronger && (condition === null || conditions.includes(condition))) {
        implied.add(edge.weaker);
      }
    }
  }
  return modelNames.filter((name) => implied.has(name));
}

/** Returns the conditions that a history meets. */
export function getConditions({ operations }: History): readonly HistoryCondition[] {
  const writers = new Map<string | undefined, string>();
  for (const { type, key, process, outcome } of operations) {
    if (outcome === 'failed' || type === 'read' || type === 'get') continue;
    if ((writers.get(key) ?? process) !== process) return [];
    writers.set(key, process);
  }
  return ['one-writer'];
}
