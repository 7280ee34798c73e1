/**
 * Generates the Markdown reference of the lesson schemas. It parses their source, because the field
 * descriptions are in comments.
 */

import { parseSync } from 'vite';
import { capitalize } from '#/engine/text';

/** The subset of an ESTree node that is used here. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

interface Declaration {
  readonly name: string;
  readonly comment: string;
  readonly value: Node;
  readonly file: SourceFile;
}

interface SourceFile {
  readonly comments: readonly { readonly value: string; readonly start: number; readonly end: number }[];
  readonly text: string;
  readonly declarations: Map<string, Declaration>;
}

/** A schema's description, with the fields or alternatives to list under it. */
interface Description {
  readonly summary: string;
  readonly details?: readonly string[];
  readonly optional?: boolean;
  /** The unit to print after a length limit, such as " characters". */
  readonly unit?: string;
}

const asNodes = (ast: unknown): readonly Node[] => (ast as readonly Node[] | undefined) ?? [];
const asNode = (ast: unknown): Node => ast as Node;

/** Strips type assertions. */
const stripAssertions = (ast: Node): Node =>
  ['TSAsExpression', 'TSSatisfiesExpression'].includes(ast.type)
    ? stripAssertions(asNode(ast['expression']))
    : ast;

function readFile(text: string): SourceFile {
  const { program, comments } = parseSync('schema.ts', text);
  const file: SourceFile = { comments, text, declarations: new Map() };
  for (const statement of asNodes(program.body)) {
    const declared =
      statement.type === 'ExportNamedDeclaration' ? asNode(statement['declaration']) : statement;
    if (declared?.type !== 'VariableDeclaration') continue;
    for (const item of asNodes(declared['declarations'])) {
      const name = String(asNode(item['id'])['name']);
      file.declarations.set(name, {
        name,
        comment: getDocComment(statement, file),
        value: asNode(item['init']),
        file,
      });
    }
  }
  return file;
}

