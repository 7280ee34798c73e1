// @vitest-environment happy-dom

import { act, Profiler } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { seekToEnd } from '#/web/player/seek-to-end.fixture';

import { selectMenuItem } from './controls/menu.fixture';
import { preloadDetails } from './details/LazyDetails';
import { Figure } from './Figure';
import type { FigureProps } from './figure-props';
import type { Run } from './run';
import { sampleScenario } from './sample-scenario.fixture';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('rpc');
await preloadDetails();
const bothDirections = [
  { from: 'browser', to: 'payment' },
  { from: 'payment', to: 'browser' },
];

/** The playhead. Knobs are range inputs too. */
const PLAYHEAD = 'input[type=range][aria-label=Time]';

const ticker = new ManualTicker();
const createPlayer = (scenario = sampleScenario) => new Player({ scenario, module, ticker });

let unmount = () => {};
afterEach(() => unmount());
beforeEach(() => {
  // happy-dom has no popovers.
  HTMLElement.prototype.showPopover ??= () => {};
  HTMLElement.prototype.hidePopover ??= () => {};
});

function mount(run: Run, props: Partial<FigureProps> = {}, onRender: () => void = () => {}) {
  const page = (
    <Profiler id="figure" onRender={onRender}>
      <Figure run={run} {...props} />
    </Profiler>
  );
  const container = document.createElement('div');
  container.innerHTML = renderToString(page);
  document.body.append(container);
  const hydrationErrors: unknown[] = [];
  let root: ReturnType<typeof hydrateRoot> | undefined;
  act(() => {
    root = hydrateRoot(container, page, { onRecoverableError: (error) => hydrationErrors.push(error) });
  });
  unmount = () => {
    act(() => root?.unmount());
    container.remove();
    unmount = () => {};
  };
  const query = <E extends Element = HTMLElement>(selector: string): E => {
    const found = container.querySelector<E>(selector);
    if (!found) throw new Error(`Nothing matches ${selector}.`);
    return found;
  };
  const button = (name: string) => {
    const found = [...container.querySelectorAll('button')].find(
      (b) => (b.getAttribute('aria-label') ?? b.textContent ?? '').trim() === name,
    );
    if (!found) throw new Error(`No button is called ${name}.`);
    return found;
  };
  const press = (element: Element, key: string, extra: object = {}) =>
    act(() => {
      element.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...extra }));
    });
  const click = (element: HTMLElement) => act(() => element.click());
  const openDetails = (section: string) => {
    selectMenuItem(container, 'Details');
    click(button(section));
  };
  return { container, hydrationErrors, query, button, press, click, openDetails };
}

describe('Figure', () => {
  test('renders on the server without inline styles and hydrates without errors', () => {
    for (const size of ['small', 'lesson', 'lab'] as const) {
      const { container, hydrationErrors } = mount(createPlayer(), { size });
      expect(hydrationErrors).toEqual([]);
      const html = renderToString(<Figure run={createPlayer()} size={size} />);
      expect(html).not.toMatch(/\sstyle=/);
      expect(html).toContain('charge 10');
      expect(container.querySelectorAll('[data-part=play]')).toHaveLength(1);
      unmount();
    }
  });

  test('renders only at events while it plays', () => {
    const run = createPlayer();
    let renders = 0;
    mount(run, {}, () => renders++);
    act(() => run.play());
    act(() => ticker.next());
    const eventFrames: boolean[] = [];
    for (let frame = 0; frame < 40; frame++) {
      const { index } = run.store.getState();
      renders = 0;
      act(() => ticker.next());
      eventFrames.push(run.store.getState().index !== index);
      expect(renders > 0).toBe(eventFrames.at(-1));
    }
    expect(eventFrames).toContain(true);
  });

  test('omits hidden parts, and fault controls when locked', () => {
    const { container, openDetails } = mount(createPlayer(), { locked: true, hide: ['timeline', 'log'] });
    openDetails('State');
    expect(container.querySelector('[data-part=timeline]')).toBeNull();
    expect(container.textContent).not.toContain('Cut the link');
    expect(container.textContent).not.toContain('Make it fail');
    expect([...container.querySelectorAll('[role=tab]')].map((tab) => tab.textContent)).toEqual([
      'State',
      'Checks',
    ]);
    expect(container.querySelector('[data-control=Crash], [data-target]')).toBeNull();
  });
});

