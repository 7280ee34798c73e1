import { expect, it } from 'vitest';
import { decodeSharedCode } from '#/side-tools/exercises/model/link';
import { catalog } from '#/side-tools/exercises/web/catalog';
import { listReleaseLinks } from '#/web/pages/releases/releases.fixture';

it.each(listReleaseLinks(/^exercises/))('opens $path of $release', ({ path, hash }) => {
  expect(catalog.map(({ slug }) => `exercises/${slug}/`)).toContain(path);
  expect(decodeSharedCode(hash)).toMatchObject({ source: expect.stringContaining('node.on') });
});
