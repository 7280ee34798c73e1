// @vitest-environment happy-dom
/** The gestures on the timeline's lanes, and the slider of a delay. */
import { range } from 'd3-array';
import { act } from 'react';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ms } from '#/course/author';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { HarderGoal, LivePuzzle } from '#/course/schema/puzzle';
import { AXIS_HEIGHT } from '#/web/timeline/draw-axis';
import { REST_MS } from '#/web/timeline/LaneTargets';
import { playFor, stubBrowser } from '#/web/ui/browser.fixture';
import { type ClientPoint, dispatchPointer, drag, FINGER, holdPointer, tap } from '#/web/ui/pointer.fixture';
import { click, clickButtons, getElement, press, readParts, setInputValue } from '#/web/ui/render.fixture';
import { open, readStage, saved, stepTo } from '../puzzle-panel.fixture';

// The request travels from 10 to 60 ms, and the receipt from 60 to 110 ms. The axis ends at 250 ms.
const shop = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const bank = await loadCoursePuzzle<LivePuzzle>('cap', 'rob-the-bank');
const [REQUEST, RECEIPT] = ['charge 1 browser>payment', 'receipt 1 payment>browser'];

beforeEach(() => {
  stubBrowser({ width: 1000 });
  // A unit of the drawing is then a pixel.
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockImplementation(function (this: HTMLElement) {
    return this.firstElementChild?.getAttribute('aria-label') === 'Playhead' ? AXIS_HEIGHT : 200;
  });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
});

const getLanes = () => getElement('[data-part=lane-targets]');
const getHeadInput = (id: string) => getElement<HTMLInputElement>(`[data-head="${id}"] input`);
const findSlider = () => document.querySelector<HTMLInputElement>('input[aria-label^="Delay by"]');
const isExpanded = () => getElement('[data-part=timeline]').hasAttribute('data-expanded');

/** Returns a point beside an arrow's head. */
function locate(id: string, dx = 0, dy = 0): ClientPoint {
  const { left, top } = getElement(`[data-head="${id}"]`).style;
  return [Number.parseFloat(left) + dx, Number.parseFloat(top) + dy];
}

/** Returns the middle of the receipt's arrow, or the point at its time on a lane. */
function locateReceipt(laneShare = 0.5): ClientPoint {
  const [[x1, y1], [x2, y2]] = [locate(REQUEST), locate(RECEIPT)];
  return [(x1 + x2) / 2, y2 + laneShare * (y1 - y2)];
}

/** Of the untouched run. */
const measureMs = (durationMs: number) => ((locate(RECEIPT)[0] - locate(REQUEST)[0]) * durationMs) / 50;

function rest(point: ClientPoint, durationMs = REST_MS): void {
  dispatchPointer(getLanes(), 'pointermove', point);
  playFor(durationMs);
}

/** Rests the mouse on a head, and drags it without letting go. */
function holdHead(id: string, dx: number) {
  const [from, to] = [locate(id), locate(id, dx)];
  rest(from);
  const pointer = holdPointer(getLanes(), from);
  pointer.moveTo(to);
  return pointer;
}

function readPlayheadMs(): number {
  const input = getElement('input[aria-label=Playhead]');
  act(() => {
    input.blur();
    input.focus();
  });
  return Number.parseFloat(input.getAttribute('aria-valuetext') ?? '');
}

