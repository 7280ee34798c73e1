/**
 * Opens what people have kept from earlier releases. Each folder has links, relative to the site, and a progress
 * file. Never regenerate them: add a folder per release. A link must open its scenario, but need not replay.
 */

import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { parseGradingLink } from '#/course/assignments/assignment';
import { gradeSubmissions } from '#/course/assignments/grade-submissions';
import { decodeSharedCode } from '#/course/exercises/link';
import { decodeLink } from '#/engine/scenario/link/codec';
import { openLink } from '#/engine/scenario/link/open';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadContent } from '#/web/pages/lab/load-content';
import { createGrader } from '#/web/pages/teach/browser-grader';
import { courseItems } from '#/web/pages/teach/course-items';
import { createSubmission } from '#/web/pages/teach/create-submission';
import { nullTicker, Player } from '#/web/player';
import { parseProgress } from '#/web/progress/parse-progress';
import { matchRoute } from '#/web/router';
import oldSubmission from './before-puzzles/submission.json?raw';

const linkFiles = import.meta.glob<string>('./*/links.txt', {
  eager: true,
  query: '?raw',
  import: 'default',
});
const progressFiles = import.meta.glob<string>('./*/progress.json', {
  eager: true,
  query: '?raw',
  import: 'default',
});
const links = Object.entries(linkFiles).flatMap(([file, text]) =>
  text
    .trimEnd()
    .split('\n')
    .map((link, i) => [`${file}:${i + 1}`, link] as const),
);
const content = await loadContent();

async function expectScenarioToOpen(hash: string): Promise<void> {
  const name = new URLSearchParams(hash.slice(1)).get('scenario');
  if (name) return expect(content.scenarios).toHaveProperty([name]);
  const result = await openLink(hash, content, loadProtocol);
  const run = result.ok ? result : result.fallback;
  if (!run) throw new Error(`The link opens nothing: ${JSON.stringify(result)}`);
  const { scenario, payload } = run;
  const player = new Player({
    scenario,
    module: await loadProtocol(scenario.protocol),
    ticker: nullTicker,
    ...(payload && { variant: payload.variant ?? {}, steps: payload.steps, opening: payload.cursor }),
  });
  expect(player.scenario.name).toBe(decodeLink(hash).payload?.scenario);
}

it.each(links)('opens the link in %s', async (_, link) => {
  const { pathname, hash } = new URL(link, 'https://example.org/');
  const route = matchRoute(pathname.slice(1));
  if (route.page === 'lab' || route.page === 'embed') return expectScenarioToOpen(hash);
  if (route.page === 'lesson') return expect(lessons.map(({ slug }) => slug)).toContain(route.slug);
  if (route.page === 'assignment')
    return expect(parseGradingLink(hash, courseItems)).toMatchObject({ isDamaged: false });
  if (route.page !== 'exercise') throw new Error(`No test opens a link to the page “${route.page}”.`);
  expect(courseItems.exercises).toContain(route.slug);
  expect(decodeSharedCode(hash)).toMatchObject({ source: expect.stringContaining('node.on') });
});

it.each(Object.entries(progressFiles))('reads everything in %s', (_, text) => {
  const { version, ...work } = JSON.parse(text);
  expect(parseProgress(text)).toMatchObject({ ok: true, invalidPaths: [], progress: work });
});

it('keeps the credit for a challenge that puzzles have replaced, from a hand-in and from progress', async () => {
  const assignment = parseGradingLink(linkFiles['./before-puzzles/links.txt'] ?? '', courseItems);
  const saved = parseProgress(progressFiles['./before-puzzles/progress.json'] ?? '');
  if (typeof assignment === 'string' || !saved.ok) throw new Error('The link or the progress doesn’t open.');
  const newSubmission = JSON.stringify(createSubmission(assignment, { student: 'Bob' }, saved.progress));
  const files = [oldSubmission, newSubmission].map((text) => ({ name: 'work.json', read: () => text }));
  const rows = [];
  for await (const { cells } of gradeSubmissions(
    files,
    createGrader(new AbortController().signal),
    assignment,
  ))
    rows.push(cells);
  // Of the two challenges, the unsolved one leaves the maximum.
  const expected = {
    'first answers right': 3,
    'challenges solved': 1,
    challenges: 1,
    puzzles: 0,
    'neither: challenge solved': 'yes (unverified)',
  };
  expect(rows).toMatchObject([expected, expected]);
});
