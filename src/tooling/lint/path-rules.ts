/** Rules about the paths of files and folders. Biome checks the case of file names. */

import { example, type Rule } from './rule';

const multiFileExample = (title: string, ...paths: string[]) => ({
  title,
  files: paths.map((path) => ({ path, text: '' })),
});

/** On macOS and Windows, `import './Spans'` can resolve to `spans.ts` in place of `Spans.tsx`. */
const caseCollisions: Rule = {
  name: 'no paths that differ only by case',
  fix: 'rename one of them',
  check(files) {
    const spellings = new Map<string, string>();
    return files.flatMap(({ path }) => {
      const segments = path.replace(/\.(?:[cm]?[jt]sx?|json)$/, '').split('/');
      return segments.flatMap((_, index) => {
        const prefix = segments.slice(0, index + 1).join('/');
        const first = spellings.get(prefix.toLowerCase()) ?? prefix;
        spellings.set(prefix.toLowerCase(), first);
        return first === prefix ? [] : [{ path, message: `${prefix} differs from ${first} only by case.` }];
      });
    });
  },
  invalid: [
    multiFileExample('a component and a module', 'src/Spans.tsx', 'src/spans.ts'),
    multiFileExample('two tests', 'src/Charts.test.tsx', 'src/charts.test.ts'),
    multiFileExample('a component and a folder', 'src/Log.tsx', 'src/log/index.ts'),
  ],
  valid: [
    multiFileExample(
      'a component with its styles and test',
      'src/Log.tsx',
      'src/Log.module.css',
      'src/log.test.ts',
    ),
  ],
};

const VAGUE_NAME =
  /^(?:utils?|libs?|common|helpers?|misc|shared|stuff|core-utils)(?:\.(?:test\.)?(?:ts|tsx|mjs|css))?$/i;
const KEBAB_CASE = /^\.?[a-z0-9]+(?:-[a-z0-9]+)*$/;

const projectLayout: Rule = {
  name: 'paths follow the project layout',
  fix: 'name it after its content, and use kebab-case for folders',
  check: (files) =>
    files.flatMap(({ path }) => {
      const segments = path.split('/');
      const messages: string[] = [];
      if (segments.some((segment) => VAGUE_NAME.test(segment))) messages.push('The name is too vague.');
      if (segments.slice(0, -1).some((folder) => !KEBAB_CASE.test(folder))) {
        messages.push('The folder name is not in kebab-case.');
      }
      return messages.map((message) => ({ path, message }));
    }),
  invalid: [
    example('a vague folder name', 'src/engine/sim/utils/a.ts'),
    example('a vague file name', 'src/web/stage/helpers.ts'),
    example('a folder in PascalCase', 'src/web/stage/TimeBar/TimeBar.tsx'),
  ],
  valid: [
    example('a descriptive folder name', 'src/web/stage/time-bar/TimeBar.tsx'),
    example('a name that only contains a vague word', 'src/engine/sim/commonality.ts'),
    example('a dot folder', '.ci/run'),
  ],
};

export const pathRules: readonly Rule[] = [caseCollisions, projectLayout];
