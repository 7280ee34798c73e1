import type { Rule } from './rule';

const project = (title: string, ...paths: string[]) => ({
  title,
  files: paths.map((path) => ({ path, text: '' })),
});

/** On macOS and Windows, `import './Spans'` can resolve to `spans.ts` in place of `Spans.tsx`. */
export const caseCollisions: Rule = {
  name: 'no paths that differ only by case',
  instead: 'rename one of them',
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
  rejects: [
    project('a component and a module', 'src/Spans.tsx', 'src/spans.ts'),
    project('two tests', 'src/Charts.test.tsx', 'src/charts.test.ts'),
    project('a component and a folder', 'src/Log.tsx', 'src/log/index.ts'),
  ],
  accepts: [
    project('a component with its styles and test', 'src/Log.tsx', 'src/Log.module.css', 'src/log.test.ts'),
  ],
};
