// @vitest-environment happy-dom
import { act, Profiler } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';

import { busyScenario, createBusyModule } from './busy-scenario.fixture';
import { MessageLayer } from './cards/MessageLayer';
import { createScene } from './cards/StageDrawing';
import { layOutStage, STAGE_SIZES } from './cards/stage-layout';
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
  const openDetails = (section: string, view?: string) => {
    selectMenuItem(container, 'Details');
    click(button(section));
    if (view) click(query(`[data-drawer] input[value="${view}"]`));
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

  test('moves the messages on every frame', () => {
    const run = createPlayer();
    const { query } = mount(run);
    act(() => run.play());
    act(() => ticker.next());
    const snapshots = new Set<string>();
    for (let i = 0; i < 15; i++) {
      act(() => ticker.next());
      snapshots.add(query('[data-messages]').innerHTML);
    }
    expect(snapshots.size).toBe(15);
  });

  test('moves 40 messages without rendering, and draws them where a render would', () => {
    const run = new Player({ scenario: busyScenario, module: createBusyModule(8), ticker });
    let renders = 0;
    const { query } = mount(run, {}, () => renders++);
    const getCards = vi.spyOn(run, 'cards');
    act(() => run.play());
    for (let frame = 0; frame < 60; frame++) act(() => ticker.next());

    const quiet = { frames: 0, renders: 0, cardUpdates: 0 };
    for (let frame = 0; frame < 120; frame++) {
      const { index } = run.store.getState();
      renders = 0;
      getCards.mockClear();
      act(() => ticker.next());
      if (run.store.getState().index !== index) {
        expect(getCards).toHaveBeenCalledOnce();
        continue;
      }
      quiet.frames++;
      quiet.renders += renders;
      quiet.cardUpdates += getCards.mock.calls.length;
      if (frame % 5 > 0) continue;
      const layout = layOutStage(busyScenario, run.cards(run.now()), STAGE_SIZES.desktop, true);
      const messages = createScene(run, layout).placeMessages(run.now());
      const expected = document.createElement('div');
      expected.innerHTML = renderToString(
        <svg aria-hidden="true">
          <MessageLayer messages={messages} />
        </svg>,
      );
      expect(query('[data-messages]').innerHTML).toBe(expected.firstElementChild?.innerHTML);
    }
    expect(quiet.frames).toBeGreaterThan(60);
    expect(quiet.cardUpdates).toBe(0);
    // Between events, only a label that appears, disappears or merges needs a render.
    expect(quiet.renders).toBeLessThan(quiet.frames / 4);
  });

  test('keeps a countdown running between events, without reading the history again', () => {
    const run = createPlayer();
    const { container } = mount(run);
    act(() => run.play());
    act(() => ticker.next());
    const { index } = run.store.getState();
    const readCards = () => [...container.querySelectorAll('[data-part=card]')].map((card) => card.innerHTML);
    const before = readCards();
    const readHistory = vi.spyOn(run.recording, 'historyAt');
    for (let frame = 0; frame < 15; frame++) act(() => ticker.next());
    expect(run.store.getState().index).toBe(index);
    expect(readCards()).not.toEqual(before);
    expect(readHistory).not.toHaveBeenCalled();
  });

  test('animates the playhead without re-rendering anything outside the stage', () => {
    const run = createPlayer();
    let renders = 0;
    const { query } = mount(run, { hide: ['network'] }, () => renders++);
    const getPlayheadX = () => query('[data-playhead]').getAttribute('transform');
    act(() => run.play());
    act(() => ticker.next());
    renders = 0;
    const snapshots = new Set<string>();
    // The 110 ms run plays in five seconds, so 15 frames advance it from 34 to 40 ms. No event falls in that
    // interval.
    for (let i = 0; i < 15; i++) {
      act(() => ticker.next());
      snapshots.add(`${getPlayheadX()} ${query<HTMLInputElement>(PLAYHEAD).value}`);
    }
    expect(snapshots.size).toBe(15);
    expect(renders).toBe(0);
    // Guards against a vacuous pass: the delivery at 60 ms does cause a render.
    for (let i = 0; i < 60; i++) act(() => ticker.next());
    expect(renders).toBeGreaterThan(0);
    expect(run.store.getState().index).toBeGreaterThan(1);
  });

  test('renders at most once per event outside the stage', () => {
    const run = createPlayer();
    let renders = 0;
    mount(run, { hide: ['network'] }, () => renders++);
    act(() => run.play());
    act(() => ticker.next());
    renders = 0;
    const startIndex = run.store.getState().index;
    for (let i = 0; i < 120; i++) act(() => ticker.next());
    const eventCount = run.store.getState().index - startIndex;
    expect(eventCount).toBeGreaterThan(0);
    expect(renders).toBeLessThanOrEqual(eventCount + 1);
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
      'Your runs',
    ]);
    expect(container.querySelector('[data-drawer]')?.textContent).not.toContain('Crash');
  });

  test('has at most one primary button', () => {
    const getPrimaryButtons = (props: Partial<FigureProps>) => {
      const { container } = mount(createPlayer(), props);
      const found = [...container.querySelectorAll('button')]
        .filter((b) => /primary/.test(b.className))
        .map((b) => b.textContent);
      unmount();
      return found;
    };
    expect(getPrimaryButtons({})).toEqual(['Play']);
  });
});

