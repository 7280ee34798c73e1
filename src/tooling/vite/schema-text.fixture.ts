/**
 * The schemas of what authors write, as a document. It reads their source and not the schemas themselves, because what
 * each member is for is said in the comments there.
 */
import { parseSync } from 'vite';

/** The parts of the syntax tree that schemas are made of. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [part: string]: unknown;
}

interface Named {
  readonly name: string;
  readonly says: string;
  readonly value: Node;
  readonly file: File;
}

interface File {
  readonly comments: readonly { readonly value: string; readonly start: number; readonly end: number }[];
  readonly text: string;
  readonly own: Map<string, Named>;
}

/** What a value is: in a few words, and the members or alternatives to list under it. */
interface Said {
  readonly is: string;
  readonly under?: readonly string[];
  readonly optional?: boolean;
  /** What its length is counted in. */
  readonly unit?: string;
}

const list = (of: unknown): readonly Node[] => (of as readonly Node[] | undefined) ?? [];
const node = (of: unknown): Node => of as Node;

/** Without what only the compiler reads. */
const bare = (of: Node): Node => (of.type === 'TSAsExpression' ? bare(node(of['expression'])) : of);

function readFile(text: string): File {
  const { program, comments } = parseSync('schema.ts', text);
  const file: File = { comments, text, own: new Map() };
  for (const statement of program.body as unknown as readonly Node[]) {
    const declared = statement.type === 'ExportNamedDeclaration' ? node(statement['declaration']) : statement;
    if (declared?.type !== 'VariableDeclaration') continue;
    for (const each of list(declared['declarations'])) {
      const name = String(node(each['id'])['name']);
      file.own.set(name, { name, says: commentOn(statement, file), value: node(each['init']), file });
    }
  }
  return file;
}

