/**
 * Rules against features that one of our oldest browsers lacks, by MDN's compatibility data. They go by names, and the
 * compiler's `lib` keeps out newer methods of arrays, sets and the like.
 */

import bcd, { type BrowserName, type Identifier } from '@mdn/browser-compat-data';
import { type AtRule, type Declaration, type Node, parse } from 'postcss';
import { BROWSER_TARGETS } from '../vite/browser-targets';
import { blankOut, example, getLineNumber, isFixture, isTest, type Rule, type Violation } from './rule';

/** Features that we use although a browser lacks them, with what happens there. */
const TOLERATED: Readonly<Record<string, string>> = {
  'light-dark()': 'the build rewrites it',
  'print-color-adjust: exact': 'the build adds the prefix',
  'text-size-adjust': 'it follows its prefixed form',
  ':popover-open': 'a polyfill is loaded',
  '.showPopover': 'a polyfill is loaded',
  '.hidePopover': 'a polyfill is loaded',
  ':details-content': 'a script opens the element for printing',
  'content-visibility': 'a script opens the element for printing',
  ':highlight': 'the words that a search found are not marked',
  'new Highlight': 'it is only reached if CSS.highlights exists',
  '.currentCSSZoom': 'it defaults to 1',
  'navigator.share': 'the link is copied instead',
  ':selection': 'selected text has the usual colour',
  '@page': 'paper has the usual margins',
  'break-after: avoid': 'a page may end after a heading',
  cursor: 'a touch screen has no cursor',
  'forced-color-adjust': 'that browser forces no colours',
  'overflow-anchor': 'that browser has no scroll anchoring to turn off',
  resize: 'the field keeps its size',
  rx: 'the corners are square',
  'scrollbar-width': 'the scroll bar is the usual one',
  'text-wrap': 'lines break as usual',
};

const targets = BROWSER_TARGETS.map((target) => {
  const [, name, version] = /^([a-z]+)(.+)$/.exec(target) ?? [];
  return { target, browser: (name === 'ios' ? 'safari_ios' : name) as BrowserName, version: Number(version) };
});

const parseVersion = (text: string | false | undefined): number =>
  text ? Number.parseFloat(text.replace('≤', '')) : Number.POSITIVE_INFINITY;

/** Lists the targets without a feature. A prefixed form counts, because the build adds prefixes. */
function listLackingTargets(feature: Identifier | undefined): string[] {
  const support = feature?.__compat?.support;
  if (!support) return [];
  return targets
    .filter(
      ({ browser, version }) =>
        ![support[browser] ?? []]
          .flat()
          .some(
            ({ version_added, version_removed, flags, alternative_name }) =>
              !flags &&
              !alternative_name &&
              parseVersion(version_added) <= version &&
              version < parseVersion(version_removed),
          ),
    )
    .map(({ target }) => target);
}

/** A feature as the source spells it, and MDN's data on it. */
type Use = readonly [name: string, feature: Identifier | undefined];

function report(path: string, line: number, [name, feature]: Use): Violation[] {
  const lacking = name in TOLERATED ? [] : listLackingTargets(feature);
  return lacking.length > 0 ? [{ path, line, message: `${lacking.join(', ')} can't use "${name}".` }] : [];
}

const listMatches = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([, name = '']) => name);

const { properties, selectors, types, 'at-rules': atRules } = bcd.css;

