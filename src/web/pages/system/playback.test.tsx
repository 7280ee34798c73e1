// @vitest-environment happy-dom
import { pairs, range } from 'd3-array';
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { STARTER } from '#/course/system/examples';
import type { FaultReplay, Traffic } from '#/course/system/replay';
import { getPart } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { playFor, stopClock } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { Dots } from './diagram/Dots';
import { PartMeter } from './diagram/PartMeter';
import { type Playhead, usePlayhead } from './use-playhead';

const FRAME_MS = 16;

/** In each second, 10 more requests than the second's number are queued at the part `p2`. */
const createReplay = (
  seconds: number,
  traffic: Traffic = { count: 0, retries: 0, failures: 0 },
): FaultReplay => ({
  seconds,
  faultSpan: [5, 66],
  requests: [],
  parts: { p2: range(seconds).map((second) => ({ working: 0, blocked: 0, queued: 10 + second })) },
  traffic: {
    arrow: range(seconds).map((second) => (second < 20 ? traffic : { count: 0, retries: 0, failures: 0 })),
  },
});

beforeEach(stopClock);

/** Plays a part that hangs. Returns what its meter shows in each frame, until playback stops. */
function playMeter(replay: FaultReplay, startS = 0) {
  const played = { row: { fault: { type: 'hangs', part: 'p2' } } as FaultRow, replay };
  let playhead!: Playhead;
  function Player() {
    playhead = usePlayhead(replay);
    return <PartMeter part={getPart(STARTER, 'p2')} played={played} playhead={playhead} />;
  }
  const { container } = render(<Player />);
  act(() => playhead.setState({ timeS: startS }));
  const frames = [];
  while (playhead.getState().isPlaying) {
    playFor(FRAME_MS);
    frames.push({ timeS: playhead.getState().timeS, text: container.textContent });
  }
  return frames;
}

test.each([90, 400])('in a run of %i s, “down” shows in exactly the frames of the fault', (seconds) => {
  const replay = createReplay(seconds);
  const frames = [...playMeter(replay), ...playMeter(replay, 65.99)];
  const wrong = frames.filter(({ timeS, text }) => text.includes('down') !== (timeS >= 5 && timeS < 66));
  expect(wrong).toEqual([]);
});

test.each([90, 400])('in a run of %i s, a meter changes twice per second, and ends exactly', (seconds) => {
  const frames = playMeter(createReplay(seconds)).filter(({ timeS }) => timeS >= 5);
  const changesMs = frames.flatMap(({ text }, i) => (text === frames[i - 1]?.text ? [] : i * FRAME_MS));
  const gapsMs = pairs(changesMs.slice(0, -1), (a, b) => b - a);
  expect(gapsMs.length).toBeGreaterThan(2);
  for (const gapMs of gapsMs) expect(Math.abs(gapMs - 500)).toBeLessThan(50);
  expect(frames.at(-1)?.text).toBe('down75 queued');
});

/** Shows one arrow, which runs from x = 100 to 300. Returns a function that lists its dots at a time. */
function showDots(traffic: Traffic) {
  let dots: { x: number; colour: string }[] = [];
  const contexts = new Map<HTMLCanvasElement, Record<string, unknown>>();
  const createContext = () => ({
    ...Object.fromEntries(
      ['setTransform', 'resetTransform', 'setLineDash', 'fill', 'stroke'].map((name) => [name, () => {}]),
    ),
    getTransform: () => ({ a: 1, b: 0, c: 0, d: 1, e: 0, f: 0 }),
    clearRect() {
      dots = [];
    },
    drawImage(sprite: HTMLCanvasElement, left: number) {
      const { strokeStyle, fillStyle } = contexts.get(sprite) ?? {};
      dots.push({ x: left + sprite.width / 2, colour: String(strokeStyle ?? fillStyle) });
    },
  });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockImplementation(function (this: HTMLCanvasElement) {
    if (!contexts.has(this)) contexts.set(this, createContext());
    return contexts.get(this) as never;
  });
  vi.stubGlobal('Path2D', class {});
  vi.stubGlobal('getComputedStyle', () => ({ getPropertyValue: (token: string) => `#${token}` }));
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(readonly observe: () => void) {}
      disconnect() {}
    },
  );
  const replay = createReplay(90, traffic);
  const points = [100, 300].map((x) => ({ x, y: 50 }));
  const layout = {
    width: 400,
    height: 100,
    arrows: [{ id: 'arrow', call: null, points, label: { x: 0, y: 0 } }],
  };
  let playhead!: Playhead;
  function Player() {
    playhead = usePlayhead(replay);
    return <Dots layout={layout} scale={1} replay={replay} playhead={playhead} />;
  }
  render(<Player />);
  return (timeS: number) => {
    act(() => playhead.setState({ timeS, isPlaying: false }));
    return dots;
  };
}

test('dots move along their arrow with the playhead, and end with the calls', () => {
  const listDots = showDots({ count: 16, retries: 0, failures: 0 });
  expect(listDots(0)).toEqual([]);
  const [early, late] = [listDots(2)[0]?.x ?? 0, listDots(4.7)[0]?.x ?? 0];
  expect(early).toBeGreaterThan(100);
  expect(late - early).toBeCloseTo(100, -0.5);
  expect(listDots(30)).toEqual([]);
});

test.each([
  ['calls', { count: 100, retries: 0, failures: 0 }, ['#--blue']],
  ['retries', { count: 100, retries: 100, failures: 0 }, ['#--amber']],
  ['calls of which half fail', { count: 100, retries: 0, failures: 50 }, ['#--blue', '#--vermilion']],
])('%s have their colours', (_, traffic, colours) => {
  expect([...new Set(showDots(traffic)(10).map(({ colour }) => colour))]).toEqual(colours);
});

test('more calls get more dots, up to a limit', () => {
  const count = (calls: number) => showDots({ count: calls, retries: 0, failures: 0 })(10).length;
  expect([9, 100, 10_000].map(count)).toEqual([2, 7, 9]);
});