/** The comment that ends where something begins, on one line. */
function commentOn({ start }: Node, { comments, text }: File): string {
  const before = comments.findLast((comment) => comment.end <= start);
  if (!before?.value.startsWith('*') || text.slice(before.end, start).trim() !== '') return '';
  return before.value
    .replace(/^\*|\n\s*\*/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
const code = (value: unknown): string => `\`${typeof value === 'string' ? value : JSON.stringify(value)}\``;
const limits: Readonly<Record<string, string>> = {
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
const plain: Readonly<Record<string, string>> = {
  number: 'a number',
  int: 'a whole number',
  boolean: '`true` or `false`',
  json: 'any data',
};

/**
 * `roots`: the schemas to begin with; what they are made of follows. `lists`: the words that schemas take from elsewhere,
 * by the name they have in the source.
 */
export function schemaText(
  sources: readonly string[],
  roots: readonly string[],
  lists: Readonly<Record<string, readonly string[]>>,
): string {
  const files = sources.map(readFile);
  /** Each schema that was named, in the order in which it was first, with what it is. */
  const sections = new Map<string, Named & Said>();
  /** A name for another schema, as `a = b as unknown`, is that schema with a name and a comment of its own. */
  const find = (name: string, file: File): Named | undefined => {
    const found = file.own.get(name) ?? files.find((each) => each.own.has(name))?.own.get(name);
    const value = found && bare(found.value);
    if (!found || value?.type !== 'Identifier') return found;
    const meant = find(String(value['name']), found.file);
    return meant ? { ...meant, name, says: found.says || meant.says } : found;
  };

  function valueIn(of: Node, file: File): unknown {
    if (of.type === 'Literal') return of['value'];
    if (of.type === 'TSAsExpression') return valueIn(node(of['expression']), file);
    if (of.type === 'UnaryExpression') return -Number(valueIn(node(of['argument']), file));
    if (of.type === 'ArrayExpression') return list(of['elements']).map((each) => valueIn(each, file));
    if (of.type === 'ObjectExpression') {
      return list(of['properties']).map((each) => node(each['key'])['name'] ?? node(each['key'])['value']);
    }
    const name = String(of['name']);
    const known = find(name, file);
    if (known) return valueIn(known.value, known.file);
    if (Object.hasOwn(lists, name)) return lists[name];
    throw new Error(`The reference needs to know what ${name} is: hand it in among the lists.`);
  }

  function members(object: Node, file: File): readonly string[] {
    return list(object['properties']).flatMap((property): readonly string[] => {
      if (property.type === 'SpreadElement') {
        const shared = find(String(node(property['argument'])['name']), file);
        return shared ? members(shared.value, shared.file) : [];
      }
      const name = String(node(property['key'])['name'] ?? node(property['key'])['value']);
      const { is, under = [], optional } = describe(node(property['value']), file);
      const says = commentOn(property, file);
      const line = `- ${code(name)}${optional ? ' (optional)' : ''}: ${is}.${says ? ` ${says}` : ''}`;
      return [line, ...indented(under)];
    });
  }

  /** Alternatives that differ by a word, such as the kinds of a question, go by that word. */
  const alternatives = (of: Node, file: File): readonly string[] =>
    list(of['elements']).flatMap((each) => {
      const { is, under = [] } = describe(each, file);
      const word = under.flatMap((line) => /^- `(?:kind|verb)`: `([^`]+)`\.$/.exec(line)?.[1] ?? [])[0];
      const says = commentOn(each, file);
      return [`- ${word ? `**${word}**` : is}${says ? `. ${says}` : ''}`, ...indented(under)];
    });

  function describe(of: Node, file: File): Said {
    if (of.type === 'TSAsExpression') return describe(node(of['expression']), file);
    if (of.type === 'Identifier') {
      const known = find(String(of['name']), file);
      if (!known) throw new Error(`The reference does not know the schema ${String(of['name'])}.`);
      if (!sections.has(known.name)) {
        sections.set(known.name, { ...known, is: '' });
        sections.set(known.name, { ...known, ...describe(known.value, known.file) });
      }
      const unit = sections.get(known.name)?.unit;
      return { is: `[${known.name}](#${known.name.toLowerCase()})`, ...(unit ? { unit } : {}) };
    }
    const args = list(of['arguments']);
    const callee = node(of['callee']);
    if (callee.type === 'Identifier') {
      const [low, high] = args.map((each) => valueIn(each, file));
      return { is: `a whole number from ${low} to ${high}` };
    }
    const method = String(node(callee['property'])['name']);
    const subject = node(callee['object']);
    if (subject.type === 'Identifier' && subject['name'] === 'z') return made(method, args, file);
    return limited(describe(subject, file), method, args, file);
  }

  /** A schema of the library's own: `z.array(…)`. */
  function made(method: string, args: readonly Node[], file: File): Said {
    const inner = () => describe(node(args.at(-1)), file);
    if (method === 'string') return { is: 'text', unit: ' characters' };
    if (Object.hasOwn(plain, method)) return { is: plain[method] ?? '' };
    switch (method) {
      case 'strictObject':
        return { is: 'an object', under: members(node(args[0]), file) };
      case 'union':
      case 'discriminatedUnion':
        return { is: 'one of these', under: alternatives(node(args.at(-1)), file) };
      case 'optional':
        return { ...inner(), optional: true };
      case '_default':
        return { ...describe(node(args[0]), file), optional: true };
      case 'nullable':
        return { ...inner(), is: `${inner().is}, or \`null\`` };
      case 'array':
        return { ...inner(), is: `a list, each ${inner().is}`, unit: ' items' };
      case 'record':
      case 'partialRecord':
        return { ...inner(), is: `an object, by ${describe(node(args[0]), file).is}; each ${inner().is}` };
      case 'partial':
        return { is: `any members of ${inner().is}` };
      case 'tuple':
        return { is: `a list of ${list(node(args[0])['elements']).length} names` };
      case 'literal':
        return { is: code(valueIn(node(args[0]), file)) };
      case 'enum': {
        const words = valueIn(node(args[0]), file) as readonly string[];
        const few = words.length > 40 ? [`${code(words[0])} to ${code(words.at(-1))}`] : words.map(code);
        return { is: few.join(', ') };
      }
      default:
        throw new Error(`The reference has no words for z.${method}.`);
    }
  }

  /** What is asked of a value besides its kind: `.max(60)`, `.check(z.maxLength(60))`. */
  function limited(said: Said, method: string, args: readonly Node[], file: File): Said {
    if (method === 'check') {
      return args.reduce<Said>((sofar, each) => {
        const name = String(node(node(each['callee'])['property'])['name']);
        return limited(sofar, name, list(each['arguments']), file);
      }, said);
    }
    if (method === 'default') return { ...said, optional: true };
    if (method === 'regex') return { ...said, is: `${said.is} like \`${String(node(args[0])['raw'])}\`` };
    if (method === 'refine') {
      const why = node(args[1]);
      return why.type === 'Literal' ? { ...said, is: `${said.is}; ${String(why['value'])}` } : said;
    }
    const limit = limits[method];
    if (!limit) return said;
    const is = `${said.is}, ${limit} ${valueIn(node(args[0]), file)}${said.unit ?? ''}`;
    return { ...said, is: is.replace(/at least (\S+)(?: \w+)?, at most /, '$1 to ') };
  }

  for (const root of roots) describe({ type: 'Identifier', name: root, start: 0, end: 0 }, files[0] as File);
  const written = [...sections.values()].map(({ name, says, is, under = [] }) => {
    const what =
      is === 'an object' ? '' : `${is.charAt(0).toUpperCase()}${is.slice(1)}${under.length ? ':' : '.'}`;
    return [`## ${name}`, says, what, under.join('\n')].filter((part) => part !== '').join('\n\n');
  });
  return written.join('\n\n');
}
