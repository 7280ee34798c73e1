import { deflateSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { toBase64 } from '#/engine/share-links/base64';
import { FakeBrowser } from '#/web/progress/fake-browser.fixture';
import { formatCodeDrafts, readLinkedCode } from './retired-code';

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

it('lists every draft of a design, also from a progress file, and no other code', async () => {
  const [old, current] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
  old.saveDraft('outbox', 'a', 'an exercise');
  expect(formatCodeDrafts(old.store.getState().progress)).toBe('');
  old.saveDraft('design', 'b', 'older');
  old.saveDraft('design', 'c', 'newer');
  await current.importJson(old.exportJson());
  expect(formatCodeDrafts(current.store.getState().progress)).toBe(
    '// Draft 2 of 2\n\nnewer\n\n// Draft 1 of 2\n\nolder\n',
  );
});
