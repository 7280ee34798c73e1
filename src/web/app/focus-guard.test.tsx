// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { trackListeners } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { installFocusGuard } from './focus-guard';

test('gives the focus of a removed control to its container, which is no tab stop afterwards', async () => {
  const observe = vi.spyOn(MutationObserver.prototype, 'observe');
  trackListeners(installFocusGuard);
  vi.spyOn(Element.prototype, 'getClientRects').mockImplementation(function (this: Element) {
    return (this.isConnected ? [new DOMRect()] : []) as unknown as DOMRectList;
  });
  document.body.style.visibility = 'visible';
  onTestFinished(() => {
    document.body.removeAttribute('style');
    (observe.mock.contexts[0] as MutationObserver).disconnect();
    vi.restoreAllMocks();
  });
  const page = render(
    <p>
      <button type="button">Go</button>
    </p>,
  );
  page.get('button').focus();
  page.rerender(<p />);
  await expect.poll(() => document.activeElement === page.get('p')).toBe(true);
  page.get('p').blur();
  expect(page.get('p').hasAttribute('tabindex')).toBe(false);
});
