// @vitest-environment happy-dom
import { afterEach, assert, beforeEach, expect, test, vi } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/web/pages/lab/load-content';
import { type Rendered, render } from '#/web/ui/render.fixture';
import { EmbedPage } from './EmbedPage';

let page: Rendered;

beforeEach(() => {
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }));
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(800);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(400);
});
afterEach(() => {
  page.unmount();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test.each([
  ['command {"verb":"set","param":"limit","value":1000000000} from 0ms to 0ms', false],
  ['command {"verb":"crash","node":"ZZ","disk":"lost"} from 1ms', false],
  ['command {"verb":"set","param":"limit","value":2} from 0ms to 0ms', true],
])('shows either a bar or a message for %s in its address', async (id, fits) => {
  const scenario = await loadScenario('partial-failure');
  assert(scenario);
  const own = { scenario, module: await loadProtocol(scenario.protocol) };
  const countBars = () => page.container.querySelectorAll('[data-part=fault-bar]').length;
  location.hash = '';
  page = render(<EmbedPage {...own} />);
  const scriptedCount = countBars();
  page.unmount();
  location.hash = `#&move=${encodeURIComponent(id)}`;
  page = render(<EmbedPage {...own} />);
  expect(countBars()).toBe(scriptedCount + Number(fits));
  expect(page.container.textContent.includes('doesn’t fit this system, so it is left out')).toBe(!fits);
});
