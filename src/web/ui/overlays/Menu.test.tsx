// @vitest-environment happy-dom
import { act } from 'react';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { stubBrowser } from '../browser.fixture';
import { click, press, type Rendered, render } from '../render.fixture';
import { Menu, type MenuEntry } from './Menu';

let page: Rendered | undefined;
afterEach(() => page?.unmount());

beforeEach(() => stubBrowser());

function openMenu(extraItems: MenuEntry[] = []) {
  const onSelect = vi.fn<(id: string) => void>();
  const createAction = (id: string, label: string) => ({ id, label, onSelect: () => onSelect(id) });
  const items: MenuEntry[] = [
    { heading: 'Machine' },
    createAction('crash', 'Crash'),
    { ...createAction('restart', 'Restart'), unavailable: true },
    createAction('pause', 'Pause'),
    ...extraItems,
  ];
  page = render(<Menu label="Node B" items={items} />);
  page.get('button').focus();
  press('ArrowDown');
  return { onSelect, view: page };
}

const getFocusedText = () => document.activeElement?.textContent;

describe('Menu', () => {
  test('opens on ArrowDown and focuses the first action, skipping the heading', () => {
    const { view } = openMenu();
    expect(view.get('button').getAttribute('aria-expanded')).toBe('true');
    expect(getFocusedText()).toBe('Crash');
  });

  test('supports wrapping arrow keys, Home, End and typeahead', () => {
    openMenu();
    press('ArrowUp');
    expect(getFocusedText()).toBe('Pause');
    press('ArrowDown');
    expect(getFocusedText()).toBe('Crash');
    press('End');
    expect(getFocusedText()).toBe('Pause');
    press('Home');
    press('r');
    expect(getFocusedText()).toBe('Restart');
    expect(press('q')).toBe(true);
    expect(getFocusedText()).toBe('Restart');
  });

  test('runs the selected action once and closes, unless the action is unavailable', () => {
    const { onSelect, view } = openMenu();
    const findItem = (name: string) =>
      [...view.container.querySelectorAll('[role=menuitem]')].find((item) => item.textContent === name);
    click(findItem('Restart') as Element);
    expect(onSelect).not.toHaveBeenCalled();
    expect(view.get('button').getAttribute('aria-expanded')).toBe('true');
    click(findItem('Pause') as Element);
    expect(onSelect.mock.calls).toEqual([['pause']]);
    expect(view.get('button').getAttribute('aria-expanded')).toBe('false');
  });

  test('does not propagate handled keys', () => {
    const listener = vi.fn<() => void>();
    document.body.addEventListener('keydown', listener);
    openMenu();
    listener.mockClear();
    press('p');
    expect(getFocusedText()).toBe('Pause');
    document.body.removeEventListener('keydown', listener);
    expect(listener).not.toHaveBeenCalled();
  });

  test('exposes the checked state of an option', () => {
    const { view } = openMenu([{ id: 'lanes', label: 'Show lanes', checked: false, onSelect: () => {} }]);
    expect(view.get('[role=menuitemcheckbox]').getAttribute('aria-checked')).toBe('false');
  });

  test.each([
    [-20, 'true'],
    [-50, 'false'],
    [5000, 'false'],
  ])('stays open only while its button is in sight, which scrolls to %i px', (top, isExpanded) => {
    const button = openMenu().view.get('button');
    vi.spyOn(button, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, top, 80, 44));
    act(() => void dispatchEvent(new Event('scroll')));
    expect(button.getAttribute('aria-expanded')).toBe(isExpanded);
  });

  test('closes on Tab', () => {
    const { view } = openMenu();
    act(() => void press('Tab'));
    expect(view.get('button').getAttribute('aria-expanded')).toBe('false');
  });
});
