// @vitest-environment happy-dom
/** What a press on "Copy link" comes to: the link, or a sentence that says why there is none. */
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ToastProvider } from '#/ui';
import { ShareMenu } from './ShareMenu';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

let copied: string[] = [];
beforeEach(() => {
  copied = [];
  HTMLElement.prototype.showPopover ??= () => {};
  HTMLElement.prototype.hidePopover ??= () => {};
  vi.stubGlobal('navigator', { clipboard: { writeText: async (text: string) => void copied.push(text) } });
});
afterEach(() => vi.unstubAllGlobals());

/** The words on the page after the link was asked for. */
async function pressed(link: string | null): Promise<string> {
  const page = document.createElement('div');
  document.body.append(page);
  const root = createRoot(page);
  const share = { link: async () => link, embed: async () => link };
  await act(async () =>
    root.render(
      <ToastProvider>
        <ShareMenu share={share} />
      </ToastProvider>,
    ),
  );
  // happy-dom has no popovers; a browser says that one is open by this event.
  const opened = Object.assign(new Event('toggle'), { newState: 'open' });
  await act(async () => void page.querySelector('[popover]')?.dispatchEvent(opened));
  const copy = [...page.querySelectorAll('button')].find((each) => each.textContent?.trim() === 'Copy link');
  await act(async () => copy?.click());
  const words = page.textContent ?? '';
  act(() => root.unmount());
  page.remove();
  return words;
}

it('a run that a link can hold is copied', async () => {
  expect(await pressed('#s=v1.run')).toContain('Link copied.');
  expect(copied).toEqual(['#s=v1.run']);
});

it('a run with more steps than a link can hold says so, and copies nothing', async () => {
  expect(await pressed(null)).toContain('This run has more steps than a link can hold.');
  expect(copied).toEqual([]);
});
