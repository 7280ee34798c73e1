/** The history that the checker starts with: a stale read. */

import { checkHistory, DEFAULT_BUDGET, type History, modelNames } from '#/engine/checkers';
import { createDraft, type Draft } from './editor/draft';
import type { Verdicts } from './verdicts/check-machine';

const staleRead: History = {
  name: 'a stale read',
  initial: 0,
  operations: [
    { process: 'C1', type: 'write', value: 1, start: 1, end: 4, outcome: 'ok' },
    { process: 'C2', type: 'read', value: 1, start: 2, end: 6, outcome: 'ok' },
    { process: 'C1', type: 'write', value: 2, start: 7, end: 10, outcome: 'ok' },
    { process: 'C3', type: 'read', value: 2, start: 8, end: 12, outcome: 'ok' },
    { process: 'C2', type: 'read', value: 1, start: 14, end: 17, outcome: 'ok' },
  ],
};

export const example: Draft = createDraft(staleRead, 'register');

let cached: Verdicts | null = null;

/** Checks the example synchronously, which is fast enough for rendering on the server and the client. */
export function getExampleVerdicts(): Verdicts {
  cached ??= Object.fromEntries(
    modelNames.map((model) => [
      model,
      {
        result: checkHistory(staleRead, example.object, model, { budget: DEFAULT_BUDGET }),
        ids: example.operations.map(({ id }) => id),
      },
    ]),
  );
  return cached;
}
