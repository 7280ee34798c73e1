// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Player } from '#/player';
import { ManualTicker } from '#/player/manual-ticker.fixture';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario } from '#/scenario/schema/scenario';
import { type Run, RunProvider } from '../../run';
import { sampleScenario } from '../../sample-scenario.fixture';
import { Lanes } from './Lanes';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('rpc');

let unmount = () => {};
afterEach(() => {
  unmount();
  vi.restoreAllMocks();
});

function mounted(scenario: Scenario = sampleScenario, marks?: readonly number[]) {
  const frames = new ManualTicker();
  const run: Player & Run = new Player({ scenario, module, ticker: frames });
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  const page = (
    <RunProvider value={run}>
      <Lanes height={213} marks={marks} />
    </RunProvider>
  );
  act(() => root.render(page));
  unmount = () => {
    act(() => root.unmount());
    container.remove();
    unmount = () => {};
  };
  const one = (selector: string) => container.querySelector(selector) as Element;
  return { run, frames, container, one, page };
}

describe('the lanes of a run', () => {
  it('say what the client knows and what the server did, and nothing that is still to come', () => {
    const { run, container, one } = mounted();
    expect(container.textContent).toContain('waits until 210 ms');
    expect(container.textContent).toContain('nothing yet');
    expect(one('[data-write]')).toBeNull();
    act(() => run.seek(70_000));
    expect(one('[data-write="1"]')?.textContent).toContain('1 charge');
    expect(one('[data-knowledge-gap="open"]')).not.toBeNull();
    expect(container.textContent).toContain('Browser doesn’t know');
    act(() => run.seek(110_000));
    expect(one('[data-known-outcome="ok"]')?.textContent).toContain('receipt');
    expect(one('[data-knowledge-gap="closed"]')).not.toBeNull();
  });

  it('write little with a frame, only what has changed, and ask the page for nothing', () => {
    const { run, frames } = mounted();
    act(() => run.play());
    act(() => frames.next());
    const written: string[] = [];
    const write = Element.prototype.setAttribute;
    vi.spyOn(Element.prototype, 'setAttribute').mockImplementation(function (this: Element, name, value) {
      if (this.getAttribute(name) === value) throw new Error(`${name} is written, and was ${value} already.`);
      written.push(name);
      write.call(this, name, value);
    });
    const asked = [
      vi.spyOn(Element.prototype, 'querySelector'),
      vi.spyOn(Element.prototype, 'querySelectorAll'),
      vi.spyOn(Element.prototype, 'getBoundingClientRect'),
    ];
    const { index } = run.store.getState();
    for (let i = 0; i < 10; i++) frames.next();
    expect(run.store.getState().index).toBe(index);
    // The clip, the line of now, its handle, and one message on its way.
    expect(written).toHaveLength(40);
    for (const spy of asked) expect(spy).not.toHaveBeenCalled();
  });

  it('are moved by the keys of their range, which says the time and what the run has come to', () => {
    const { run, one } = mounted();
    const range = one('input[type="range"]');
    expect(range.getAttribute('aria-valuetext')).toBe(
      '34 milliseconds. The browser has asked for a charge of 10.',
    );
    act(() => {
      range.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    });
    expect(run.store.getState().at).toBe(60_000);
    expect(one('svg').getAttribute('aria-hidden')).toBe('true');
  });

  it('fill the marks of a story that have been passed', () => {
    const { container } = mounted(sampleScenario, [10_000, 60_000, 110_000]);
    const marks = [...container.querySelectorAll('[data-mark]')].map((mark) =>
      mark.getAttribute('data-mark'),
    );
    expect(marks).toEqual(['passed', 'ahead', 'ahead']);
  });

  it('are there without scripts', () => {
    const { page } = mounted();
    expect(renderToString(page)).toContain('waits until 210 ms');
  });
});