describe('playback controls', () => {
  test('step, play and pause, and show the current time', () => {
    const run = createPlayer();
    const { query, button, click } = mount(run);
    const range = query<HTMLInputElement>(PLAYHEAD);
    expect(range.getAttribute('aria-valuetext')).toBe('34 milliseconds');
    click(button('Step'));
    expect(query('[data-part=clock]').textContent).toBe('60 ms');
    click(button('Back'));
    expect(run.now()).toBe(10_000);
    click(button('Play'));
    expect(run.store.getState().mode).toBe('playing');
    click(button('Pause'));
    expect(run.store.getState().mode).toBe('paused');
  });

  test('seek when the playhead is dragged', () => {
    const run = createPlayer();
    const { query } = mount(run);
    const range = query<HTMLInputElement>(PLAYHEAD);
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    act(() => {
      setValue?.call(range, '250');
      range.dispatchEvent(new Event('input', { bubbles: true }));
    });
    expect(run.now()).toBe(run.timeScale().end / 2);
  });

  test('handle shortcuts only inside the figure', () => {
    const run = createPlayer();
    const { query, press, button } = mount(run);
    press(document.body, 'ArrowRight');
    expect(run.now()).toBe(34_000);
    press(query('[data-part=figure]'), 'ArrowRight');
    expect(run.now()).toBe(60_000);
    press(button('Back'), ' ');
    expect(run.store.getState().mode).toBe('paused');
    press(query('[data-part=figure]'), ' ');
    expect(run.store.getState().mode).toBe('playing');
    act(() => run.pause());
    act(() => void run.dispatch({ verb: 'cut', links: bothDirections } as never));
    press(query('[data-part=figure]'), 'z', { ctrlKey: true });
    expect(run.view().links.some((l) => l.cut)).toBe(false);
  });
});

describe('settings', () => {
  function drag(slider: HTMLInputElement, value: string, type: 'input' | 'change') {
    act(() => {
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(slider, value);
      slider.dispatchEvent(new Event(type, { bubbles: true }));
    });
  }
  const SLIDER = '[data-part=primary-controls] input[type=range]';

  test('show the result while a slider is dragged, and play the try when it is released', () => {
    const run = createPlayer();
    const slider = mount(run).query<HTMLInputElement>(SLIDER);
    drag(slider, slider.max, 'input');
    expect(run.store.getState()).toMatchObject({ isPreviewing: true, hasEnded: true, mode: 'paused' });
    drag(slider, slider.max, 'change');
    expect(run.isModified()).toBe(true);
    expect(run.store.getState().mode).toBe('playing');
  });
});

describe('Details', () => {
  test('seeks to a clicked log line, and does not announce the log', () => {
    const run = createPlayer();
    act(() => seekToEnd(run));
    const { query, container, click, openDetails } = mount(run);
    openDetails('Events');
    const log = query('[role=log]');
    expect(log.getAttribute('aria-live')).toBe('off');
    const lines = [...log.querySelectorAll('button')].map((b) => b.textContent);
    expect(lines.at(-1)).toBe('110 ms browser’s charge of 10: the reply is 10.');
    const arrival = [...log.querySelectorAll('button')].find((b) => b.dataset.type === 'delivered');
    click(arrival as HTMLElement);
    expect(run.now()).toBe(60_000);
    expect(run.store.getState().selectedEntryId).toBe(Number(arrival?.dataset.entry));
    expect(container.querySelector('[role=log] [aria-pressed=true]')).not.toBeNull();
  });

  test('lists every entry so far with its cause, on request', () => {
    const run = createPlayer();
    act(() => seekToEnd(run));
    const { container, query, click, openDetails } = mount(run);
    openDetails('Events');
    const countLines = () => container.querySelectorAll('[role=log] li').length;
    expect(countLines()).toBeLessThan(run.trace().length);
    click(query('[data-drawer] [role=switch]'));
    expect(countLines()).toBe(run.trace().length);
    const sentNumber = run.trace().findIndex(({ type }) => type === 'sent') + 1;
    expect(query('[data-type=sent]').textContent).toContain(`Event ${sentNumber},`);
    expect(query('[data-type=delivered]').textContent).toContain(`because of event ${sentNumber}.`);
  });
});

