/** Verifies one lesson's source files. */

import { getErrorMessage } from '#/engine/text';
import { loadProtocol } from '#/protocols/load-protocol';
import type { RawLesson } from '../parse-content';
import { parseStatements } from '../statement';
import { verifyArticle } from '../verify/article';
import type { ComponentUsage } from '../verify/component-usage';
import { verifyLesson } from '../verify/lesson';
import { verifyLessonPuzzles } from '../verify/lesson-puzzles';
import type { PageOutline } from '../verify/page-components';
import { failed, type ItemResult } from '../verify/verification-result';
import { findMainStatement, parseFrontMatter } from './front-matter';

/**
 * Returns a result for each placeholder, claim, question and puzzle. A lesson that cannot be loaded gets one failure.
 * @param onlyKinds Limits simulation to these kinds of item.
 */
export async function verifyRawLesson(
  lesson: RawLesson,
  onlyKinds?: readonly ItemResult['kind'][],
): Promise<readonly ItemResult[]> {
  const { slug, data, pictures, files = {} } = lesson;
  const results = findPlaceholders(slug, files);
  const { scenario } = (data ?? {}) as { scenario?: { protocol?: unknown } };
  const page = files['lesson.mdx'];
  try {
    let outline: PageOutline | undefined;
    try {
      if (page !== undefined) {
        outline = await parseOutline(page);
        const { terms } = parseFrontMatter(page, 'lesson.mdx');
        findMainStatement(parseStatements(page, 'lesson.mdx'), 'lesson.mdx', terms);
      }
    } catch (error) {
      results.push({ lesson: slug, kind: 'page', id: 'lesson.mdx', ...failed(getErrorMessage(error)) });
    }
    const module = await loadProtocol(String(scenario?.protocol ?? 'rpc'));
    results.push(
      ...verifyLesson(slug, data, module, outline, onlyKinds, pictures),
      ...(outline ? verifyArticle(lesson, outline.components) : []),
    );
    if (!onlyKinds || onlyKinds.includes('puzzle'))
      results.push(...(await verifyLessonPuzzles(lesson, outline?.components)));
    return results;
  } catch (error) {
    return [...results, { lesson: slug, kind: 'schema', id: 'lesson', ...failed(getErrorMessage(error)) }];
  }
}

const PLACEHOLDER = /\bWRITE ([^'"`<]+)/g;

/** Returns a failed result for each placeholder that is left from `lesson:new`. */
function findPlaceholders(lesson: string, files: Readonly<Record<string, string>>): ItemResult[] {
  return Object.entries(files).flatMap(([file, text]) =>
    text.split('\n').flatMap((line, i) =>
      [...line.matchAll(PLACEHOLDER)].map(
        ([, instruction = '']): ItemResult => ({
          lesson,
          kind: 'placeholder',
          id: `${file}:${i + 1}`,
          verdict: 'failed',
          detail: `Still to write: ${instruction.replace(/[.,\s]+$/, '')}.`,
        }),
      ),
    ),
  );
}

interface MdxNode {
  readonly type: string;
  readonly name?: string | null;
  readonly depth?: number;
  readonly value?: string;
  readonly attributes?: readonly { readonly name?: string; readonly value?: unknown }[];
  readonly children?: readonly MdxNode[];
  readonly position?: { readonly start: { readonly line: number } };
}

/**
 * Lists an MDX page's sections, and its components with their string attributes and line numbers. An
 * attribute without a value is an empty string.
 * @throws {Error} On a syntax error, with its position in the message.
 */
export async function parseOutline(mdx: string, file = 'lesson.mdx'): Promise<PageOutline> {
  // The parser is slow to load, and cached lessons do not need it.
  const [{ createProcessor }, frontmatter, gfm] = await Promise.all([
    import('@mdx-js/mdx'),
    import('remark-frontmatter'),
    import('remark-gfm'),
  ]);
  const processor = createProcessor({ remarkPlugins: [frontmatter.default, gfm.default] });
  try {
    const root = processor.parse(mdx) as MdxNode;
    return {
      components: collectComponents(root),
      sections: listSections(root),
    };
  } catch (error) {
    // The error for an unclosed tag has its position in the message. Other errors have a `line`.
    const { line, message } = error as { line?: number; message: string };
    throw new Error(`${file}${line === undefined ? '' : `, line ${line}`}: ${message}.`);
  }
}

const isSectionHeading = ({ type, depth }: MdxNode): boolean => type === 'heading' && depth === 2;

const getText = ({ value = '', children = [] }: MdxNode): string => value + children.map(getText).join('');

/** Lists the second-level headings, also those of explanations, and the titles of set-ups. */
function listSections(node: MdxNode): string[] {
  if (isSectionHeading(node)) return [getText(node)];
  if (node.name === 'SetUp') return [String(node.attributes?.find(({ name }) => name === 'title')?.value)];
  return (node.children ?? []).flatMap(listSections);
}

function collectComponents(node: MdxNode, parent?: string): readonly ComponentUsage[] {
  const component = node.type.startsWith('mdxJsx') ? node.name?.match(/^[A-Z].*/)?.[0] : undefined;
  const { children = [] } = node;
  const nested = children.flatMap((child) => collectComponents(child, component ?? parent));
  if (!component) return nested;
  const attributes = (node.attributes ?? []).flatMap(({ name, value }) =>
    name !== undefined && (typeof value === 'string' || value === null) ? [[name, value ?? ''] as const] : [],
  );
  const line = node.position?.start.line ?? 1;
  const text = children.map(getText).join(' ');
  const headingIndexes = children.flatMap((child, i) => (isSectionHeading(child) ? i : []));
  return [
    { component, parent, attributes: Object.fromEntries(attributes), line, text, headingIndexes },
    ...nested,
  ];
}
