import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Section } from '#/course/passage';
import { splitPage } from '#/tooling/scripts/list-passages';
import { loadExercises } from '../model/node/load-exercises';

/** The tasks and guides, for the site's search. */
export const sections: readonly Section[] = (await loadExercises()).map(
  ({ slug, lesson, stage, path, exercise }) => {
    const guide = stage === null ? [] : splitPage(readFileSync(join(path, 'guide.mdx'), 'utf8'), () => []);
    return {
      slug: lesson,
      title: `${stage === null ? 'Exercise' : `Project, stage ${stage}`}: ${exercise.title}`,
      path: `/exercises/${slug}/`,
      section: '',
      texts: [exercise.summary, ...exercise.task, ...guide.map(({ text }) => text)],
    };
  },
);