describe('an arrow’s head', () => {
  test('follows the mouse on a steady axis, is saved on release, and is undone as a whole', () => {
    open(shop);
    const [request, dx] = [locate(REQUEST), measureMs(120)];
    const end = locate(RECEIPT, dx);
    const pointer = holdHead(RECEIPT, dx / 2);
    pointer.moveTo(end);
    expect(locate(RECEIPT)[0]).toBeCloseTo(end[0]);
    expect([locate(REQUEST), saved.moves]).toEqual([request, []]);
    expect(readStage()).toContain('no answer');
    pointer.release();
    expect(saved).toMatchObject({ moves: [`late ${RECEIPT} 120ms`], best: saved.moves });
    clickButtons('Undo');
    expect(saved.moves).toEqual([]);
  });

  test('stops at the end of the axis, which then grows', () => {
    open(shop);
    const request = locate(REQUEST);
    holdHead(REQUEST, 5000).release();
    expect(saved.moves).toEqual([`late ${REQUEST} 190ms`]);
    expect(locate(RECEIPT)[0]).toBeGreaterThan(locate(REQUEST)[0]);
    expect(locate(REQUEST)[0]).toBeGreaterThan(request[0]);
  });

  test('is on time again if it is dragged back, and never early', () => {
    open(shop, { moves: [`late ${RECEIPT} 40ms`] });
    holdHead(RECEIPT, -600).release();
    expect(saved.moves).toEqual([]);
  });

  test('goes back on Escape', () => {
    open(shop);
    const before = locate(RECEIPT);
    const pointer = holdHead(RECEIPT, 400);
    press('Escape');
    pointer.release();
    expect([saved.moves, locate(RECEIPT)]).toEqual([[], before]);
  });

  test('says that it can be dragged only once the mouse has rested', () => {
    open(shop);
    rest(locate(REQUEST, 5), REST_MS - 1);
    expect(readParts('lane-hint')).toEqual([]);
    playFor(1);
    expect(readParts('lane-hint')).toEqual(['Drag to make it late']);
  });

  test('is a finger’s only with the Delay tool', () => {
    open(shop);
    const dragReceipt = () =>
      drag(getLanes(), locate(RECEIPT, 0, 15), locate(RECEIPT, measureMs(60), 15), FINGER);
    dragReceipt();
    expect(saved.moves).toEqual([]);
    clickButtons('Delay');
    dragReceipt();
    expect(saved.moves).toEqual([`late ${RECEIPT} 60ms`]);
  });

  test('shares one tab stop, and has the keys after a drag', () => {
    open(shop);
    holdHead(RECEIPT, measureMs(20)).release();
    const input = getHeadInput(RECEIPT);
    expect([...getLanes().querySelectorAll('input:not([tabindex="-1"])')]).toEqual([input]);
    expect(document.activeElement).toBe(input);
    expect(input.getAttribute('aria-label')).toMatch(/^Arrival of the receipt.* from Service to Browser/);
    setInputValue(input, String(Number(input.value) + 1), 'input', 'change');
    expect(saved.moves).toEqual([`late ${RECEIPT} 25ms`]);
    expect(input.getAttribute('aria-valuetext')).toMatch(/^135\sms, 25\sms late$/);
    press('ArrowUp');
    expect([document.activeElement, getHeadInput(REQUEST).tabIndex, input.tabIndex]).toEqual([
      getHeadInput(REQUEST),
      0,
      -1,
    ]);
  });

  test('makes the stage mark its message, and no other', () => {
    open(shop, { moves: [`late ${RECEIPT} 120ms`] });
    stepTo('Playhead', '150 ms', -1);
    expect(readStage()).toMatch(/On the way: receipt.*\(late\)/);
    stepTo('Playhead', '30 ms', -1);
    expect(readStage()).toMatch(/On the way: (?!.*\(late\))/);
  });
});

describe('a scrub never edits', () => {
  const STARTS = [
    ['a mouse that hasn’t rested', null, 0, REST_MS / 2, undefined],
    ['a mouse that rests beside a head', null, 9, 5 * REST_MS, undefined],
    ['a finger', null, 0, 0, FINGER],
    ['a finger with the Drop tool', 'Drop', 0, 0, FINGER],
    ['a mouse with the Crash tool', 'Crash', 9, 5 * REST_MS, undefined],
  ] as const;

  test.each(STARTS)('by %s', (_, tool, gap, restMs, device) => {
    open(bank);
    if (tool) clickButtons(tool);
    const ids = [...document.querySelectorAll('[data-head]')].map(
      (head) => head.getAttribute('data-head') ?? '',
    );
    const times = range(6).map((i) => {
      const from = locate(ids[i % ids.length] as string, 0, i % 2 ? gap : -gap);
      dispatchPointer(getLanes(), 'pointermove', [0, 0]);
      if (!device) rest(from, restMs);
      drag(getLanes(), from, [from[0] + (i % 2 ? 1 : -1) * (20 + 15 * i), from[1] + i], device);
      return readPlayheadMs();
    });
    expect(saved.moves).toEqual([]);
    expect(new Set(times).size).toBeGreaterThan(3);
  });

  test('from a playhead that stands on a head', () => {
    open(shop);
    tap(getLanes(), locate(REQUEST, 0, -40));
    holdHead(REQUEST, measureMs(30)).release();
    expect([saved.moves, readPlayheadMs()]).toEqual([[], 90]);
  });
});