/** Returns the doc comment directly before a node, as one line. */
function getDocComment({ start }: Node, { comments, text }: SourceFile): string {
  const comment = comments.findLast((comment) => comment.end <= start);
  if (!comment?.value.startsWith('*') || text.slice(comment.end, start).trim() !== '') return '';
  return comment.value
    .replace(/^\*|\n\s*\*/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
const inlineCode = (value: unknown): string =>
  `\`${typeof value === 'string' ? value : JSON.stringify(value)}\``;
const LIMIT_LABELS: Readonly<Record<string, string>> = {
  minimum: 'at least',
  min: 'at least',
  minLength: 'at least',
  gt: 'more than',
  maximum: 'at most',
  max: 'at most',
  maxLength: 'at most',
  lt: 'less than',
  length: 'exactly',
};
const PRIMITIVE_LABELS: Readonly<Record<string, string>> = {
  number: 'a number',
  int: 'a whole number',
  boolean: '`true` or `false`',
  json: 'any data',
};

/**
 * Generates one Markdown section per schema.
 * @param sources The source text of the schema files.
 * @param roots The schemas to start from.
 * @param lists The values of imported arrays that enums refer to, by identifier.
 * @param links A Markdown link for each schema that is documented elsewhere, by identifier.
 * @throws If a construct is unknown, or two listed schemas have the same name.
 */
export function generateSchemaReference(
  sources: readonly string[],
  roots: readonly string[],
  lists: Readonly<Record<string, readonly string[]>>,
  links: Readonly<Record<string, string>> = {},
): string {
  const files = sources.map(readFile);
  /** The referenced schemas, in order of first use. */
  const sections = new Map<string, Declaration & Description>();
  /** Resolves a schema by name. An alias (`a = b as T`) keeps its own name and comment. */
  const resolve = (name: string, file: SourceFile): Declaration | undefined => {
    const found =
      file.declarations.get(name) ??
      files.find((item) => item.declarations.has(name))?.declarations.get(name);
    const value = found && stripAssertions(found.value);
    if (!found || value?.type !== 'Identifier') return found;
    const target = resolve(String(value['name']), found.file);
    return target ? { ...target, name, comment: found.comment || target.comment } : found;
  };

  function getDeclaration(identifier: Node, file: SourceFile): Declaration {
    const declaration = resolve(String(identifier['name']), file);
    if (!declaration)
      throw new Error(`The reference does not know the schema ${String(identifier['name'])}.`);
    return declaration;
  }

  function evaluate(ast: Node, file: SourceFile): unknown {
    if (ast.type === 'Literal') return ast['value'];
    if (ast.type === 'TSAsExpression') return evaluate(asNode(ast['expression']), file);
    if (ast.type === 'UnaryExpression') return -Number(evaluate(asNode(ast['argument']), file));
    if (ast.type === 'ArrayExpression') return asNodes(ast['elements']).map((item) => evaluate(item, file));
    if (ast.type === 'ObjectExpression') {
      return asNodes(ast['properties']).map(
        (item) => asNode(item['key'])['name'] ?? asNode(item['key'])['value'],
      );
    }
    const name = String(ast['name']);
    const declaration = resolve(name, file);
    if (declaration) return evaluate(declaration.value, declaration.file);
    if (Object.hasOwn(lists, name)) return lists[name];
    throw new Error(`The reference cannot resolve ${name}: add it to lists.`);
  }

  function describeFields(object: Node, file: SourceFile): readonly string[] {
    return asNodes(object['properties']).flatMap((property): readonly string[] => {
      if (property.type === 'SpreadElement') {
        const shared = resolve(String(asNode(property['argument'])['name']), file);
        return shared ? describeFields(shared.value, shared.file) : [];
      }
      const name = String(asNode(property['key'])['name'] ?? asNode(property['key'])['value']);
      const { summary, details = [], optional } = describe(asNode(property['value']), file);
      const comment = getDocComment(property, file);
      const line = `- ${inlineCode(name)}${optional ? ' (optional)' : ''}: ${summary}.${comment ? ` ${comment}` : ''}`;
      return [line, ...indent(details)];
    });
  }

  /** Returns the properties of the object literal that an identifier names. */
  function getProperties(identifier: Node, file: SourceFile): readonly Node[] {
    return asNodes(stripAssertions(getDeclaration(identifier, file).value)['properties']);
  }

  /** Returns the items of an array literal, or of `Object.values(name)`. */
  function listItems(ast: Node, file: SourceFile): readonly Node[] {
    if (ast.type === 'ArrayExpression') return asNodes(ast['elements']);
    const [object] = asNodes(ast['arguments']);
    if (!object) throw new Error('The reference cannot list the alternatives of a union.');
    return getProperties(object, file).map((property) => asNode(property['value']));
  }

  /** Describes a call such as `text(36)`: the helper's body, with the arguments in place of its parameters. */
  function describeHelper(callee: Node, args: readonly Node[], file: SourceFile): Description {
    const helper = getDeclaration(callee, file);
    const declarations = new Map(helper.file.declarations);
    for (const [i, param] of asNodes(helper.value['params']).entries()) {
      const name = String(param['name']);
      const value = { ...param, type: 'Literal', value: evaluate(asNode(args[i]), file) };
      declarations.set(name, { name, comment: '', value, file });
    }
    return describe(asNode(helper.value['body']), { ...helper.file, declarations });
  }

  /** Describes a union's alternatives, headed by their `kind` or `verb` if they have one. */
  const describeAlternatives = (ast: Node, file: SourceFile): readonly string[] =>
    listItems(stripAssertions(ast), file).flatMap((item) => {
      const { summary, details = [] } = describe(item, file);
      const tag = details.flatMap((line) => /^- `(?:kind|verb)`: `([^`]+)`\.$/.exec(line)?.[1] ?? [])[0];
      const comment = getDocComment(item, file);
      return [`- ${tag ? `**${tag}**` : summary}${comment ? `. ${comment}` : ''}`, ...indent(details)];
    });

  function describe(ast: Node, file: SourceFile): Description {
    if (ast.type === 'TSAsExpression') return describe(asNode(ast['expression']), file);
    if (ast.type === 'Identifier') {
      const link = links[String(ast['name'])];
      if (link) return { summary: link };
      const declaration = getDeclaration(ast, file);
      const listed = sections.get(declaration.name);
      if (listed && listed.value !== declaration.value)
        throw new Error(`Two schemas are called ${declaration.name}. Rename one.`);
      if (!listed) {
        sections.set(declaration.name, { ...declaration, summary: '' });
        sections.set(declaration.name, { ...declaration, ...describe(declaration.value, declaration.file) });
      }
      const { unit, optional = false } = sections.get(declaration.name) ?? {};
      return {
        summary: `[${declaration.name}](#${declaration.name.toLowerCase()})`,
        optional,
        ...(unit ? { unit } : {}),
      };
    }
    if (ast.type === 'MemberExpression') {
      const property = getProperties(asNode(ast['object']), file).find(
        ({ key }) => asNode(key)['name'] === asNode(ast['property'])['name'],
      );
      return describe(asNode(property?.['value']), file);
    }
    const args = asNodes(ast['arguments']);
    const callee = asNode(ast['callee']);
    if (callee.type === 'Identifier') return describeHelper(callee, args, file);
    const method = String(asNode(callee['property'])['name']);
    if (method === 'custom') {
      const { start, end } = asNode(ast['typeArguments']);
      return { summary: `a ${inlineCode(file.text.slice(start + 1, end - 1))}` };
    }
    const subject = asNode(callee['object']);
    if (subject.type === 'Identifier' && subject['name'] === 'z')
      return describeConstructor(method, args, file);
    return addConstraint(describe(subject, file), method, args, file);
  }

  /** Describes a call to a Zod constructor, such as `z.array(…)`. */
  function describeConstructor(method: string, args: readonly Node[], file: SourceFile): Description {
    const describeInner = () => describe(asNode(args.at(-1)), file);
    if (method === 'string') return { summary: 'text', unit: ' characters' };
    if (Object.hasOwn(PRIMITIVE_LABELS, method)) return { summary: PRIMITIVE_LABELS[method] ?? '' };
    switch (method) {
      case 'strictObject':
        return { summary: 'an object', details: describeFields(asNode(args[0]), file) };
      case 'union':
      case 'discriminatedUnion':
        return { summary: 'one of these', details: describeAlternatives(asNode(args.at(-1)), file) };
      case 'optional':
        return { ...describeInner(), optional: true };
      case '_default':
        return { ...describe(asNode(args[0]), file), optional: true };
      case 'nullable':
        return { ...describeInner(), summary: `${describeInner().summary}, or \`null\`` };
      case 'array':
        return { ...describeInner(), summary: `a list, each ${describeInner().summary}`, unit: ' items' };
      case 'record':
      case 'partialRecord':
        return {
          ...describeInner(),
          summary: `an object, by ${describe(asNode(args[0]), file).summary}; each ${describeInner().summary}`,
        };
      case 'partial':
        return { summary: `any members of ${describeInner().summary}` };
      case 'lazy':
        return describe(asNode(asNode(args[0])['body']), file);
      case 'extend':
        return {
          summary: `${describe(asNode(args[0]), file).summary}, with these fields`,
          details: describeFields(asNode(args[1]), file),
        };
      case 'pick':
      case 'omit': {
        const { summary } = describe(asNode(args[0]), file);
        const fields = (evaluate(asNode(args[1]), file) as readonly string[]).map(inlineCode).join(', ');
        return { summary: method === 'pick' ? `${fields} of ${summary}` : `${summary} without ${fields}` };
      }
      case 'tuple':
        return { summary: `a list of ${asNodes(asNode(args[0])['elements']).length} names` };
      case 'literal':
        return { summary: inlineCode(evaluate(asNode(args[0]), file)) };
      case 'enum': {
        const values = evaluate(asNode(args[0]), file) as readonly string[];
        return { summary: values.map(inlineCode).join(', ') };
      }
      default:
        throw new Error(`The reference does not support z.${method}.`);
    }
  }

  /** Adds a constraint, such as `.max(60)` or `.check(z.maxLength(60))`, to a description. */
  function addConstraint(
    description: Description,
    method: string,
    args: readonly Node[],
    file: SourceFile,
  ): Description {
    if (method === 'check') {
      return args.reduce<Description>((current, item) => {
        const name = String(asNode(asNode(item['callee'])['property'])['name']);
        return addConstraint(current, name, asNodes(item['arguments']), file);
      }, description);
    }
    if (method === 'default') return { ...description, optional: true };
    if (method === 'regex')
      return { ...description, summary: `${description.summary} like \`${String(asNode(args[0])['raw'])}\`` };
    if (method === 'refine') {
      const message = asNode(args[1]);
      return message.type === 'Literal'
        ? { ...description, summary: `${description.summary}; ${String(message['value'])}` }
        : description;
    }
    const limit = LIMIT_LABELS[method];
    if (!limit) return description;
    const summary = `${description.summary}, ${limit} ${evaluate(asNode(args[0]), file)}${description.unit ?? ''}`;
    return { ...description, summary: summary.replace(/at least (\S+)(?: \w+)?, at most /, '$1 to ') };
  }

  for (const root of roots)
    describe({ type: 'Identifier', name: root, start: 0, end: 0 }, files[0] as SourceFile);
  const blocks = [...sections.values()].map(({ name, comment, summary, details = [] }) => {
    const intro = summary === 'an object' ? '' : `${capitalize(summary)}${details.length ? ':' : '.'}`;
    return [`## ${name}`, comment, intro, details.join('\n')].filter((part) => part !== '').join('\n\n');
  });
  return blocks.join('\n\n');
}
