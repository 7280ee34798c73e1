// @vitest-environment happy-dom
import { act, useLayoutEffect } from 'react';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Scene } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { render } from '#/web/ui/render.fixture';
import type { Motion } from '../motion/draw-motion';
import { PlayerProvider } from '../player-context';
import { StageView, useMotion, useStageModel } from '../StageView';
import { sampleScenario } from '../sample-scenario.fixture';
import { usePosition } from './use-position';

const module = await loadProtocol('rpc');

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Plays up to the frame that passes an event. `renders` gets the run's index at each render from the start of play. */
function playToNextEvent(frameMs = 16, changes: Partial<Scene> = {}, atUs = 34_000) {
  const timeline = { currentTime: 0 };
  Object.defineProperty(document, 'timeline', { value: timeline, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(document, 'timeline'));
  const ticker = new ManualTicker();
  const scenes = { sample: { ...getScene(sampleScenario, module), ...changes } };
  const options = { scenario: { ...sampleScenario, scene: 'sample' }, module: { ...module, scenes }, ticker };
  let run = new Player({ ...options, opening: { atUs } });
  const getIndex = () => run.store.getState().index;
  const renders: number[] = [];
  const motions: Motion[] = [];
  function Probe() {
    const model = useStageModel('wide');
    const motion = useMotion(model, 'wide');
    useLayoutEffect(() => {
      motions.push(motion);
      renders.push(getIndex());
    });
    return <StageView fit={{ layout: 'wide', scale: 1, room: model.size }} model={model} motion={motion} />;
  }
  const { container, rerender } = render(null);
  const getText = () => container.querySelector('[data-part=stage-text]')?.textContent;
  const show = () =>
    rerender(
      <PlayerProvider value={run}>
        <Probe />
      </PlayerProvider>,
    );
  /** Replaces the player with one whose run has a crash at the playhead. */
  function crash(): void {
    const at = Math.round(run.now());
    const command = { verb: 'crash', node: nodeId('payment'), disk: 'kept' } as const;
    run = new Player({ ...options, commands: [{ at, command }], opening: { atUs: at } });
    run.play();
    show();
  }
  show();
  act(() => run.play());
  renders.length = 0;
  function passEvent(): void {
    const startIndex = getIndex();
    while (ticker.isPending && getIndex() === startIndex) {
      timeline.currentTime += frameMs;
      act(() => ticker.next());
    }
  }
  for (let frame = 0; frame < 4; frame++) {
    timeline.currentTime += frameMs;
    act(() => ticker.next(0));
  }
  passEvent();
  return { run, crash, motions, ticker, renders, getIndex, getText, passEvent };
}

test('renders an event of playback after its frame, not within it', () => {
  const { renders, getIndex } = playToNextEvent();
  expect(renders).toEqual([]);
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).toEqual([getIndex()]);
});

test('catches up at once when the run is paused', () => {
  const { run, renders, getIndex } = playToNextEvent();
  act(() => run.pause());
  expect(renders).toEqual([getIndex()]);
});

test('renders a fault at once while the run plays', () => {
  const { crash, renders, getIndex } = playToNextEvent();
  crash();
  expect(renders).toEqual([getIndex()]);
});

test('holds back an event that closely follows another, and renders it after a later frame', () => {
  const { ticker, renders, getIndex, passEvent } = playToNextEvent();
  const firstIndex = getIndex();
  act(() => void vi.advanceTimersByTime(0));
  passEvent();
  act(() => void vi.advanceTimersByTime(100));
  expect(renders).toEqual([firstIndex]);
  act(() => ticker.next(0));
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).toEqual([firstIndex, getIndex()]);
});

test('renders less often while frames are late, but keeps the messages up to date', () => {
  const { run, motions, renders, getIndex, passEvent } = playToNextEvent(40);
  act(() => void vi.advanceTimersByTime(130));
  const before = run.view().messages;
  passEvent();
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).not.toContain(getIndex());
  const placed = motions
    .at(-1)
    ?.placeMessages(run.now())
    .map(({ message }) => message);
  expect(placed).toEqual(run.view().messages);
  expect(placed).not.toEqual(before);
});

test('renders an event that sends a message although frames are late, so that its change shows first', () => {
  const { renders, getIndex, passEvent } = playToNextEvent(40, {}, 5_000);
  act(() => void vi.advanceTimersByTime(130));
  passEvent();
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).toContain(getIndex());
});

test('holds the text alternative while frames are late, and then catches up', () => {
  const { renders, getIndex, getText, passEvent } = playToNextEvent(40);
  act(() => void vi.advanceTimersByTime(600));
  const before = getText();
  passEvent();
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).toContain(getIndex());
  expect(getText()).toBe(before);
  act(() => void vi.advanceTimersByTime(2_000));
  expect(getText()).not.toBe(before);
});

test('puts a fault into the text alternative at once while frames are late', () => {
  const { crash, getText } = playToNextEvent(40);
  act(() => void vi.advanceTimersByTime(0));
  expect(getText()).not.toContain('crashed');
  crash();
  expect(getText()).toContain('crashed');
});

test('renders a stream once per period of real time, however fast it plays', () => {
  const { ticker, renders, getIndex, passEvent } = playToNextEvent(16, { sampleEvery: 1 });
  passEvent();
  act(() => void vi.advanceTimersByTime(300));
  expect(renders).toEqual([]);
  act(() => ticker.next(0));
  act(() => void vi.advanceTimersByTime(0));
  expect(renders).toEqual([getIndex()]);
});

test('renders a later view of a stream together with its stage, which goes on without it', () => {
  const { run, ticker, renders, passEvent } = playToNextEvent(16, { sampleEvery: 1 });
  function playFor(ms: number): void {
    passEvent();
    act(() => void vi.advanceTimersByTime(ms));
    act(() => ticker.next(0));
    act(() => void vi.advanceTimersByTime(0));
  }
  act(() => void vi.advanceTimersByTime(200));
  const Position = () => usePosition();
  const view = render(
    <PlayerProvider value={run}>
      <Position />
    </PlayerProvider>,
  );
  const before = view.container.textContent;
  playFor(100);
  expect(renders).toHaveLength(1);
  expect(view.container.textContent).not.toBe(before);
  view.unmount();
  playFor(300);
  expect(renders).toHaveLength(2);
});

test.each([
  { frameMs: 16, count: 2 },
  { frameMs: 40, count: 1 },
])(
  'renders $count of two close changes that a stream asks for, with frames of $frameMs ms',
  ({ frameMs, count }) => {
    const { renders, passEvent } = playToNextEvent(frameMs, {
      sampleEvery: 1,
      getRedrawKey: ({ index }) => `${index}`,
    });
    act(() => void vi.advanceTimersByTime(100));
    passEvent();
    act(() => void vi.advanceTimersByTime(0));
    expect(renders).toHaveLength(count);
  },
);
