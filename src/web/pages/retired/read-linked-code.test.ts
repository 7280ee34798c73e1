import { deflateSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { toBase64 } from '#/engine/share-links/base64';
import { readLinkedCode } from './read-linked-code';

const pack = (value: unknown) => `#code=v1.${toBase64(deflateSync(strToU8(JSON.stringify(value))))}`;
const source = "design({ nodes: ['日本'] });";

it('reads the code of a link, whatever its run is', () => {
  expect(readLinkedCode(pack({ source, run: { startUs: 1e15 } }))).toBe(source);
});

it.each([
  ['is cut short', pack({ source }).slice(0, -8)],
  ['has no code', pack({ source: 1 })],
  ['inflates to megabytes', pack({ source: ' '.repeat(5e6) })],
])('rejects a link that %s', (_, hash) => expect(readLinkedCode(hash)).toBeNull());
