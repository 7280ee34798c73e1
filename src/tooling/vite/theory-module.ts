/** Generates `virtual:theory`: an MDX page with the usual model, and then each part's statements, definitions first. */

import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { readCourse } from '../../course/node/read-course.ts';
import type { ParsedStatement } from '../../course/statement.ts';
import { TERM_ELEMENT } from '../../course/term-markup.ts';
import { type LessonFolder, readLessons } from './read-lessons.ts';

/** The name of the statement that the others assume. */
const MODEL_NAME = 'Usual model';

function formatStatement(
  { kind, name, anchor, body }: ParsedStatement,
  { slug, number, term }: LessonFolder,
): string {
  const path = `/learn/${slug}/`;
  const text = body.replace(TERM_ELEMENT, '*$2*').replaceAll('](#', `](${path}#`);
  const link = `[Lesson ${number} · ${term}](${path}#${anchor})`;
  return `<Statement kind="${kind}" name="${name}" isExtra>${text}${link}\n\n</Statement>`;
}

/** Returns the page's MDX source. */
export function generateTheory(root: string): string {
  const boxes = readLessons(root).flatMap((lesson) =>
    lesson.statements.map((statement) => ({
      slug: lesson.slug,
      isModel: statement.name === MODEL_NAME,
      rank: statement.kind === 'Definition' ? 0 : 1,
      source: formatStatement(statement, lesson),
    })),
  );
  const formatSection = (title: string, own: typeof boxes) => [
    `## ${title}`,
    ...own.toSorted((a, b) => a.rank - b.rank).map(({ source }) => source),
  ];
  return [
    ...formatSection(
      'The model',
      boxes.filter(({ isModel }) => isModel),
    ),
    ...readCourse(root).parts.flatMap(({ title, lessons }) =>
      formatSection(
        title,
        boxes.filter(({ slug, isModel }) => !isModel && lessons.includes(slug)),
      ),
    ),
  ].join('\n\n');
}

export function theoryModule(): Plugin {
  let root = '.';
  return {
    name: 'faultline:theory-module',
    configResolved(config) {
      root = config.root;
    },
    // The MDX plugin skips the usual virtual ids, so this one looks like a file. Fast Refresh imports it by that path.
    resolveId: {
      filter: { id: /^virtual:theory$|virtual-theory\.mdx$/ },
      handler: () => normalizePath(join(root, 'virtual-theory.mdx')),
    },
    load: {
      filter: { id: /virtual-theory\.mdx$/ },
      handler() {
        for (const { folder } of readLessons(root)) this.addWatchFile(join(root, folder, 'lesson.mdx'));
        return generateTheory(root);
      },
    },
  };
}
