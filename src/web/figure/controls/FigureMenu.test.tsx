// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';
import { ToastProvider } from '#/web/ui';
import { RunProvider } from '../run';
import { sampleScenario as scenario } from '../sample-scenario.fixture';
import { FigureMenu } from './FigureMenu';
import { selectMenuItem } from './menu.fixture';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

let copied: string[] = [];
beforeEach(() => {
  copied = [];
  vi.stubGlobal('navigator', { clipboard: { writeText: async (text: string) => void copied.push(text) } });
});
afterEach(() => vi.unstubAllGlobals());

/** Clicks "Copy link" and returns the text of the page. */
async function clickCopyLink(link: string | null): Promise<string> {
  const page = document.createElement('div');
  document.body.append(page);
  const root = createRoot(page);
  const run = new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: nullTicker });
  const share = { createLink: async () => link, createEmbedCode: async () => link };
  await act(async () =>
    root.render(
      <ToastProvider>
        <RunProvider value={run}>
          <FigureMenu share={share} />
        </RunProvider>
      </ToastProvider>,
    ),
  );
  selectMenuItem(page, 'Copy link');
  await act(async () => {});
  const text = page.textContent ?? '';
  act(() => root.unmount());
  page.remove();
  return text;
}

it('copies the link', async () => {
  expect(await clickCopyLink('#s=v2.run')).toContain('Link copied.');
  expect(copied).toEqual(['#s=v2.run']);
});

it('shows an error and copies nothing if the run is too long for a link', async () => {
  expect(await clickCopyLink(null)).toContain('This run is too long for a link.');
  expect(copied).toEqual([]);
});
