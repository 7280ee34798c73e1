// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test } from 'vitest';
import { stubBrowser } from './browser.fixture';
import { pushEntry, useEntrySnapshot } from './browser-history-entry';
import { renderHook } from './render.fixture';

function open(snapshot: string | null | undefined) {
  stubBrowser();
  return renderHook(() => useEntrySnapshot(() => snapshot));
}

test.each([
  ['second', 'second'],
  [undefined, 'first'],
  [null, undefined],
])('when a tab is hidden, the snapshot %s leaves %s to restore', (snapshot, restored) => {
  open('first');
  open(snapshot);
  document.dispatchEvent(new Event('visibilitychange'));
  expect(open(undefined).current).toBe(restored);
});

test('has a snapshot for each entry of its page, and ignores those of other pages', () => {
  const restored = open('work');
  const first = history.state;
  act(() => pushEntry('/?other'));
  expect(restored.current).toBeUndefined();
  history.replaceState(first, '', '/');
  act(() => void dispatchEvent(new Event('popstate')));
  act(() => pushEntry('/lab/'));
  expect(restored.current).toBe('work');
});
