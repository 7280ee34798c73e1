// @vitest-environment happy-dom
import { lessons } from 'virtual:lessons';
import { expect, test } from 'vitest';
import { PLAYGROUNDS } from '#/course/playground/playgrounds.fixture';
import { clickButtons, getElement, readParts } from '#/web/ui/render.fixture';
import { openSite, readTitle } from './site.fixture';

const getTerm = (slug: string) => lessons.find((lesson) => lesson.slug === slug)?.term ?? '';
const listRows = () =>
  [...document.querySelectorAll<HTMLElement>('[data-row]')].map(({ dataset }) => dataset.row);

test.each(['', '#gone'])(
  'the address /playground/%s opens the bank in free play, with all controls',
  async (hash) => {
    await openSite(`/playground/${hash}`);
    await expect.poll(listRows).toEqual(['any', 'majority', 'all']);
    expect(readParts('goal').join()).toContain('Free play');
    expect(readParts('controls').join()).toMatch(/Replica timeout.*Both withdraw at once/);
  },
);

test('the picker has every playground, and no lesson without one', async () => {
  await openSite('/playground/');
  const links = [...getElement('nav[aria-label=Systems]').querySelectorAll('a')];
  expect(links.flatMap(({ hash }) => hash.slice(1) || []).sort()).toEqual(
    PLAYGROUNDS.map(([slug]) => slug).sort(),
  );
});

test('another system opens without the settings of a link', async () => {
  await openSite('/playground/?playground=cut:A-B#cap');
  await expect.poll(() => readParts('board').join()).toContain('Any replica');
  clickButtons(getTerm('outbox'));
  await expect.poll(listRows).toContain('outbox');
  expect([readTitle(), location.search]).toEqual([`Playground: ${getTerm('outbox')}`, '']);
  expect(readParts('toasts').join()).not.toContain('damaged');
});