describe('with a tool', () => {
  test.each([
    ['Drop', `drop ${RECEIPT}`],
    ['Delay', `late ${RECEIPT} 100ms`],
  ])('%s and an arrow make “%s”', (tool, id) => {
    open(shop);
    tap(getLanes(), locateReceipt(), FINGER);
    expect(saved.moves).toEqual([]);
    clickButtons(tool);
    tap(getLanes(), [900, 100], FINGER);
    expect(saved.moves).toEqual([]);
    tap(getLanes(), locateReceipt(), FINGER);
    expect(saved.moves).toEqual([id]);
  });

  test('a tap where arrows meet lets the learner pick', () => {
    open(shop);
    clickButtons('Drop');
    tap(getLanes(), locate(REQUEST));
    expect(saved.moves).toEqual([]);
    clickButtons('Drop the receipt from Service');
    expect(saved.moves).toEqual([`drop ${RECEIPT}`]);
  });

  test('Crash and a point on a lane crash its node then, and a later point restarts it', () => {
    open(shop);
    clickButtons('Crash');
    const [first, second] = [locate(REQUEST, measureMs(20)), locate(REQUEST, measureMs(40))];
    tap(getLanes(), first);
    expect(saved.moves).toEqual(['crash payment from 80ms']);
    tap(getLanes(), second);
    expect(saved.moves).toEqual(['crash payment from 80ms to 100ms']);
  });

  test('the diagram opens, stays after a miss, and gives way to a win', () => {
    open(shop);
    clickButtons('Delay', 'Diagram');
    expect(isExpanded()).toBe(true);
    drag(getLanes(), locate(RECEIPT), locate(RECEIPT, 40), FINGER);
    expect([saved.moves.length, saved.best, isExpanded()]).toEqual([1, null, true]);
    clickButtons('Drop');
    tap(getLanes(), locateReceipt(), FINGER);
    expect([saved.best, isExpanded()]).toEqual([[`drop ${RECEIPT}`], false]);
    clickButtons('Diagram');
    expect(isExpanded()).toBe(true);
  });
});

describe('the slider of a delay', () => {
  const slideTo = (delayMs: number, ...types: ('input' | 'change')[]) =>
    setInputValue(findSlider() as HTMLInputElement, String(delayMs), ...types);

  test('comes with a new delay, keeps its span, and is saved on release', () => {
    open(shop, { moves: ['delay browser payment 10ms from 20ms to 90ms'] });
    const slider = findSlider();
    slideTo(200, 'input');
    expect(readStage()).toContain('no answer');
    expect(saved.moves).toEqual(['delay browser payment 10ms from 20ms to 90ms']);
    slideTo(200, 'change');
    expect(saved.moves).toEqual(['delay browser payment 200ms from 20ms to 90ms']);
    expect(findSlider(), 'the same element, which keeps the focus').toBe(slider);
  });

  test('belongs to the selected fault', () => {
    open(shop, { moves: ['delay browser payment 10ms', `late ${RECEIPT} 20ms`, 'crash browser from 240ms'] });
    expect(findSlider()).toBeNull();
    click(document.querySelectorAll('[data-part=fault-bar]')[1] as Element);
    slideTo(40, 'input', 'change');
    expect(saved.moves.slice(0, 2)).toEqual(['delay browser payment 10ms', `late ${RECEIPT} 40ms`]);
  });
});

describe('a harder goal', () => {
  function openGoal(start?: string[]): void {
    const usual = shop.puzzle.harderGoal as HarderGoal;
    const system = { timeline: { ...shop.puzzle.timeline, untilUs: 400 * ms } };
    const harderGoal = (start ? { ...usual, system, start } : usual) as HarderGoal;
    open({ ...shop, puzzle: { ...shop.puzzle, harderGoal } }, { best: [`drop ${RECEIPT}`] });
    clickButtons('Harder goal');
  }

  test('has no heads and no slider for a link’s delay', () => {
    openGoal();
    expect([readParts('fault-bar').length, readParts('lane-targets'), findSlider()]).toEqual([1, [], null]);
  });

  test('lets a finger drag only the message that starts late, which stays late', () => {
    openGoal([`late ${REQUEST} 20ms`]);
    expect(getLanes().querySelectorAll('[data-head]')).toHaveLength(1);
    drag(getLanes(), locate(REQUEST), locate(REQUEST, -300), FINGER);
    expect(getHeadInput(REQUEST).getAttribute('aria-valuetext')).toMatch(/ 1\sms late$/);
  });

  test('starts with its lanes open and without rows, if it has only late messages', () => {
    openGoal([`late ${REQUEST} 20ms`]);
    expect([isExpanded(), readParts('fault-bar'), findSlider()]).toEqual([true, [], null]);
    clickButtons('Stage');
    expect(isExpanded()).toBe(false);
  });
});

test.each([`late postcard 1 payment>browser 20ms`, `late ${RECEIPT} 99999ms`])(
  'says that the saved move “%s” doesn’t fit, and keeps it',
  (id) => {
    open(shop, { moves: [id] });
    expect(readParts('feedback').join()).toContain('doesn’t fit this system');
    expect([readParts('fault-bar'), saved.moves]).toEqual([[], [id]]);
  },
);
