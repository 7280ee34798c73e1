import { expect, it } from 'vitest';
import { MAX_SOURCE_LENGTH } from '#/course/max-source-length';
import { packJson } from '#/engine/share-links/packed-json';
import { FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { emptyProgress, PROGRESS_KEY } from './progress';
import { unpackDesigns } from './unpack-designs';

/** A link is a saved design with a version in front. */
const pack = (name: string, json: string) =>
  packJson(`${name}\n${json}`, { version: 1, hasChecksum: true }).slice('1.'.length);

const toDesigns = (sources: readonly (string | null)[]) =>
  sources.map((source, i) => ({ id: `d${i}`, revision: 2, source, updatedAtMs: i + 1 }));

const toFile = (sources: readonly string[]) =>
  JSON.stringify({ ...emptyProgress, designs: toDesigns(sources) });

const packed = pack('Café “1”', '{\n"flows": []}');
const plain = '{"name":"Café “1”","design":{"flows":[]}}';

it('turns a packed design into JSON, and leaves the others as they are', () => {
  const others = [plain, null, 'damaged', pack('No JSON', '{')];
  expect(unpackDesigns(toDesigns([packed, ...others]))).toEqual(toDesigns([plain, ...others]));
});

it('saves the JSON, and knows the packed copy in an older file as the same design', async () => {
  const browser = new FakeBrowser();
  browser.storage.setItem(PROGRESS_KEY, toFile([packed]));
  const tab = await browser.open();
  await tab.importJson(toFile([packed]));
  tab.update('cap', (lesson) => ({ ...lesson, isDone: true }));
  expect(JSON.parse(browser.storage.getItem(PROGRESS_KEY) ?? '').designs).toEqual(toDesigns([plain]));
});

it('keeps a design packed if its JSON would be too long to load again', () => {
  const long = pack('Long', JSON.stringify('a'.repeat(MAX_SOURCE_LENGTH - 10)));
  expect(parseProgress(toFile([long]))).toMatchObject({
    invalidPaths: [],
    progress: { designs: toDesigns([long]) },
  });
});

it('bounds what a small file unpacks to, however often it is loaded', () => {
  const designs = toDesigns(Array(1000).fill(pack('Large', JSON.stringify('a'.repeat(40_000)))));
  const unpacked = unpackDesigns(designs);
  expect(unpacked).toHaveLength(1000);
  expect(JSON.stringify(unpacked).length).toBeLessThan(1_500_000);
  expect(unpackDesigns(unpacked)).toEqual(unpacked);
});
