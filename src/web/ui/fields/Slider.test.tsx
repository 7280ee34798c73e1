// @vitest-environment happy-dom
import { act, useState } from 'react';
import { renderToString } from 'react-dom/server';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { click, press, type Rendered, render, setInputValue } from '../render.fixture';
import { Slider } from './Slider';

let page: Rendered | undefined;
afterEach(() => page?.unmount());

function LatencySlider({ onCommit }: { onCommit: (value: number) => void }) {
  const [value, setValue] = useState(40);
  return (
    <Slider
      label="Latency"
      value={value}
      min={0}
      max={100}
      step={5}
      unit="ms"
      defaultValue={20}
      onCommit={(next) => {
        setValue(next);
        onCommit(next);
      }}
    />
  );
}

function renderSlider() {
  const onCommit = vi.fn<(value: number) => void>();
  page = render(<LatencySlider onCommit={onCommit} />);
  const range = page.get<HTMLInputElement>('input[type=range]');
  const numberInput = page.get<HTMLInputElement>('input[type=number]');
  const getButton = (name: string) => (page as Rendered).get(`button[aria-label^="${name}"]`);
  return { onCommit, range, numberInput, getButton };
}

describe('Slider', () => {
  test('updates the value text while dragging, and commits only on release', () => {
    const { onCommit, range, numberInput } = renderSlider();
    expect(range.getAttribute('aria-valuetext')).toBe('40 ms');
    setInputValue(range, '55', 'input');
    setInputValue(range, '60', 'input');
    expect(range.getAttribute('aria-valuetext')).toBe('60 ms');
    expect(numberInput.value).toBe('60');
    expect(onCommit).not.toHaveBeenCalled();
    setInputValue(range, '60', 'change');
    expect(onCommit.mock.calls).toEqual([[60]]);
  });

  test.each(['keyup', 'blur'])('commits a held key once, on %s', (type) => {
    const { onCommit, range } = renderSlider();
    range.focus();
    for (const value of ['45', '50']) {
      press('ArrowRight');
      setInputValue(range, value, 'input', 'change');
    }
    expect(onCommit).not.toHaveBeenCalled();
    act(() => void range.dispatchEvent(new Event(type)));
    expect(onCommit.mock.calls).toEqual([[50]]);
  });

  test('ignores the rest of a drag after Escape, but not the next change', () => {
    const { onCommit, range } = renderSlider();
    setInputValue(range, '55', 'input');
    press('Escape');
    setInputValue(range, '60', 'input', 'change');
    expect(range.value).toBe('40');
    setInputValue(range, '45', 'input', 'change');
    expect(onCommit.mock.calls).toEqual([[45]]);
  });

  test('steps with minus and plus, and keeps focus at the limits', () => {
    const { onCommit, getButton, range } = renderSlider();
    click(getButton('More'));
    click(getButton('Less'));
    expect(onCommit.mock.calls).toEqual([[45], [40]]);
    setInputValue(range, '100', 'input', 'change');
    const moreButton = getButton('More');
    moreButton.focus();
    click(moreButton);
    expect(onCommit).toHaveBeenCalledTimes(3);
    expect(moreButton.getAttribute('aria-disabled')).toBe('true');
    expect(document.activeElement).toBe(moreButton);
  });

  test('resets to the default value and then disables the reset button', () => {
    const { onCommit, getButton } = renderSlider();
    const resetButton = getButton('Reset');
    expect(resetButton.getAttribute('aria-label')).toBe('Reset Latency to 20 ms');
    click(resetButton);
    click(resetButton);
    expect(onCommit.mock.calls).toEqual([[20]]);
  });

  test('snaps a typed number on commit and ignores invalid text', () => {
    const { onCommit, numberInput } = renderSlider();
    setInputValue(numberInput, '63', 'input');
    expect(onCommit).not.toHaveBeenCalled();
    setInputValue(numberInput, '63', 'change');
    expect(onCommit.mock.calls).toEqual([[65]]);
    setInputValue(numberInput, '', 'input', 'change');
    expect(numberInput.value).toBe('65');
    expect(onCommit).toHaveBeenCalledTimes(1);
  });

  test('renders no style attribute on the server', () => {
    const html = renderToString(<LatencySlider onCommit={() => {}} />);
    expect(html).toContain('x2="40%"');
    expect(html).not.toContain('style=');
  });
});
