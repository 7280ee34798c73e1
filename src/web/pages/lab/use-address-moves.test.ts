// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { renderHook } from '#/web/ui/render.fixture';
import { useAddressMoves } from './use-address-moves';

const RUN = '#scenario=cap';

function open() {
  stubBrowser();
  history.replaceState({ key: 'entry' }, '', `${RUN}&move=a`);
  return renderHook(() => useAddressMoves(RUN));
}

test('keeps the entry’s key, and takes a move even if the browser refuses another address', () => {
  const moves = open();
  act(() => moves.current[1](['b']));
  expect([location.hash, history.state]).toEqual([`${RUN}&move=b`, { key: 'entry' }]);
  vi.spyOn(history, 'replaceState').mockImplementationOnce(() => {
    throw new DOMException('Too many calls.', 'SecurityError');
  });
  act(() => moves.current[1](['c']));
  expect(moves.current[0]).toEqual(['c']);
});

test.each([
  [`${RUN}&move=b`, ['b']],
  [RUN, null],
  ['#scenario=raft&move=b', ['a']],
])('after Back to %s, has the moves %j', (hash, ids) => {
  const moves = open();
  history.replaceState(null, '', hash);
  act(() => void dispatchEvent(new Event('popstate')));
  expect(moves.current[0]).toEqual(ids);
});
