import { expect, it } from 'vitest';
import savedProgress from './progress-v2.golden.json';
import { readProgress } from './reading';

// The file uses every stored field and answer kind. Never edit it: add a migration instead.
it('loads a version 2 progress export without losing anything', () => {
  expect(readProgress(JSON.stringify(savedProgress))).toEqual({
    ok: true,
    progress: savedProgress,
    lost: [],
  });
});
