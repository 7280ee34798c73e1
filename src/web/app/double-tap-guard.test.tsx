// @vitest-environment happy-dom
import { act, useState } from 'react';
import { expect, test, vi } from 'vitest';
import { stubBrowser, trackListeners } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { installDoubleTapGuard } from './double-tap-guard';

/** Taps a button at these times, and counts its presses. Each press gives it the next label. */
function countPresses(labels: readonly string[], timesMs: readonly number[], pointerType = 'touch'): number {
  function Steps() {
    const [count, setCount] = useState(0);
    return (
      <button type="button" value={count} onClick={() => setCount(count + 1)}>
        {labels[count]}
      </button>
    );
  }
  stubBrowser();
  trackListeners(installDoubleTapGuard);
  const button = render(<Steps />).get<HTMLButtonElement>('button');
  vi.spyOn(document, 'elementFromPoint').mockReturnValue(button);
  for (const timeStamp of timesMs)
    for (const type of ['pointerdown', 'click']) {
      const event = new PointerEvent(type, { pointerType, detail: 1, bubbles: true });
      for (const [name, value] of Object.entries({ timeStamp, isTrusted: true, x: 10, y: 10 }))
        Object.defineProperty(event, name, { value });
      act(() => void button.dispatchEvent(event));
    }
  return Number(button.value);
}

const CHANGING = ['Delete', 'Delete permanently'];

test.each([
  ['a double tap presses only the first of two buttons', CHANGING, [0, 200], 'touch', 1],
  ['a later tap presses the second', CHANGING, [0, 600], 'touch', 2],
  ['two single clicks press both', CHANGING, [0, 200], 'mouse', 2],
  ['quick taps on a button that counts them all count', ['Add 1', 'Add 2'], [0, 200], 'touch', 2],
])('%s', (_, labels, timesMs, pointerType, count) => {
  expect(countPresses(labels, timesMs, pointerType)).toBe(count);
});
