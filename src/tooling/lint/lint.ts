/** Runs the project's own lint rules. Most rules are Biome's (`.biome.json`) or knip's (`.config/knip.ts`). */

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { browserRules } from './browser-rules';
import { importRules } from './import-rules';
import { linkRule } from './link-rule';
import { pathRules } from './path-rules';
import type { Rule, SourceFile } from './rule';
import { textRules } from './text-rules';
import { wordingRules } from './wording-rules';

export const rules: readonly Rule[] = [
  ...importRules,
  ...pathRules,
  ...textRules,
  linkRule,
  ...wordingRules,
  ...browserRules,
];

export const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));

/** Anything else at the top level is generated or the user's own. */
const TOP_LEVEL_ENTRIES = new Set([
  'src',
  'lessons',
  'public',
  'e2e',
  '.ci',
  '.config',
  '.github',
  'index.html',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vite.config.ts',
  '.biome.json',
  '.gitattributes',
  '.gitignore',
  '.npmrc',
  'README.md',
  'LICENSE',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
]);
/** Files that macOS and Windows leave in any folder. */
const SYSTEM_FILE = /^(?:\.DS_Store|\._.*|desktop\.ini|Thumbs\.db)$/i;
const TEXT_FILE =
  /\.(?:ts|tsx|mjs|js|css|mdx?|json|html|svg|yml|yaml|txt|webmanifest)$|(?:^|\/)(?:LICENSE|run|\.\w+)$/;

/** Reads every file of the project, without asking git. `root` and `folder` end in a slash. */
export function readProjectFiles(root = projectRoot, folder = ''): SourceFile[] {
  return readdirSync(root + folder, { withFileTypes: true })
    .filter(({ name }) => (folder === '' ? TOP_LEVEL_ENTRIES.has(name) : !SYSTEM_FILE.test(name)))
    .flatMap((entry) => {
      const path = folder + entry.name;
      if (entry.isDirectory()) return readProjectFiles(root, `${path}/`);
      return { path, text: TEXT_FILE.test(path) ? readFileSync(root + path, 'utf8') : '' };
    });
}

/** Returns one line per violation, as `path:line: message Fix: …`. */
export function lint(rule: Rule, files: readonly SourceFile[]): string[] {
  return rule
    .check(files)
    .map(({ path, line, message }) => `${path}${line ? `:${line}` : ''}: ${message} Fix: ${rule.fix}.`);
}
