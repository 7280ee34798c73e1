import { expect, it } from 'vitest';
import { parseProgress } from './parse-progress';
import savedProgress from './progress-v2.golden.json';

// The file uses every stored field and answer kind. Never edit it: add a migration instead.
it('loads a version 2 progress export without losing anything', () => {
  expect(parseProgress(JSON.stringify(savedProgress))).toEqual({
    ok: true,
    progress: savedProgress,
    invalidPaths: [],
  });
});