describe('timeline', () => {
  test('selects a clicked message and marks its causal future', () => {
    const run = createPlayer();
    act(() => seekToEnd(run));
    const { query, container, openDetails } = mount(run);
    openDetails('Timeline');
    const arrow = container.querySelector('[data-part=timeline] g[data-entry] path') as SVGPathElement;
    act(() => void arrow.dispatchEvent(new MouseEvent('click', { bubbles: true })));
    const entry = Number(arrow.closest('[data-entry]')?.getAttribute('data-entry'));
    expect(run.store.getState().selectedEntryId).toBe(entry);
    const relations = [...container.querySelectorAll('[data-message]')].map((g) =>
      g.getAttribute('data-relation'),
    );
    expect(relations).toEqual(['selected', 'future']);
    openDetails('Events');
    expect(query('[role=log]').innerHTML).toContain('causalFuture');
  });

  test('draws the whole run, but labels it only up to the cursor', () => {
    const run = createPlayer();
    const { query, container, openDetails } = mount(run);
    openDetails('Timeline');
    expect(container.querySelectorAll('[data-message]')).toHaveLength(2);
    expect(query('[data-part=timeline]').textContent).not.toContain('1 charge');
    act(() => run.step());
    expect(query('[data-part=timeline]').textContent).toContain('1 charge');
    act(() => run.stepBack());
    expect(query('[data-part=timeline]').textContent).not.toContain('1 charge');
  });

  test('zooms by keyboard, and resets with a button', () => {
    const { query, press, click, button, openDetails } = mount(createPlayer());
    openDetails('Timeline');
    const getDrawing = () => query('[data-part=timeline] svg').textContent;
    const initial = getDrawing();
    press(query('[data-part=timeline] input'), '+');
    expect(getDrawing()).not.toBe(initial);
    click(button('Show the whole run'));
    expect(getDrawing()).toBe(initial);
  });
});

describe('errors', () => {
  test('explains a simulation error in place of the result, and clears it on undo', () => {
    const run = createPlayer();
    const { query } = mount(run);
    // Validation normally rejects a negative duration. Here it reaches the simulator, which throws.
    act(() => void run.dispatch({ verb: 'set', param: 'workUs', value: -1 }));
    act(() => seekToEnd(run));
    expect(query('[data-part=result]').textContent).toContain('can’t continue this run');
    expect(query('[data-part=result]').textContent).not.toContain('microseconds');
    act(() => run.tries?.undo());
    expect(query('[data-part=result]').textContent).not.toContain('can’t continue');
  });

  test('says why a command was rejected', () => {
    const run = createPlayer();
    const { query } = mount(run);
    act(() => void run.dispatch({ verb: 'heal', links: bothDirections } as never));
    expect(query('[data-part=result]').textContent).toContain('Nothing is cut there.');
  });

  test('replaces a figure that throws with an alert, and recovers on reload', () => {
    const error = vi.spyOn(console, 'error').mockImplementation(() => {});
    const run = createPlayer();
    const { container, query, button, click } = mount(run);
    const view = vi.spyOn(run, 'view').mockImplementation(() => {
      throw new Error('Nothing can be seen.');
    });
    act(() => run.step());
    expect(query('[role="alert"]').textContent).toMatch(/This figure stopped working.*Nothing can be seen\./);
    expect(container.querySelector('[data-part="play"]')).toBeNull();
    view.mockRestore();
    click(button('Reload the figure'));
    expect(container.querySelector('[role="alert"]')).toBeNull();
    expect(button('Play')).toBeDefined();
    error.mockRestore();
  });
});