describe('playback controls', () => {
  test('step, play and pause, and show the current time', () => {
    const run = createPlayer();
    const { query, button, click } = mount(run);
    const range = query<HTMLInputElement>(PLAYHEAD);
    expect(range.getAttribute('aria-valuetext')).toBe(
      '34 milliseconds. The browser has asked for a charge of $10.',
    );
    click(button('Step'));
    expect(run.now()).toBe(60_000);
    // The slider counts playback milliseconds: the 110 ms run plays in 5000.
    expect(range.value).toBe('2727');
    expect(query('[data-part=readout]').textContent).toBe('60 ms');
    click(button('Back'));
    expect(run.now()).toBe(10_000);
    click(button('Play'));
    expect(run.store.getState().mode).toBe('playing');
    click(button('Pause'));
    expect(run.store.getState().mode).toBe('paused');
  });

  test('move the playhead by one event, by ten and to either end with the keyboard', () => {
    const run = createPlayer();
    const { query, press } = mount(run);
    const range = query(PLAYHEAD);
    press(range, 'ArrowRight');
    expect(run.now()).toBe(60_000);
    press(range, 'Home');
    expect(run.now()).toBe(0);
    press(range, 'PageDown');
    expect(run.now()).toBe(110_000);
    press(range, 'ArrowLeft');
    expect(run.now()).toBe(60_000);
    press(range, 'End');
    expect(run.now()).toBe(110_000);
  });

  test('seek when the playhead is dragged', () => {
    const run = createPlayer();
    const { query } = mount(run);
    const range = query<HTMLInputElement>(PLAYHEAD);
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    act(() => {
      setValue?.call(range, '2500');
      range.dispatchEvent(new Event('input', { bubbles: true }));
    });
    expect(run.now()).toBe(55_000);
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

  test('change the run during a drag and play it on release, before the first Play', () => {
    const run = createPlayer();
    const slider = mount(run).query<HTMLInputElement>(SLIDER);
    drag(slider, slider.max, 'input');
    expect(run.isModified()).toBe(true);
    expect(run.store.getState().mode).toBe('paused');
    drag(slider, slider.max, 'change');
    expect(run.store.getState().mode).toBe('playing');
  });

  test('keep a run at its end', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    const slider = mount(run).query<HTMLInputElement>(SLIDER);
    for (const type of ['input', 'change'] as const) drag(slider, slider.max, type);
    expect(run.isModified()).toBe(true);
    expect(run.store.getState()).toMatchObject({ mode: 'paused', hasEnded: true });
  });
});

describe('Details', () => {
  test('opens filtered to a clicked card, and closes on Escape', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    const { container, query, click, button, press } = mount(run);
    click(query('[data-hit-target=node][data-name=payment]'));
    const getNodes = () =>
      new Set(
        [...container.querySelectorAll<HTMLElement>('[role=log] button')].map(
          ({ dataset }) => run.trace()[Number(dataset.entry)]?.node,
        ),
      );
    expect(getNodes()).toEqual(new Set(['payment']));
    click(button('Only payment: clear the filter'));
    expect(getNodes()).toContain('browser');
    press(query('[data-drawer]'), 'Escape');
    expect(container.querySelector('[data-drawer]')).toBeNull();
    expect(document.activeElement).toBe(button('More'));
  });

  test('seeks to a clicked log line, and does not announce the log', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    const { query, container, click, openDetails } = mount(run);
    openDetails('Events');
    const log = query('[role=log]');
    expect(log.getAttribute('aria-live')).toBe('off');
    const lines = [...log.querySelectorAll('button')].map((b) => b.textContent);
    expect(lines.at(-1)).toBe('110 ms browser’s charge of 10: the reply is 10.');
    const arrival = [...log.querySelectorAll('button')].find((b) => b.dataset.type === 'delivered');
    click(arrival as HTMLElement);
    expect(run.now()).toBe(60_000);
    expect(run.store.getState().selection).toMatchObject({ on: 'entry' });
    expect(container.querySelector('[role=log] [aria-pressed=true]')).not.toBeNull();
  });

  test('accounts for every sent message at every step', () => {
    const run = createPlayer();
    const { query, openDetails } = mount(run);
    openDetails('Events', 'Messages');
    const getCount = (key: string) => Number(query(`[data-count=${key}]`).textContent);
    for (let i = 0; i < 4; i++) {
      expect(getCount('sent') + getCount('duplicated')).toBe(
        getCount('delivered') + getCount('inFlight') + getCount('held') + getCount('dropped'),
      );
      act(() => run.step());
    }
    expect(getCount('sent')).toBe(2);
  });

  test('lists, compares and switches branches after a command in the past', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    act(() => run.seek(84_000));
    act(() => void run.dispatch({ verb: 'cut', links: bothDirections } as never));
    act(() => run.runUntil('end'));
    const { container, button, click, query, openDetails } = mount(run);
    openDetails('Your runs');
    const list = query('[data-part=branches] ol');
    expect(list.textContent).toContain('Cut browser–payment at 84 ms');
    expect(list.querySelector('[aria-current]')?.textContent).toContain('Cut browser');
    click(button('Compare with: The first run'));
    act(() => run.seek(200_000));
    const divergenceNote = query('[data-diverged]');
    expect(divergenceNote.textContent).toContain('84 ms');
    expect(container.querySelector('[data-part=branch-comparison] [data-divergence]')).not.toBeNull();
    click(button('Show: The first run'));
    expect(run.store.getState().branch).toBe(0);
  });

  test('lists every entry so far in the table', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    const { container, openDetails } = mount(run);
    expect(container.querySelector('[data-part=events]')).toBeNull();
    openDetails('Checks', 'Table');
    expect(container.querySelectorAll('[data-part=events] tbody tr')).toHaveLength(run.trace().length);
  });
});

