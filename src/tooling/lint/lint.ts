/** Runs the project's own lint rules. Most rules are Biome's (`.biome.json`) or knip's (`.config/knip.ts`). */

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { importRules } from './import-rules';
import { linkRule } from './link-rule';
import { pathRules } from './path-rules';
import type { Rule, SourceFile } from './rule';
import { textRules } from './text-rules';
import { wordingRules } from './wording-rules';

export const rules: readonly Rule[] = [...importRules, ...pathRules, ...textRules, linkRule, ...wordingRules];

export const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));

const GENERATED_FOLDERS = new Set([
  'node_modules',
  'dist',
  '.cache',
  '.git',
  'test-results',
  'playwright-report',
]);
const TEXT_FILE =
  /\.(?:ts|tsx|mjs|js|css|mdx?|json|html|svg|yml|yaml|txt|webmanifest)$|(?:^|\/)(?:LICENSE|run|\.\w+)$/;

/** Reads every file of the project, except generated ones. */
export function readProjectFiles(folder = ''): SourceFile[] {
  return readdirSync(projectRoot + folder, { withFileTypes: true })
    .filter((entry) => !GENERATED_FOLDERS.has(entry.name))
    .flatMap((entry) => {
      const path = folder + entry.name;
      if (entry.isDirectory()) return readProjectFiles(`${path}/`);
      return { path, text: TEXT_FILE.test(path) ? readFileSync(projectRoot + path, 'utf8') : '' };
    });
}

/** Returns one line per violation, as `path:line: message Fix: …`. */
export function lint(rule: Rule, files: readonly SourceFile[]): string[] {
  return rule
    .check(files)
    .map(({ path, line, message }) => `${path}${line ? `:${line}` : ''}: ${message} Fix: ${rule.fix}.`);
}
