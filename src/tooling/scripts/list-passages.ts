/** Splits the lessons and exercises into the passages that the search indexes. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createProcessor } from '@mdx-js/mdx';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import type { Exercise } from '#/course/exercises/author';
import { DESIGN_TEXT } from '#/course/exercises/design/design-api';
import { DESIGN_SLUG, type ExerciseFolder } from '#/course/exercises/exercise-folders';
import { getHeadingId } from '#/course/heading-id';
import { readCourse } from '#/course/node/read-course';
import { readPuzzles } from '#/course/node/read-puzzles';
import type { Section } from '#/course/passage';
import { getFullRules } from '#/course/puzzles/full-rules';
import type { LessonData } from '#/course/schema/lesson';
import { stripTerms } from '#/course/term-markup';
import { type LessonFolder, readLessons } from '../vite/read-lessons';
import { expandSnippets } from '../vite/snippets';

interface Node {
  type: string;
  name?: string | null;
  value?: string;
  attributes?: { name?: string; value?: unknown }[];
  children?: Node[];
}

const PRODUCTION_HEADING = 'In production';
const RECAP_HEADING = 'What to remember';

/** The headings that components add. */
const COMPONENT_HEADINGS: Readonly<Record<string, string>> = {
  Recap: RECAP_HEADING,
  InProduction: PRODUCTION_HEADING,
  Limitations: 'What this lesson leaves out',
  Sources: 'Sources',
};

const processor = createProcessor({ remarkPlugins: [remarkFrontmatter, remarkGfm] });

const getText = ({ type, value, children = [] }: Node): string =>
  value ?? children.map(getText).join(type === 'tableRow' ? ' · ' : '');

const getAttribute = ({ attributes }: Node, name: string): string =>
  String(attributes?.find((attribute) => attribute.name === name)?.value ?? '');

/**
 * Splits a lesson's page into passages, in reading order.
 * @param getComponentTexts Returns the texts that a component takes from the lesson's data.
 */
export function splitPage(
  mdxSource: string,
  getComponentTexts: (component: string, name: string) => readonly string[],
): { section: string; text: string }[] {
  const passages: { section: string; text: string }[] = [];
  let section = '';
  const add = (text: string) => {
    if (text.trim()) passages.push({ section, text: text.replace(/\s+/g, ' ').trim() });
  };
  function visit(node: Node): void {
    const { type, name, children = [] } = node;
    if (type === 'heading') section = getText(node);
    if (['heading', 'paragraph', 'code', 'tableRow'].includes(type)) {
      add(getText(node));
      return;
    }
    if (name === 'Setting') {
      add(
        `${getAttribute(node, 'system')}: ${getAttribute(node, 'name')}. ${children.map(getText).join(' ')}`,
      );
      return;
    }
    if (name) {
      section = name === 'Pitfalls' ? getAttribute(node, 'title') : (COMPONENT_HEADINGS[name] ?? section);
      for (const text of [
        getAttribute(node, 'title'),
        ...getComponentTexts(name, getAttribute(node, 'name')),
      ])
        add(text);
    }
    children.forEach(visit);
  }
  visit(processor.parse(mdxSource) as Node);
  return passages;
}

async function listLessonSections(root: string, lesson: LessonFolder): Promise<Section[]> {
  const { slug, folder, summary, takeaways, errors, exercises } = lesson;
  const read = (file: string) => readFileSync(join(root, folder, file), 'utf8');
  const load = (file: string) => import(pathToFileURL(join(root, folder, file)).href);
  const { story, tasks, quiz }: LessonData = await load('lesson.ts');
  const pictures: Record<string, { caption: string }> = existsSync(join(root, folder, 'pictures.ts'))
    ? await load('pictures.ts')
    : {};
  const { finalBreaks } = readCourse(root);
  const puzzles = (await readPuzzles(root, slug)).filter(({ puzzle }) => !finalBreaks.includes(puzzle.id));
  const page = splitPage(
    expandSnippets(read('lesson.mdx'), (file) => read(`production/${file}`)),
    (component, name) => {
      if (component === 'Intro' && story && tasks)
        return [
          ...story.steps.map(({ caption }) => caption),
          ...tasks.map(({ text }) => text.replaceAll('*', '')),
        ];
      if (component === 'Picture') return [pictures[name]?.caption ?? ''];
      if (component !== 'Quiz') return [];
      // Without options and feedback, which would give the answers away.
      return [
        ...puzzles.map(({ puzzle }) => `${puzzle.title}. ${stripTerms(getFullRules(puzzle))}`),
        ...quiz.map(({ question }) => question),
      ];
    },
  );
  const passages = [
    { section: '', text: summary },
    ...page,
    ...errors.map(({ means }) => ({ section: PRODUCTION_HEADING, text: means })),
    ...takeaways.map((text) => ({ section: RECAP_HEADING, text })),
  ];
  const sections = [...new Set(passages.map(({ section }) => section))].map((section) => ({
    slug,
    path: `/learn/${slug}/${section && `#${getHeadingId(section)}`}`,
    section,
    texts: passages.filter((passage) => passage.section === section).map(({ text }) => text),
    ...(section === PRODUCTION_HEADING && {
      errors: errors.map(({ system, message }) => [system, message] as const),
    }),
  }));
  return [...sections, ...(await Promise.all(exercises.map((entry) => readExerciseSection(root, entry))))];
}

async function readExerciseSection(root: string, entry: ExerciseFolder): Promise<Section> {
  const { slug, lesson, stage, folder } = entry;
  const url = pathToFileURL(join(root, folder, 'exercise.ts'));
  const { title, summary, task }: Exercise = (await import(url.href)).default;
  const guide =
    stage === null ? [] : splitPage(readFileSync(join(root, folder, 'guide.mdx'), 'utf8'), () => []);
  return {
    slug: lesson,
    title: `${stage === null ? 'Exercise' : `Project, stage ${stage}`}: ${title}`,
    path: `/exercises/${slug}/`,
    section: '',
    texts: [summary, ...task, ...guide.map(({ text }) => text)],
  };
}

const designSection: Section = {
  slug: null,
  title: DESIGN_TEXT.title,
  path: `/exercises/${DESIGN_SLUG}/`,
  section: '',
  texts: [DESIGN_TEXT.summary, ...DESIGN_TEXT.task],
};

/** Lists the sections of all lessons and exercises under `<root>/lessons`, in course order. */
export async function listSections(root: string): Promise<Section[]> {
  const sections = await Promise.all(readLessons(root).map((lesson) => listLessonSections(root, lesson)));
  return [...sections.flat(), designSection];
}
