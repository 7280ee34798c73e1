/** Reports a build's steps to `scripts/start.mjs`, which prints them. */

import type { Plugin } from 'vite';
import { readCourse } from '../../course/node/read-course.ts';
import { LOCAL_SITE } from '../scripts/local-site.mjs';

const LESSONS_PER_REPORT = 10;

export function buildProgress(): Plugin {
  const report = (step: string) => void process.send?.(step);
  let lessonCount = 0;
  let compiledCount = 0;
  return {
    name: 'faultline:build-progress',
    apply: (_config, { mode }) => mode === LOCAL_SITE.mode,
    buildStart() {
      lessonCount = readCourse(this.environment.config.root).slugs.length;
      report('Reading the lessons');
    },
    transform: {
      filter: { id: /lesson\.mdx$/ },
      handler() {
        compiledCount += 1;
        if (compiledCount === lessonCount) report('Simulating the lessons’ pictures');
        else if (compiledCount % LESSONS_PER_REPORT === 0)
          report(`Compiled ${compiledCount} of ${lessonCount} lessons`);
      },
    },
    renderStart: () => report('Bundling the scripts'),
    writeBundle: () => report('Preparing offline use'),
  };
}
