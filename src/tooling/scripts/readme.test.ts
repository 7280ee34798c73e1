/** Compares the claims of the project's README with the code. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCourse } from '#/course/node/read-course';
import { createReportUrl } from '#/web/pages/lesson/create-report-url';
import { BROWSER_TARGETS } from '../vite/browser-targets';

const readme = readFileSync('README.md', 'utf8');

test('counts the lessons as the course does', () => {
  const { slugs, essentials } = readCourse('.');
  expect(readme).toContain(`the ${essentials.length} essential lessons`);
  expect(readme).toContain(`The other ${slugs.length - essentials.length} lessons`);
});

test('promises only the lesson’s name in the report of a mistake', () => {
  const { searchParams } = new URL(createReportUrl('https://example.org/a/b', 'Sagas'));
  expect(searchParams.get('title')).toContain('Sagas');
  expect(readme).toContain("form with the lesson's name filled in");
});

test('names the browsers that the build targets', () => {
  const [, ios, chrome, firefox] = /iOS ([\d.]+), Chrome (\d+), Firefox (\d+)/.exec(readme) ?? [];
  expect(BROWSER_TARGETS).toEqual(
    expect.arrayContaining([`ios${ios}`, `chrome${chrome}`, `firefox${firefox}`]),
  );
});
