import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

const ann = { ballot: 1, value: 'Ann' };

function createAcceptor() {
  const disk = { promised: 0 };
  const acceptor: fixed.Acceptor = { promised: 0, saveToDisk: () => Object.assign(disk, acceptor) };
  return { acceptor, disk };
}

it.each([
  ['broken', 'accepted', broken],
  ['fixed', 'rejected', fixed],
])('after “no value”, the %s version answers an older ballot with “%s”', (_, answer, code) => {
  const { acceptor } = createAcceptor();
  expect(code.onPrepare(acceptor, 2)).toBe('no value');
  expect(code.onAccept(acceptor, ann)).toBe(answer);
});

it('the fixed version reports an accepted value, and saves its promise', () => {
  const { acceptor, disk } = createAcceptor();
  fixed.onAccept(acceptor, ann);
  expect(fixed.onPrepare(acceptor, 2)).toBe(ann);
  expect(disk.promised).toBe(2);
});

it('the fixed version answers a repeated prepare again, and rejects only a lower one', () => {
  const { acceptor } = createAcceptor();
  expect([2, 2, 1].map((ballot) => fixed.onPrepare(acceptor, ballot))).toEqual([
    'no value',
    'no value',
    'rejected',
  ]);
});
