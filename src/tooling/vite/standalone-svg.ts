/**
 * Turns a rendered figure into a standalone SVG file. An image can't use the page's style sheet, so the rules
 * that apply are inlined, including print rules and both themes.
 */
import {
  type AtRule,
  atRule,
  type ChildNode,
  type Container,
  parse,
  type Root,
  type Rule,
  root,
} from 'postcss';

export type Styles = Root;
export const parseStyles = (css: readonly string[]): Styles => parse(css.join('\n'));

export function toStandaloneSvg(svg: string, styles: Styles): string {
  const visibleSvg = svg.replaceAll(
    /<g display="none">.*?<\/g>|<line [^>]*display="none"[^>]*><\/line>/g,
    '',
  );
  const classes = new Set(
    [...visibleSvg.matchAll(/\sclass="([^"]+)"/g)].flatMap(([, names = '']) => names.split(' ')),
  );
  if (classes.size === 0) throw new Error('The image is empty.');
  const css = extractStyles(classes, styles, visibleSvg);
  if (!css.includes('.')) throw new Error('No CSS rule applies to the image.');
  return visibleSvg.replace('>', () => `><style>${css}</style>`);
}

/**
 * Like `toStandaloneSvg`, for a renderer without CSS variables and at-rules. The image gets the light theme.
 * @throws If the image uses a variable that has no value.
 */
export function toPlainSvg(svg: string, styles: Styles): string {
  const values = new Map<string, string>();
  const plainSvg = toStandaloneSvg(svg, styles).replace(/(?<=<style>).*(?=<\/style>)/s, (css) => {
    const sheet = parse(css);
    sheet.walkAtRules('media', (rule) => void rule.remove());
    sheet.walkDecls(/^--/, ({ prop, value }) => void values.set(prop, value));
    return sheet.nodes.filter(({ type }) => type === 'rule').join('');
  });
  const resolveVariables = (text: string): string =>
    text.replaceAll(/var\((--[\w-]+)\)/g, (_, name: string) => {
      const value = values.get(name);
      if (value === undefined) throw new Error(`The image uses ${name}, which has no value.`);
      return resolveVariables(value);
    });
  return resolveVariables(plainSvg);
}

function extractStyles(classes: ReadonlySet<string>, styles: Styles, svg: string): string {
  const extracted = root({ nodes: copyMatchingRules(styles, classes) });
  extracted.walkAtRules((rule) => {
    if (rule.name === 'media' && rule.params === 'print') rule.params = 'all';
    else if (!['media', 'layer', 'font-face'].includes(rule.name)) rule.remove();
  });
  pruneVariables(extracted, svg);
  pruneFonts(extracted);
  extracted.walkAtRules(removeIfEmpty);
  return extracted.toString();
}

/** Copies the rules that apply to `classes`. Cloning the whole sheet for every image would dominate the build. */
function copyMatchingRules(container: Container, classes: ReadonlySet<string>): ChildNode[] {
  return (container.nodes ?? []).flatMap((node): ChildNode[] => {
    if (node.type === 'comment') return [];
    if (node.type === 'decl' || !node.nodes) return [node.clone()];
    if (node.type === 'atrule') {
      const { name, params, raws } = node;
      return [atRule({ name, params, raws: { ...raws }, nodes: copyMatchingRules(node, classes) })];
    }
    const firstClass = /\.([\w-]+)/.exec(node.selector)?.[1];
    if (firstClass && !classes.has(firstClass) && !node.selector.includes(',')) return [];
    const selectors = node.selectors.filter((selector) => appliesToImage(selector, classes));
    return selectors.length > 0 ? [node.clone({ selectors })] : [];
  });
}

function appliesToImage(selector: string, classes: ReadonlySet<string>): boolean {
  if (/^:root(:not\(\[data-theme=[^)]*\))?$/.test(selector)) return true;
  const names = [...selector.matchAll(/\.([\w-]+)/g)].map(([, name = '']) => name);
  return (
    names.length > 0 &&
    names.every((name) => classes.has(name)) &&
    !/:hover|:focus|:active|:global|^html/.test(selector)
  );
}

/** Removes the custom properties that neither a rule nor an attribute of the image uses. */
function pruneVariables(styles: Styles, svg: string): void {
  const used = new Set<string>();
  const markUsed = (value: string) => {
    for (const [, name = ''] of value.matchAll(/var\((--[\w-]+)/g)) {
      if (used.has(name)) continue;
      used.add(name);
      styles.walkDecls(name, (declared) => markUsed(declared.value));
    }
  };
  markUsed(svg);
  styles.walkDecls((declaration) => {
    if (!declaration.variable) markUsed(declaration.value);
  });
  styles.walkDecls((declaration) => {
    if (declaration.variable && !used.has(declaration.prop)) declaration.remove();
  });
  styles.walkRules(removeIfEmpty);
}

/** Keeps only local fallback fonts, because an image can't download any. */
function pruneFonts(styles: Styles): void {
  const fontStacks: string[] = [];
  styles.walkDecls('--font-ui', ({ value }) => void fontStacks.push(value));
  styles.walkAtRules('font-face', (face) => {
    let family = '';
    face.walkDecls('font-family', ({ value }) => {
      family = value.replaceAll(/["']/g, '');
    });
    if (face.toString().includes('url(') || !fontStacks.some((value) => value.includes(family)))
      face.remove();
  });
}

function removeIfEmpty(node: Rule | AtRule): void {
  const children: readonly ChildNode[] | undefined = node.nodes;
  if (children?.length === 0) node.remove();
}
