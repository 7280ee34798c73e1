/**
 * Opens what people have kept from earlier releases. Each folder has links, relative to the site, and may have a
 * progress file and a hand-in. Never regenerate them: add a folder per release. A link must open its scenario, but
 * need not replay.
 */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { parseGradingLink } from '#/course/assignments/assignment';
import { gradeSubmissions } from '#/course/assignments/grade-submissions';
import { decodeDesign } from '#/course/designs/design-link';
import { decodeSharedCode } from '#/course/exercises/link';
import { findCurrent, listIds } from '#/course/grading/successors';
import type { Question } from '#/course/schema/quiz';
import { review } from '#/engine/designs/review/review.fixture';
import { decodeLink } from '#/engine/share-links/codec';
import { openLink } from '#/engine/share-links/open';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadContent } from '#/web/pages/lab/load-content';
import { createGrader } from '#/web/pages/teach/browser-grader';
import { courseItems } from '#/web/pages/teach/course-items';
import { createSubmission } from '#/web/pages/teach/create-submission';
import { parseEmbedHash } from '#/web/pictures/picture-source';
import { nullTicker, Player } from '#/web/player';
import { parseProgress } from '#/web/progress/parse-progress';
import { matchRoute } from '#/web/router';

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
const submissionFiles = import.meta.glob<string>('./*/submission.json', {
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

async function expectPictureToOpen(hash: string): Promise<void> {
  const { slug, name } = parseEmbedHash(hash);
  const lesson = await lessonLoaders[slug]?.();
  expect(await lesson?.loadPictures()).toHaveProperty([name]);
}

/** Grades a release's hand-in, and a new one made from its progress file, against its assignment. */
async function gradeRelease(folder: string, edit = (question: Question) => question) {
  const link = links.find(
    ([file, link]) => file.startsWith(`./${folder}/`) && link.startsWith('assignment/'),
  );
  const assignment = parseGradingLink(link?.[1] ?? '', courseItems);
  const saved = parseProgress(progressFiles[`./${folder}/progress.json`] ?? '');
  if (typeof assignment === 'string' || !saved.ok) throw new Error('The link or the progress doesn’t open.');
  const oldSubmission = submissionFiles[`./${folder}/submission.json`] ?? '';
  const newSubmission = JSON.stringify(createSubmission(assignment, { student: 'Bob' }, saved.progress));
  const files = [oldSubmission, newSubmission].map((text) => ({ name: 'work.json', read: () => text }));
  const course = createGrader(new AbortController().signal);
  const grader = { ...course, loadQuiz: async (slug: string) => (await course.loadQuiz(slug)).map(edit) };
  const rows = [];
  for await (const { cells } of gradeSubmissions(files, grader, assignment)) rows.push(cells);
  return rows;
}

it.each(links)('opens the link in %s', async (_, link) => {
  const { pathname, hash } = new URL(link, 'https://example.org/');
  const path = pathname.slice(1);
  const route = matchRoute(path);
  if (route.page === 'lab' || route.page === 'embed') return expectScenarioToOpen(hash);
  if (path === 'design/')
    return expect(review(decodeDesign(hash.replace('#cards=', '')).design).status).toBe('holds');
  if (route.page === 'picture') return expectPictureToOpen(hash);
  if (route.page === 'puzzle') return expect(findCurrent(puzzles, route.id)).toBeDefined();
  if (route.page === 'lesson') return expect(lessons.map(({ slug }) => slug)).toContain(route.slug);
  if (path === 'assignment/')
    return expect(parseGradingLink(hash, courseItems)).toMatchObject({ isDamaged: false });
  if (route.page !== 'tool') throw new Error(`No test opens a link to the page “${route.page}”.`);
  expect(courseItems.exercises).toContain(path.split('/')[1] ?? '');
  expect(decodeSharedCode(hash)).toMatchObject({ source: expect.stringContaining('node.on') });
});

it.each(Object.entries(progressFiles))('reads everything in %s', (_, text) => {
  const { version, ...work } = JSON.parse(text);
  for (const lesson of Object.values<Record<string, unknown>>(work.lessons)) {
    // 1.0.0 writes these, but puts nothing into them.
    delete lesson.answers;
    delete lesson.challenge;
    // Lessons no longer have stories and tasks.
    for (const tick of [
      'prediction',
      'isPredictionRevealed',
      'storyStepsSeen',
      'isStoryFinished',
      'doneTasks',
    ])
      delete lesson[tick];
  }
  // 1.2.0 saves designs as drafts.
  work.designs ??= (work.exercises['card-designs']?.drafts ?? []).map(({ source }: { source: string }) => ({
    source,
  }));
  delete work.exercises['card-designs'];
  expect(parseProgress(text)).toMatchObject({ ok: true, invalidPaths: [], progress: work });
});

it.each(Object.entries(progressFiles))(
  'has every puzzle in %s, or a successor for its address',
  (_, text) => {
    expect(Object.keys(JSON.parse(text).puzzles).filter((id) => !findCurrent(puzzles, id))).toEqual([]);
  },
);

it('keeps the full score for every question and puzzle of 1.0.0, from a hand-in and from progress', async () => {
  // If this fails, a goal or key has changed. Give that item a new id, and list the old one in its `replaces`.
  const expected = {
    score: 209,
    unaided: 209,
    'maximum score': 209,
    'first answers right': 140,
    'puzzles solved': 69,
  };
  for (const cells of await gradeRelease('v1-0-0-everything')) {
    const lost = Object.entries(cells).filter(([column, cell]) =>
      column.endsWith(': solved') ? cell === 'no' : /^(wrong|not answered)/.test(String(cell)),
    );
    expect(lost).toEqual([]);
    expect(cells).toMatchObject(expected);
  }
});

it('keeps the credit for puzzles and guided questions, from a hand-in and from progress', async () => {
  // The first question was missed before its twin was answered, and one puzzle is half played.
  const expected = {
    'first answers right': 1,
    'puzzles solved': 2,
    'puzzle overdraw: unaided': 'yes',
    'puzzle fix-the-key: unaided': 'no',
    'puzzle fix-the-key: designs tried': 2,
    'puzzle majority: solved': 'no',
    'puzzle majority: hints': 1,
  };
  expect(await gradeRelease('v1-0-0')).toMatchObject([expected, expected]);
});

it('keeps the scores of 1.1.0, from a hand-in and from progress', async () => {
  // Of three questions, one is right, and one was missed before its twin was answered. One of two puzzles is solved.
  const expected = {
    score: 2,
    unaided: 2,
    'maximum score': 5,
    'first answers right': 1,
    'puzzles solved': 1,
    'puzzle pay-twice: unaided': 'yes',
    'puzzle hotel-without-flight: solved': 'no',
    'puzzle hotel-without-flight: unaided': 'no',
  };
  expect(await gradeRelease('v1-1-0')).toMatchObject([expected, expected]);
});

it('keeps the scores for the briefs of 1.2.0, from a hand-in and from progress', async () => {
  // One brief is won with the second design, and the other was attacked once.
  const expected = {
    score: 1,
    unaided: 1,
    'maximum score': 2,
    'puzzle last-seat: designs tried': 2,
    'puzzle charge-once: solved': 'no',
    'puzzle charge-once: designs tried': 1,
  };
  expect(await gradeRelease('v1-2-0-briefs')).toMatchObject([expected, expected]);
});

const removeTwin = (question: Question): Question =>
  question.kind === 'predict' ? { ...question, twin: undefined } : question;

function rewriteTwin(question: Question): Question {
  if (question.kind !== 'predict' || !question.twin) return question;
  const options = question.twin.options.map((option) => ({ ...option, id: `new-${option.id}` }));
  return { ...question, twin: { ...question.twin, options, key: `new-${question.twin.key}` } };
}

function replaceQuestion(question: Question): Question {
  const successor = { ...question, id: `new-${question.id}`, replaces: listIds(question) };
  if (successor.kind !== 'possibilities') return successor;
  return { ...successor, items: successor.items.map((item) => ({ ...item, isYes: !item.isYes })) };
}

it.each([
  ['twin is removed', removeTwin],
  ['twin is rewritten', rewriteTwin],
  ['question is replaced', replaceQuestion],
])('keeps the scores of right and wrong first answers if every %s', async (_, edit) => {
  const getScores = (rows: Awaited<ReturnType<typeof gradeRelease>>) =>
    rows.map((cells) => [cells.score, cells['maximum score'], cells.unaided]);
  expect(getScores(await gradeRelease('v1-0-0', edit))).toEqual(getScores(await gradeRelease('v1-0-0')));
});
