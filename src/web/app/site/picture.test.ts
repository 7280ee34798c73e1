// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { holdPointer } from '#/web/ui/pointer.fixture';
import { getElement, press, readParts } from '#/web/ui/render.fixture';
import { openSite } from './site.fixture';

test('a picture opens where its address says, and its handle follows keys and a drag until Escape', async () => {
  await openSite('/picture/#outbox/saveFirst/gap=1');
  await expect.poll(() => readParts('verdict')).toHaveLength(1);
  const handle = getElement('[role=slider]');
  const readState = () => [handle.getAttribute('aria-valuenow'), ...readParts('verdict')];
  const [gap, verdict] = readState();
  expect(gap).toBe('1');
  handle.focus();
  press('ArrowUp');
  press('ArrowUp');
  expect(readState()).toEqual(['0', expect.not.stringContaining(verdict ?? '')]);
  press('ArrowDown');

  // All gaps are in one place here, so the first is the nearest.
  holdPointer(handle, [0, 100]).moveTo([0, 50]);
  expect(readState()[0]).toBe('0');
  press('Escape');
  expect(readState()).toEqual([gap, verdict]);
});
