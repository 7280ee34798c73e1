import { deflateSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { toBase64 } from '#/engine/share-links/base64';
import { decodeSharedCode, encodeSharedCode } from './link';

const shared = {
  source: '// Größe ≤ 1\r\nnode.show("日本");',
  run: { seed: 1, calls: [], steps: [], endUs: 1 },
};
const link = encodeSharedCode(shared) ?? '';
const pack = (json: string) => `#code=v1.${toBase64(deflateSync(strToU8(json)))}`;

it('keeps the code exactly', () => {
  expect(decodeSharedCode(link)).toEqual(shared);
});

it.each([
  ['that is cut off', link.slice(0, -12)],
  ['that is empty', '#code='],
  ['with invalid characters', '#code=v1.%%%'],
  ['that inflates to megabytes', pack(JSON.stringify({ ...shared, source: ' '.repeat(5e6) }))],
  ['that is deeply nested', pack('['.repeat(1e5) + ']'.repeat(1e5))],
  [
    'with an unknown fault',
    pack(JSON.stringify({ ...shared, run: { ...shared.run, steps: [{ command: 1 }] } })),
  ],
])('explains a link %s', (_, fragment) => {
  expect(decodeSharedCode(fragment)).toMatch(/damaged/);
});

it('explains a link from another version', () => {
  expect(decodeSharedCode(link.replace('v1.', 'v2.'))).toMatch(/another version/);
});

it('makes no link that it would refuse to open', () => {
  expect(encodeSharedCode({ ...shared, source: ' '.repeat(50_001) })).toBeNull();
});
