/**
 * Makes a drawn picture a file of its own: an image sees no style sheet of the page, so those rules of the lab that apply to
 * something in it come with it. It is for paper as well, so it takes the rules for paper; its colours follow the theme of the
 * page that shows it.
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

/** Of the lab's style sheets, one after the other. */
export type Styles = Root;
export const stylesOf = (css: readonly string[]): Styles => parse(css.join('\n'));

export function stillFile(svg: string, styles: Styles): string {
  const drawn = svg.replaceAll(/<g display="none">.*?<\/g>|<line [^>]*display="none"[^>]*><\/line>/g, '');
  const classes = new Set(
    [...drawn.matchAll(/\sclass="([^"]+)"/g)].flatMap(([, names = '']) => names.split(' ')),
  );
  if (classes.size === 0) throw new Error('Nothing is drawn in this picture.');
  const css = stylesFor(classes, styles);
  if (!css.includes('.')) throw new Error('No style of the lab applies to this picture.');
  return drawn.replace('>', () => `><style>${css}</style>`);
}

function stylesFor(classes: ReadonlySet<string>, styles: Styles): string {
  const own = root({ nodes: copyMatchingRules(styles, classes) });
  own.walkAtRules((rule) => {
    if (rule.name === 'media' && rule.params === 'print') rule.params = 'all';
    else if (!['media', 'layer', 'font-face'].includes(rule.name)) rule.remove();
  });
  keepVariables(own);
  keepFonts(own);
  own.walkAtRules(removeIfEmpty);
  return own.toString();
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

/** Custom properties are many, and a picture uses few. */
function keepVariables(styles: Styles): void {
  const used = new Set<string>();
  const use = (value: string) => {
    for (const [, name = ''] of value.matchAll(/var\((--[\w-]+)/g)) {
      if (used.has(name)) continue;
      used.add(name);
      styles.walkDecls(name, (declared) => use(declared.value));
    }
  };
  styles.walkDecls((declaration) => {
    if (!declaration.variable) use(declaration.value);
  });
  styles.walkDecls((declaration) => {
    if (declaration.variable && !used.has(declaration.prop)) declaration.remove();
  });
  styles.walkRules(removeIfEmpty);
}

/** An image may fetch no font. Those of the reader's machine that have the same widths will do. */
function keepFonts(styles: Styles): void {
  const named: string[] = [];
  styles.walkDecls('--font-ui', ({ value }) => void named.push(value));
  styles.walkAtRules('font-face', (face) => {
    let family = '';
    face.walkDecls('font-family', ({ value }) => {
      family = value.replaceAll(/["']/g, '');
    });
    if (face.toString().includes('url(') || !named.some((value) => value.includes(family))) face.remove();
  });
}

function removeIfEmpty(node: Rule | AtRule): void {
  const inside: readonly ChildNode[] | undefined = node.nodes;
  if (inside?.length === 0) node.remove();
}
