import { expect, test } from 'vitest';
import { getShortcutKey } from './shortcut-key';

test.each([
  ['Russian', 'я', 'KeyZ', 'z'],
  ['Russian with Shift', 'Я', 'KeyZ', 'z'],
  ['Greek', 'ψ', 'KeyC', 'c'],
  ['Hebrew', 'ז', 'KeyZ', 'z'],
  ['Arabic', 'لا', 'KeyB', 'b'],
  ['Thai', 'ั', 'KeyY', 'y'],
  ['Korean input method', 'Process', 'KeyD', 'd'],
  ['AZERTY', 'z', 'KeyW', 'z'],
  ['QWERTZ', 'Y', 'KeyZ', 'y'],
  ['Dvorak', ';', 'KeyZ', ';'],
  ['BÉPO', 'à', 'KeyZ', 'à'],
])('%s: reads %s on %s as %s', (_layout, key, code, expected) => {
  expect(getShortcutKey({ key, code })).toBe(expected);
});
