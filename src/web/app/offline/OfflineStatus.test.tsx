// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest';
import { startDownloads, useDownload } from '#/web/pages/lesson/lesson-download';
import { clickWhenReady, render } from '#/web/ui/render.fixture';
import { OfflineStatus } from './OfflineStatus';

test('says that a download has stopped, and that the course works offline only once nothing is missing', async () => {
  const missingBytes = [2_000_000, 500_000, 0];
  const requests: unknown[] = [];
  function postMessage({ keep }: { keep: unknown }, [port]: MessagePort[]): void {
    requests.push(keep);
    port?.postMessage(missingBytes.shift());
  }
  Object.defineProperty(navigator, 'serviceWorker', {
    value: { ready: Promise.resolve() },
    configurable: true,
  });
  const registration: { active?: unknown } = { active: { postMessage } };
  onTestFinished(() => {
    delete registration.active;
    Reflect.deleteProperty(navigator, 'serviceWorker');
    useDownload.setState(useDownload.getInitialState());
  });
  const page = render(<OfflineStatus />).container;
  startDownloads(registration as ServiceWorkerRegistration);
  await clickWhenReady('Download the course (2 MB)');
  await expect.poll(() => page.textContent).toContain('The download stopped');
  await clickWhenReady('Download the course (0.5 MB)');
  await expect.poll(() => page.textContent.trim()).toBe('The whole course works offline.');
  expect(requests.slice(1)).toEqual(['all', 'all']);
});
