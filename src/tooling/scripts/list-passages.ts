/** Splits the lessons into the passages that the search indexes. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createProcessor } from '@mdx-js/mdx';
import { flatGroup } from 'd3-array';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import {
  BUG_AND_FIX_HEADING,
  getExplanationAnchor,
  getHeadingId,
  getPuzzleAnchor,
  getStatementAnchor,
  TAKEAWAYS_HEADING,
} from '#/course/heading-id';
import { readCourse } from '#/course/node/read-course';
import { readPuzzles } from '#/course/node/read-puzzles';
import type { Section } from '#/course/passage';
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

/** The headings that components add. */
const COMPONENT_HEADINGS: Readonly<Record<string, string>> = {
  Recap: BUG_AND_FIX_HEADING,
  InProduction: PRODUCTION_HEADING,
  Limitations: 'What this lesson leaves out',
  Sources: 'Sources',
};

const processor = createProcessor({ remarkPlugins: [remarkFrontmatter, remarkGfm] });

const getText = ({ type, value, children = [] }: Node): string =>
  value ?? children.map(getText).join(type === 'tableRow' ? ' · ' : '');

const getAttribute = ({ attributes }: Node, name: string): string =>
  String(attributes?.find((attribute) => attribute.name === name)?.value ?? '');

interface PagePassage {
  readonly section: string;
  /** The id of the puzzle's box, explanation or statement that it is in, if any. */
  readonly anchor?: string | undefined;
  readonly text: string;
}

function findAnchor(node: Node): string | undefined {
  if (node.name === 'Statement')
    return getStatementAnchor(
      getAttribute(node, 'name'),
      node.attributes?.some(({ name }) => name === 'isExtra'),
    );
  if (node.name === 'Explanation') return getExplanationAnchor(getAttribute(node, 'of'));
  return node.name === 'Puzzle' ? getPuzzleAnchor(getAttribute(node, 'id')) : undefined;
}

/**
 * Splits a lesson's page into passages, in reading order.
 * @param getComponentTexts Returns the texts that a component takes from the lesson's data, by the name of its
 * picture or the id of its puzzle.
 */
export function splitPage(
  mdxSource: string,
  getComponentTexts: (component: string, name: string) => readonly string[],
): PagePassage[] {
  const passages: PagePassage[] = [];
  let section = '';
  function visit(node: Node, outerAnchor?: string): void {
    const anchor = findAnchor(node) ?? outerAnchor;
    const add = (text: string) => {
      if (text.trim()) passages.push({ section, anchor, text: text.replace(/\s+/g, ' ').trim() });
    };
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
    if (name === 'Statement') {
      const outerSection = section;
      section = `${getAttribute(node, 'kind')}: ${getAttribute(node, 'name')}`;
      for (const child of children) visit(child, anchor);
      section = outerSection;
      return;
    }
    if (name) {
      section =
        name === 'Pitfalls' || name === 'SetUp'
          ? getAttribute(node, 'title')
          : (COMPONENT_HEADINGS[name] ?? section);
      for (const text of [
        getAttribute(node, 'title'),
        getAttribute(node, 'caption'),
        ...getComponentTexts(
          name,
          getAttribute(node, 'name') || getAttribute(node, 'id') || getAttribute(node, 'puzzle'),
        ),
      ])
        add(text);
    }
    for (const child of children) visit(child, anchor);
  }
  visit(processor.parse(mdxSource) as Node);
  return passages;
}

async function listLessonSections(root: string, lesson: LessonFolder): Promise<Section[]> {
  const { slug, folder, summary, takeaways, errors } = lesson;
  const read = (file: string) => readFileSync(join(root, folder, file), 'utf8');
  const load = (file: string) => import(pathToFileURL(join(root, folder, file)).href);
  const { quiz }: LessonData = await load('lesson.ts');
  const pictures: Record<string, { caption: string }> = existsSync(join(root, folder, 'pictures.ts'))
    ? await load('pictures.ts')
    : {};
  const { finalBreaks } = readCourse(root);
  const puzzles = (await readPuzzles(root, slug)).filter(({ puzzle }) => !finalBreaks.includes(puzzle.id));
  const puzzleTexts = new Map(
    puzzles.map(({ puzzle }) => [puzzle.id, `${puzzle.title}. ${stripTerms(puzzle.rules)}`]),
  );
  const page = splitPage(
    expandSnippets(read('lesson.mdx'), (file) => read(`production/${file}`)),
    (component, name) => {
      if (component === 'Picture') return [pictures[name]?.caption ?? ''];
      if (component === 'Opening' || component === 'Puzzle') return [puzzleTexts.get(name) ?? ''];
      if (component !== 'Quiz') return [];
      // Without options and feedback, which would give the answers away.
      return quiz.map(({ question }) => question);
    },
  );
  const passages: PagePassage[] = [
    { section: '', text: summary },
    ...page,
    ...errors.map(({ means }) => ({ section: PRODUCTION_HEADING, text: means })),
    ...takeaways.map((text) => ({ section: TAKEAWAYS_HEADING, text })),
  ];
  const places = flatGroup(
    passages,
    ({ section }) => section,
    ({ section, anchor }) => anchor ?? getHeadingId(section),
  );
  return places.map(([section, anchor, own]) => ({
    slug,
    path: `/learn/${slug}/${anchor && `#${anchor}`}`,
    section,
    texts: own.map(({ text }) => text),
    ...(section === PRODUCTION_HEADING && {
      errors: errors.map(({ system, message }) => [system, message] as const),
    }),
  }));
}

/** Lists the sections of all lessons in course order. */
export async function listSections(root: string): Promise<Section[]> {
  const sections = await Promise.all(readLessons(root).map((lesson) => listLessonSections(root, lesson)));
  return sections.flat();
}
