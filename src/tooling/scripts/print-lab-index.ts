/** Prints what pages show of protocols, scenarios, puzzles and questions before they have loaded them, as JSON. */

import { basename, dirname } from 'node:path';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import type { Replaceable } from '#/course/grading/successors';
import { loadRawContent } from '#/course/node/load-content';
import { parseContent } from '#/course/parse-content';
import { sortByPlacement } from '#/course/puzzles/placed-puzzles';
import { rateDifficulty } from '#/course/puzzles/solution';
import { protocolNames } from '#/protocols';
import { loadProtocol } from '#/protocols/load-protocol';
import type { LabIndex } from '../vite/lab-index';
import { estimatePracticeMinutes, estimateTourTime } from './playing-time';

const protocols: LabIndex['protocols'] = {};
for (const name of protocolNames) {
  const { labels, mutants = {} } = await loadProtocol(name);
  protocols[name] = { title: labels.title, bugCount: Object.keys(mutants).length };
}

// Only scenarios are parsed, so that the Lab also opens while a lesson is being written.
const raw = await loadRawContent();
const lessonScenarios = raw.lessons.map(({ slug, data }) => ({
  source: slug,
  data: (data as { scenario: unknown }).scenario,
}));
const { content } = parseContent({ lessons: [], scenarios: [...lessonScenarios, ...raw.scenarios] });
const folders = new Map(raw.scenarios.map(({ source }) => [basename(source, '.ts'), dirname(source)]));
const scenarios = Object.values(content.scenarios).map(({ name, protocol, term }) => ({
  name,
  protocol,
  term,
  folder: folders.get(name),
}));

const puzzles: LabIndex['puzzles'] = [];
for (const { slug, puzzles: own = [], files } of raw.lessons)
  for (const { puzzle, solution } of sortByPlacement(own, files?.['lesson.mdx'] ?? '')) {
    const { id, replaces, kind, title, concept, isOptional } = puzzle;
    const par = kind === 'break' && solution ? solution.moves.length : null;
    const difficulty = rateDifficulty(puzzle, solution);
    puzzles.push({ id, replaces, lesson: slug, kind, title, concept, isOptional, par, difficulty });
  }

const practiceMinutes = Object.fromEntries(
  raw.lessons.map((lesson) => [lesson.slug, estimatePracticeMinutes(lesson)]),
);

const quizQuestions = Object.fromEntries(
  raw.lessons.map(({ slug, data }) => {
    const { quiz = [] } = data as { quiz?: Replaceable[] };
    return [slug, quiz.map(({ id, replaces }) => ({ id, replaces }))];
  }),
);

console.log(
  JSON.stringify({
    protocols,
    scenarios,
    puzzles,
    quizQuestions,
    dares: PREPARED_DARES.map(({ id, title, briefId }) => ({ id, title, briefId })),
    tourTime: estimateTourTime(raw.lessons.flatMap((lesson) => lesson.puzzles ?? [])),
    practiceMinutes,
  } satisfies LabIndex),
);
