/**
 * Finds the lessons: `virtual:lessons` lists the front matter of all, `virtual:lesson-folders` loads one by its slug,
 * and `virtual:lesson-scenarios` has their scenarios without the rest.
 * Front matter lives here and not in the .mdx, because a module that exports a component and something else
 * cannot be refreshed in place while an author writes.
 */
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { type LessonFolder, listed, readLessons } from './front-matter';
import { prove, type Stamped } from './proofs';

const indexId = '\0virtual:lessons';
const foldersId = '\0virtual:lesson-folders';
const scenariosId = '\0virtual:lesson-scenarios';
const lessonId = '\0virtual:lesson/';

/** A lesson's script has its slug in its name: that is how a new version finds out which lessons were kept offline. */
export const chunkFileNames = ({ facadeModuleId: id }: { facadeModuleId?: string | null }): string =>
  id?.startsWith(lessonId)
    ? `assets/lesson.${id.slice(lessonId.length)}.[hash].js`
    : 'assets/[name]-[hash].js';

export function lessonIndex(): Plugin {
  let root = '.';
  let building = false;
  return {
    name: 'faultline:lesson-index',
    configResolved(config) {
      root = config.root;
      building = config.command === 'build';
    },
    // The filters spare the bundler a call into JavaScript for every other module.
    resolveId: { filter: { id: /^virtual:lesson/ }, handler: (source) => `\0${source}` },
    load: {
      filter: { id: /virtual:lesson/ },
      async handler(id) {
        if ([indexId, foldersId, scenariosId].includes(id)) this.addWatchFile(join(root, 'lessons'));
        if (id === indexId) {
          const lessons = readLessons(root);
          for (const { folder } of lessons) this.addWatchFile(join(root, folder, 'lesson.mdx'));
          return `export const lessons = ${JSON.stringify(lessons.map(listed))};`;
        }
        if (id === foldersId) {
          const loaders = readLessons(root).map(
            (l) => `${JSON.stringify(l.slug)}: () => import('virtual:lesson/${l.slug}')`,
          );
          return `export const folders = { ${loaders.join(', ')} };`;
        }
        if (id === scenariosId) return scenariosModule(readLessons(root));
        if (!id.startsWith(lessonId)) return undefined;
        const lesson = readLessons(root, id.slice(lessonId.length))[0];
        if (!lesson) throw new Error(`There is no lesson called ${id.slice(lessonId.length)}.`);
        this.addWatchFile(join(root, lesson.folder, 'lesson.mdx'));
        return lessonModule(lesson, building ? await prove(root, lesson.slug) : {});
      },
    },
  };
}

const scenariosModule = (lessons: readonly LessonFolder[]): string =>
  [
    ...lessons.map(({ folder }, i) => `import s${i} from '/${folder}/scenario.ts';`),
    `export const ofLessons = [${lessons.map(({ slug }, i) => `{ from: '${slug}', data: s${i} }`)}];`,
  ].join('\n');

/** One lesson, one module, so one chunk: its page as `Body`, and the data beside it as `LessonData` names it. */
function lessonModule({ folder, say, asks }: LessonFolder, proofs: Record<string, Stamped>): string {
  return [
    `import Body from '/${folder}/lesson.mdx';`,
    `import * as lesson from '/${folder}/lesson.ts';`,
    `import scenario from '/${folder}/scenario.ts';`,
    `export { Body };`,
    `export const say = ${JSON.stringify(say)};`,
    `export const asks = ${asks};`,
    `export const proofs = ${JSON.stringify(proofs)};`,
    `export const data = { ...lesson, scenario };`,
  ].join('\n');
}
