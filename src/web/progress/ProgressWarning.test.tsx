// @vitest-environment happy-dom
import { expect, it, onTestFinished } from 'vitest';
import { render } from '#/web/ui/render.fixture';
import { ProgressWarning } from './ProgressWarning';
import { healthyStatus, type StorageStatus } from './storage-status';
import { getProgressStore } from './use-progress';

it.each<[Partial<StorageStatus>, string[]]>([
  [{ overflow: 'all', hasRuns: true }, ['Export my progress', 'Delete saved runs']],
  [{ overflow: 'all', hasRuns: false }, ['Export my progress']],
  [{ hasNewerVersion: true, isBlocked: true }, ['Export my progress']],
  [{ parserFailed: true }, ['Export my progress']],
  [{ hasNewerVersion: true, hasRuns: true }, []],
])('offers only the actions that help with %j', (status, labels) => {
  const { store } = getProgressStore();
  const before = store.getState();
  onTestFinished(() => store.setState(before));
  store.setState({ warning: 'A warning', storageStatus: { ...healthyStatus, ...status } });
  const { container: page } = render(<ProgressWarning />);
  expect(Array.from(page.querySelectorAll('button'), ({ textContent }) => textContent)).toEqual(labels);
});
