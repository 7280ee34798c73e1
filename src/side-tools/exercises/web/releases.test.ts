import { expect, it } from 'vitest';
import { decodeSharedCode } from '#/course/exercises/link';
import { catalog } from '#/web/pages/exercise/catalog';
import { listReleaseLinks } from '#/web/pages/releases/releases.fixture';

it.each(listReleaseLinks(/^exercises/))('opens $path of $release', ({ path, hash }) => {
  expect(catalog.map(({ slug }) => `exercises/${slug}/`)).toContain(path);
  expect(decodeSharedCode(hash)).toMatchObject({ source: expect.stringContaining('node.on') });
});
