// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { press, render, setInputValue } from '../render.fixture';
import { NumberField } from './NumberField';

test('Escape discards a draft, and reaches a dialog only once there is none', () => {
  const onCommit = vi.fn();
  const page = render(<NumberField label="Nodes" value={3} min={1} max={9} onCommit={onCommit} />);
  const input = page.get<HTMLInputElement>('input');
  input.focus();
  setInputValue(input, '7', 'input');
  expect([input.value, press('Escape'), input.value, press('Escape')]).toEqual(['7', false, '3', true]);
  setInputValue(input, '3.2', 'input', 'change');
  expect(onCommit).not.toHaveBeenCalled();
});