function listDeclarationUses({ prop, value, parent }: Declaration): Use[] {
  const property = properties?.[prop];
  const code = value.replace(/"[^"]*"/g, '""');
  const uses: Use[] = [[prop, property]];
  if (!(prop in TOLERATED))
    for (const keyword of listMatches(code, /(?<![\w-])([a-z][a-z-]*)(?![\w(-])/g))
      uses.push([`${prop}: ${keyword}`, property?.[keyword]]);
  for (const name of listMatches(code, /([a-z][a-z-]*)\(/g))
    uses.push([`${name}()`, types?.[name] ?? types?.color?.[name]]);
  for (const unit of listMatches(code, /\d([a-z]+)\b/g)) uses.push([unit, types?.length?.[unit]]);
  if (prop === 'content' && code.includes('/'))
    uses.push(['alternative text in content', property?.alt_text]);
  const isGridOrFlex = parent?.some(
    (node) => node.type === 'decl' && node.prop === 'display' && /grid|flex/.test(node.value),
  );
  if (/^(align|place)-content$/.test(prop) && !isGridOrFlex)
    uses.push([`${prop} without display: grid or flex`, properties?.['align-content']?.context_block]);
  return uses;
}

/** Returns true inside an `@supports` whose condition has this name. */
function isGuarded({ parent }: Node, name: string): boolean {
  if (!parent) return false;
  const { type, name: ruleName, params } = parent as AtRule;
  return (type === 'atrule' && ruleName === 'supports' && params.includes(name)) || isGuarded(parent, name);
}

const newCss: Rule = {
  name: 'no CSS that our oldest browsers lack',
  fix: 'use an older feature, guard it with @supports, or list it in TOLERATED in browser-rules.ts',
  check: (files) =>
    files
      .filter(({ path }) => path.endsWith('.css'))
      .flatMap(({ path, text }) => {
        const violations: Violation[] = [];
        parse(text).walk((node) => {
          const add = (use: Use) => violations.push(...report(path, node.source?.start?.line ?? 1, use));
          if (node.type === 'decl' && /^[a-z]|^--/.test(node.prop) && !isGuarded(node, node.prop))
            listDeclarationUses(node).forEach(add);
          if (node.type === 'atrule') add([`@${node.name}`, atRules?.[node.name]]);
          if (node.type === 'rule')
            for (const name of listMatches(node.selector, /:([a-z][a-z-]*)/g))
              if (!isGuarded(node, name)) add([`:${name}`, selectors?.[name]]);
        });
        return violations;
      }),
  invalid: [
    example('a property', 'src/web/a.css', '.a { zoom: 0.8 }'),
    example('a property under another guard', 'src/web/a.css', '@supports (top: 0) { .a { zoom: 0.8 } }'),
    example('a keyword', 'src/web/a.css', '.a { float: inline-end }'),
    example('a function', 'src/web/a.css', '.a { --size: round(1.5px, 1px) }'),
    example('a selector', 'src/web/a.css', '.a:open { top: 0 }'),
    example('an at-rule', 'src/web/a.css', '@starting-style { .a { top: 0 } }'),
    example('align-content on a block', 'src/web/a.css', '.a { align-content: center }'),
    example('alternative text', 'src/web/a.css', '.a::before { content: "1" / "" }'),
  ],
  valid: [
    example('a guarded property', 'src/web/a.css', '.a { @supports (zoom: 1) { zoom: 0.8 } }'),
    example('align-content on a grid', 'src/web/a.css', '.a:has(b) { display: grid; align-content: end }'),
  ],
};

const builtins = bcd.javascript.builtins;
const findGlobal = (name: string) => bcd.api[name] ?? builtins?.[name];
const findElementMember = (name: string) => bcd.api.Element?.[name] ?? bcd.api.HTMLElement?.[name];

/** Each finds the feature for a match. A member of one word could belong to any object, so it is left out. */
const SCRIPT_PATTERNS: readonly (readonly [
  RegExp,
  (first: string, second: string) => Identifier | undefined,
])[] = [
  [/\bnew ([A-Z]\w+)/g, findGlobal],
  [/\b([A-Z]\w+)\.(\w+)/g, (owner, name) => bcd.api[owner]?.[`${name}_static`] ?? builtins?.[owner]?.[name]],
  [/\bdocument\.(\w+)/g, (name) => bcd.api.Document?.[name]],
  [/\bnavigator\.(\w+)/g, (name) => bcd.api.Navigator?.[name]],
  [/(?<![.\w])(?:window\.)?([a-z]+[A-Z]\w+)(?=\()/g, (name) => bcd.api.Window?.[name]],
  [/\.([a-z]+[A-Z]\w+)/g, findElementMember],
];

const isPageScript = (path: string) =>
  /^src\/(?:web|side-tools|course|protocols|engine)\/.*\.(?:tsx?|js)$/.test(path) &&
  !/\/(?:node|cli|e2e)\//.test(path) &&
  !isTest(path) &&
  !isFixture(path);

const newApis: Rule = {
  name: 'no API that our oldest browsers lack',
  fix: 'use an older API, or test for it and list it in TOLERATED in browser-rules.ts',
  check: (files) =>
    files
      .filter(({ path }) => isPageScript(path))
      .flatMap(({ path, text }) => {
        const code = text.replace(/\/\*\*[\s\S]*?\*\/|^ *\/\/.*/gm, blankOut);
        return SCRIPT_PATTERNS.flatMap(([pattern, findFeature]) =>
          [...code.matchAll(pattern)].flatMap(({ 0: name, 1: first = '', 2: second = '', index }) => {
            const feature = findFeature(first, second);
            return feature ? report(path, getLineNumber(code, index), [name, feature]) : [];
          }),
        );
      }),
  invalid: [
    example('a static method', 'src/web/a.ts', 'URL.canParse(text);'),
    example('a built-in', 'src/engine/a.ts', 'Object.groupBy(items, getKey);'),
    example('a constructor', 'src/web/a.ts', 'new CloseWatcher();'),
    example('a global function', 'src/web/a.ts', 'requestIdleCallback(run);'),
    example('a method of the document', 'src/web/a.ts', 'document.startViewTransition(run);'),
    example('a method of an element', 'src/web/a.ts', 'element.checkVisibility();'),
  ],
  valid: [
    example('older APIs', 'src/web/a.ts', 'Object.hasOwn(new URL(text), element.scrollTop);'),
    example('a command, which runs in Node', 'src/cli/a.ts', 'URL.canParse(text);'),
  ],
};

export const browserRules: readonly Rule[] = [newCss, newApis];