describe('timeline', () => {
  test('selects a clicked message and marks its causal future', () => {
    const run = createPlayer();
    act(() => run.runUntil('end'));
    const { query, container, openDetails } = mount(run);
    const arrow = container.querySelector('[data-part=timeline] g[data-entry] path') as SVGPathElement;
    act(() => void arrow.dispatchEvent(new MouseEvent('click', { bubbles: true })));
    const entry = Number(arrow.closest('[data-entry]')?.getAttribute('data-entry'));
    expect(run.store.getState().selection).toMatchObject({ on: 'message', entry });
    const relations = [...container.querySelectorAll('[data-message]')].map((g) =>
      g.getAttribute('data-relation'),
    );
    expect(relations).toEqual(['selected', 'future']);
    openDetails('Events');
    expect(query('[role=log]').innerHTML).toContain('causalFuture');
  });

  test('draws the whole run, but labels it only up to the cursor', () => {
    const run = createPlayer();
    const { query, container } = mount(run);
    expect(container.querySelectorAll('[data-message]')).toHaveLength(2);
    expect(query('[data-part=timeline]').textContent).not.toContain('1 charge');
    act(() => run.step());
    expect(query('[data-part=timeline]').textContent).toContain('1 charge');
    act(() => run.stepBack());
    expect(query('[data-part=timeline]').textContent).not.toContain('1 charge');
  });

  test('redraws the run after the cursor while a knob is dragged', () => {
    const run = createPlayer();
    const { query } = mount(run);
    expect(query('[data-call]').getAttribute('data-call')).toBe('ok');
    act(() => void run.setKnobs({ timeout: 40 }, true));
    expect(query('[data-call]').getAttribute('data-call')).toBe('unknown');
  });

  test('zooms by keyboard, and resets with a button', () => {
    const { query, press, click, button } = mount(createPlayer());
    const getDrawing = () => query('[data-part=timeline] svg').textContent;
    const initial = getDrawing();
    press(query(PLAYHEAD), '+');
    expect(getDrawing()).not.toBe(initial);
    click(button('Show the whole run'));
    expect(getDrawing()).toBe(initial);
  });

  test('zooms to the current exchange on a step, until playback resumes', () => {
    const [call] = sampleScenario.workload ?? [];
    const workload = call ? [call, { ...call, at: 1_800_000 }] : [];
    const run = createPlayer({ ...sampleScenario, workload });
    const { button } = mount(run);
    act(() => run.step());
    expect(button('Show the whole run')).toBeDefined();
    act(() => run.play());
    expect(() => button('Show the whole run')).toThrow();
  });
});

describe('Undo', () => {
  test('takes back the last fault', () => {
    const run = createPlayer();
    const { container } = mount(run);
    act(() => void run.dispatch({ verb: 'cut', links: bothDirections } as never));
    expect(run.view().links.some(({ cut }) => cut)).toBe(true);
    selectMenuItem(container, 'Undo');
    expect(run.view().links.some(({ cut }) => cut)).toBe(false);
  });

  test('is absent from a locked figure', () => {
    const { container } = mount(createPlayer(), { locked: true });
    expect(() => selectMenuItem(container, 'Undo')).toThrow('no item');
  });
});

describe('errors', () => {
  test('shows a simulation error in the playback bar, and clears it on undo', () => {
    const run = createPlayer();
    const { query, button, click } = mount(run);
    expect(query('[data-part="stopped"]').textContent).toBe('');
    // Validation normally rejects a negative duration. Here it reaches the simulator, which throws.
    act(() => void run.dispatch({ verb: 'set', param: 'workUs', value: -1 }));
    act(() => run.runUntil('end'));
    expect(query('[data-part="stopped"]').textContent).toContain('must be whole microseconds');
    expect(button('Play again').textContent).toBe('Play again');
    click(button('Undo the last change'));
    expect(query('[data-part="stopped"]').textContent).toBe('');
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
    expect(query('[data-part="play"]').textContent).toContain('Play');
    error.mockRestore();
  });
});
