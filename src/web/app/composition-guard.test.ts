// @vitest-environment happy-dom
import { expect, it, vi } from 'vitest';
import { installCompositionGuard } from './composition-guard';

installCompositionGuard();

it.each([
  ['input', { key: 'Enter', isComposing: true }, { isHandled: false, hasDefault: false }],
  ['input', { key: 'Enter', keyCode: 229 }, { isHandled: false, hasDefault: false }],
  ['input', { key: 'ArrowDown', isComposing: true }, { isHandled: false, hasDefault: true }],
  ['textarea', { key: 'Escape', isComposing: true }, { isHandled: false, hasDefault: false }],
  ['input', { key: 'Enter', keyCode: 13 }, { isHandled: true, hasDefault: true }],
  ['textarea', { key: 'Enter', isComposing: true }, { isHandled: false, hasDefault: true }],
])('in <%s>, treats %o as %o', (tag, init, expected) => {
  const field = document.body.appendChild(document.createElement(tag));
  const listener = vi.fn();
  field.addEventListener('keydown', listener);
  const hasDefault = field.dispatchEvent(
    new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true }),
  );
  expect({ isHandled: listener.mock.calls.length > 0, hasDefault }).toEqual(expected);
});
