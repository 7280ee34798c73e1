// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it } from 'vitest';
import { ProgressWarning } from './ProgressWarning';
import { healthyStatus, type StorageStatus } from './storage-status';
import { getProgressStore } from './use-progress';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

it.each<[Partial<StorageStatus>, string[]]>([
  [{ overflow: 'all', hasRuns: true }, ['Export my progress', 'Delete saved runs']],
  [{ overflow: 'all', hasRuns: false }, ['Export my progress']],
  [{ hasNewerVersion: true, isBlocked: true }, ['Export my progress']],
  [{ parserFailed: true }, ['Export my progress']],
  [{ hasNewerVersion: true, hasRuns: true }, []],
])('offers only the actions that help with %j', (status, labels) => {
  getProgressStore().store.setState({ warning: 'A warning', storageStatus: { ...healthyStatus, ...status } });
  const page = document.createElement('div');
  const root = createRoot(page);
  act(() => root.render(<ProgressWarning />));
  expect(Array.from(page.querySelectorAll('button'), ({ textContent }) => textContent)).toEqual(labels);
  act(() => root.unmount());
});
