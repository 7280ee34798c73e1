// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { type ClientPoint, FINGER, holdPointer } from '../pointer.fixture';
import { render, setInputValue } from '../render.fixture';
import { Range } from './Range';

type Finger = ReturnType<typeof holdPointer>;

function slide(finger: Finger, input: HTMLInputElement, to: ClientPoint): void {
  finger.moveTo(to);
  setInputValue(input, '70', 'input');
}

test.each<[string, (finger: Finger, input: HTMLInputElement) => void, string]>([
  ['a tap', (finger) => finger.release(), '80'],
  ['a scroll', (finger, input) => slide(finger, input, [0, 40]), '10'],
  ['a drag', (finger, input) => slide(finger, input, [40, 0]), '70'],
])('holds a finger’s value back until it turns out to be %s', (_, finish, value) => {
  const onChange = vi.fn();
  const input = render(<Range defaultValue={10} onChange={onChange} />).get<HTMLInputElement>('input');
  const finger = holdPointer(input, [0, 0], FINGER);
  setInputValue(input, '80', 'input');
  expect(onChange).not.toHaveBeenCalled();
  finish(finger, input);
  expect(input.value).toBe(value);
});
