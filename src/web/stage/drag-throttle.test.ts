import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DragThrottle } from './drag-throttle';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => callback());
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Drags through the values from 1, one per frame. Their updates take the given times in turn. */
function drag(count: number, ...updatesMs: number[]) {
  const throttle = new DragThrottle();
  const shown: number[] = [];
  for (let value = 1; value <= count; value++) {
    throttle.request(() => {
      shown.push(value);
      vi.advanceTimersByTime(updatesMs[(value - 1) % updatesMs.length] as number);
    });
    vi.advanceTimersByTime(16);
  }
  return { throttle, shown };
}

it('shows each value at once on a fast device', () => {
  expect(drag(5, 20).shown).toEqual([1, 2, 3, 4, 5]);
});

it('shows the last value once the pointer rests on a slow device', () => {
  const { shown } = drag(9, 60);
  expect(shown).toEqual([1, 2]);
  vi.advanceTimersByTime(100);
  expect(shown).toEqual([1, 2, 9]);
});

it('also waits if only every second update is slow', () => {
  expect(drag(9, 60, 10).shown).toEqual([1, 2, 3]);
});

it('follows a pointer that never rests', () => {
  expect(drag(100, 60).shown).toHaveLength(4);
});

it('drops a waiting value when a drag ends, and shows the next drag’s first at once', () => {
  const { throttle, shown } = drag(9, 60);
  throttle.cancel();
  vi.runAllTimers();
  throttle.request(() => shown.push(0));
  expect(shown).toEqual([1, 2, 0]);
});
