// @vitest-environment happy-dom
import { useState } from 'react';
import { renderToString } from 'react-dom/server';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { click, type Rendered, render, setInputValue } from '../render.fixture';
import { Slider } from './Slider';

let page: Rendered | undefined;
afterEach(() => page?.unmount());

function Latency({ onCommit }: { onCommit: (value: number) => void }) {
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
      valueText={(value) => `${value} milliseconds`}
      onCommit={(next) => {
        setValue(next);
        onCommit(next);
      }}
    />
  );
}

function renderSlider() {
  const committed = vi.fn<(value: number) => void>();
  page = render(<Latency onCommit={committed} />);
  const range = page.get<HTMLInputElement>('input[type=range]');
  const numberInput = page.get<HTMLInputElement>('input[type=number]');
  const button = (name: string) => (page as Rendered).get(`button[aria-label^="${name}"]`);
  return { committed, range, numberInput, button };
}

describe('Slider', () => {
  test('updates the value text while dragging, and commits only on release', () => {
    const { committed, range, numberInput } = renderSlider();
    expect(range.getAttribute('aria-valuetext')).toBe('40 milliseconds');
    setInputValue(range, '55', 'input');
    setInputValue(range, '60', 'input');
    expect(range.getAttribute('aria-valuetext')).toBe('60 milliseconds');
    expect(numberInput.value).toBe('60');
    expect(committed).not.toHaveBeenCalled();
    setInputValue(range, '60', 'change');
    expect(committed.mock.calls).toEqual([[60]]);
  });

  test('steps with minus and plus, and keeps focus at the limits', () => {
    const { committed, button, range } = renderSlider();
    click(button('More'));
    click(button('Less'));
    expect(committed.mock.calls).toEqual([[45], [40]]);
    setInputValue(range, '100', 'input', 'change');
    const more = button('More');
    more.focus();
    click(more);
    expect(committed).toHaveBeenCalledTimes(3);
    expect(more.getAttribute('aria-disabled')).toBe('true');
    expect(document.activeElement).toBe(more);
  });

  test('resets to the default value and then disables the reset button', () => {
    const { committed, button } = renderSlider();
    const reset = button('Reset');
    expect(reset.getAttribute('aria-label')).toBe('Reset Latency to 20 milliseconds');
    click(reset);
    click(reset);
    expect(committed.mock.calls).toEqual([[20]]);
  });

  test('snaps a typed number on commit and ignores invalid text', () => {
    const { committed, numberInput } = renderSlider();
    setInputValue(numberInput, '63', 'input');
    expect(committed).not.toHaveBeenCalled();
    setInputValue(numberInput, '63', 'change');
    expect(committed.mock.calls).toEqual([[65]]);
    setInputValue(numberInput, '', 'input', 'change');
    expect(numberInput.value).toBe('65');
    expect(committed).toHaveBeenCalledTimes(1);
  });

  test('renders no style attribute on the server', () => {
    const html = renderToString(<Latency onCommit={() => {}} />);
    expect(html).toContain('x2="40%"');
    expect(html).not.toContain('style=');
  });
});
