// @vitest-environment happy-dom
import { act } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import cascadingHighLoadData from '#/protocols/cascade/scenarios/cascading-high-load';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';

import { selectMenuItem } from './controls/menu.fixture';
import { preloadDetails } from './details/LazyDetails';
import { Figure } from './Figure';
import { formatTime } from './format/time';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const scenario = schema.parse(cascadingHighLoadData) as Scenario;
const module = await loadProtocol(scenario.protocol);

const ticker = new ManualTicker();
function advanceFrames(count: number): void {
  for (let i = 0; i < count && ticker.isPending; i++) act(() => ticker.next());
}

let unmount = () => {};
afterEach(() => unmount());
beforeEach(() => {
  HTMLElement.prototype.showPopover ??= () => {};
  HTMLElement.prototype.hidePopover ??= () => {};
});

async function mount(): Promise<{ run: Player; container: HTMLElement; hydrationErrors: unknown[] }> {
  // Retain less than a second of the trace, so that earlier entries are evicted.
  const run: Player = new Player({ scenario, module, ticker, opening: { atUs: 0 }, traceWindow: 300 });
  await run.loadMetrics();
  await preloadDetails();
  const container = document.createElement('div');
  container.innerHTML = renderToString(<Figure run={run} />);
  document.body.append(container);
  const hydrationErrors: unknown[] = [];
  let root: ReturnType<typeof hydrateRoot> | undefined;
  await act(async () => {
    root = hydrateRoot(container, <Figure run={run} />, {
      onRecoverableError: (error) => hydrationErrors.push(error),
    });
  });
  unmount = () => {
    act(() => root?.unmount());
    container.remove();
  };
  return { run, container, hydrationErrors };
}

const clickButton = (container: Element, name: string) => {
  const button = [...container.querySelectorAll('button')].find((b) => b.textContent?.trim() === name);
  if (!button) throw new Error(`No button is called ${name}.`);
  act(() => button.click());
};
const getPartText = (container: Element, name: string) =>
  container.querySelector(`[data-part=${name}]`)?.textContent ?? '';

test('says that a long seek is running, and lets the user stop it', async () => {
  const { run, container, hydrationErrors } = await mount();
  expect(hydrationErrors).toEqual([]);
  act(() => run.seek(20_000_000));
  expect(getPartText(container, 'result')).toContain('Running…');
  advanceFrames(12);
  const reachedUs = run.now();
  expect(reachedUs).toBeGreaterThan(0);
  expect(reachedUs).toBeLessThan(20_000_000);
  act(() => run.toggle());
  expect(getPartText(container, 'result')).not.toContain('Running…');
  expect(run.now()).toBeGreaterThanOrEqual(Math.floor(reachedUs));
  expect(run.store.getState().mode).toBe('paused');
  advanceFrames(5);
  expect(run.now()).toBe(run.store.getState().at);
});

test('says which entries were evicted', async () => {
  const { run, container } = await mount();
  act(() => run.play());
  advanceFrames(90);
  act(() => run.pause());
  selectMenuItem(container, 'Details');
  clickButton(container, 'Events');
  while (getPartText(container, 'log').includes('Show earlier')) clickButton(container, 'Show earlier');
  const [first] = run.trace();
  expect(first?.id).toBeGreaterThan(0);
  expect(getPartText(container, 'log')).toContain(
    `What came before ${formatTime(first?.at ?? 0)} is no longer kept.`,
  );
});
