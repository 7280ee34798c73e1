// @vitest-environment happy-dom
import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { clickButtons, render } from '#/web/ui/render.fixture';
import { markHydrated } from '../deferred-hydration';
import { dismissUpdate, registerServiceWorker } from './app-update';
import { UpdateNotice } from './UpdateNotice';

/** @param hasController False on a first visit. */
async function open(hasController: boolean, isWaiting = false) {
  stubBrowser();
  const worker = Object.assign(new EventTarget(), { state: 'installed', postMessage: vi.fn() });
  const registration = Object.assign(new EventTarget(), {
    installing: worker,
    waiting: isWaiting ? worker : null,
    update: vi.fn(async () => {}),
  });
  const container = Object.assign(new EventTarget(), {
    controller: hasController ? {} : null,
    ready: new Promise(() => {}),
    register: async () => registration,
  });
  Object.defineProperty(navigator, 'serviceWorker', { value: container, configurable: true });
  onTestFinished(() => {
    Reflect.deleteProperty(navigator, 'serviceWorker');
    dismissUpdate();
  });
  const page = render(<UpdateNotice />).container;
  markHydrated();
  await act(() => registerServiceWorker('/'));
  const dispatch = (target: EventTarget, type: string) =>
    act(() => void target.dispatchEvent(new Event(type)));
  return {
    page,
    reload: vi.spyOn(location, 'reload').mockImplementation(() => {}),
    checkForUpdate: registration.update,
    isActivated: () => worker.postMessage.mock.calls.some(([message]) => message.type === 'SKIP_WAITING'),
    install(): void {
      dispatch(registration, 'updatefound');
      dispatch(worker, 'statechange');
    },
    takeControl: () => dispatch(container, 'controllerchange'),
  };
}

test('takes the first service worker for no update', async () => {
  const { page, reload, install, takeControl } = await open(false);
  install();
  takeControl();
  expect([page.textContent, reload.mock.calls]).toEqual(['', []]);
});

test('lets an update wait for consent, and reloads once it has taken control', async () => {
  const { page, reload, isActivated, install, takeControl } = await open(true);
  install();
  expect(page.textContent).toContain('A new version is ready');
  expect(isActivated()).toBe(false);
  clickButtons('Update');
  await expect.poll(isActivated).toBe(true);
  expect(reload).not.toHaveBeenCalled();
  takeControl();
  expect(reload).toHaveBeenCalledOnce();
});

test('comes back after Dismiss if another tab updates, and reloads only when asked', async () => {
  const { page, reload, takeControl } = await open(true, true);
  clickButtons('Dismiss');
  expect(page.textContent).toBe('');
  takeControl();
  expect(reload).not.toHaveBeenCalled();
  clickButtons('Reload this page');
  expect(reload).toHaveBeenCalledOnce();
});

test('checks for an update when the learner returns to the tab', async () => {
  const { checkForUpdate } = await open(true);
  document.dispatchEvent(new Event('visibilitychange'));
  expect(checkForUpdate).toHaveBeenCalledOnce();
});
