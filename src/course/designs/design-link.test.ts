import { deflateSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { CASE_NAMES, createDesign, readCase } from '#/engine/designs/designs.fixture';
import { DesignError } from '#/engine/designs/schema';
import { toBase64 } from '#/engine/share-links/base64';
import { DAMAGED_LINK, decodeDesign } from './design-link';
import { encodeDesign } from './design-link.fixture';

const BLANK_DESIGN = createDesign([{ reply: 'ok' }]);

const pack = (text: string) => toBase64(deflateSync(strToU8(text)));

it('carries every recorded design unchanged, also at the end of a sentence', () => {
  for (const name of CASE_NAMES) {
    const named = { name, design: readCase(name) };
    expect(decodeDesign(`${encodeDesign(named)}).`)).toEqual(named);
  }
});

it('rejects a link that is cut short anywhere', () => {
  const text = encodeDesign({ name: 'Blank', design: BLANK_DESIGN });
  for (let length = 0; length < text.length; length++)
    expect(() => decodeDesign(text.slice(0, length))).toThrow(DAMAGED_LINK);
});

it('calls a link damaged if any one character is changed, dropped or doubled', () => {
  const text = encodeDesign({ name: 'Blank', design: BLANK_DESIGN });
  for (const [i, original] of [...text].entries())
    for (const other of ['', original + original, ...'Aaz07-_. %'.replace(original, '')])
      expect(() => decodeDesign(text.slice(0, i) + other + text.slice(i + 1))).toThrow(DAMAGED_LINK);
});

it('blames a link without a checksum for whatever is wrong, and an intact link for nothing', () => {
  for (const json of ['{"parts";', '{"parks":{}}'])
    expect(() => decodeDesign(pack(`x\n${json}`))).toThrow(DAMAGED_LINK);
  const design = { ...BLANK_DESIGN, version: 99 as never };
  expect(() => decodeDesign(encodeDesign({ name: 'x', design }))).toThrow('Update Faultline');
});

it.each([
  ['is too long', 'A'.repeat(1_000_000)],
  ['is a compression bomb', pack(`x\n${' '.repeat(5_000_000)}`)],
  [
    'is nested deeply',
    pack(
      `x\n${JSON.stringify(BLANK_DESIGN).replace('{"reply":"ok"}', `${'{"transaction":['.repeat(9000)}${']}'.repeat(9000)}`)}`,
    ),
  ],
  [
    'has too many cards to draw',
    pack(
      `x\n${JSON.stringify({ ...BLANK_DESIGN, flows: Array(11).fill({ ...BLANK_DESIGN.flows[0], steps: Array(100).fill({ reply: 'ok' }) }) })}`,
    ),
  ],
  ['is not a design', pack('x\n[]')],
])('rejects a link that %s', (_, text) => {
  expect(() => decodeDesign(text)).toThrow(DesignError);
});
