// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { press, render, renderHook } from '#/web/ui/render.fixture';
import { useSearchShortcut } from './use-search-shortcut';

test.each<[string, EventModifierInit, string, boolean]>([
  ['k', { ctrlKey: true }, 'button', true],
  ['k', { metaKey: true }, 'button', true],
  ['k', { ctrlKey: true, shiftKey: true }, 'button', false],
  ['k', {}, 'button', false],
  ['/', { ctrlKey: true, altKey: true }, 'button', true],
  ['/', { ctrlKey: true }, 'button', false],
  ['/', {}, 'range', true],
  ['/', {}, 'checkbox', true],
  ['/', {}, 'text', false],
])('%s with %j on a %s opens the search: %s', (key, modifiers, type, opens) => {
  const onPress = vi.fn();
  renderHook(() => useSearchShortcut(onPress));
  render(type === 'button' ? <button type="button" /> : <input type={type} />)
    .get('*')
    .focus();
  expect([!press(key, modifiers), onPress.mock.calls.length]).toEqual([opens, Number(opens)]);
});
