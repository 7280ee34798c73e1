/**
 * Words that learners stumble over, each with what to write instead: old forms, private words for what the field has a
 * word for, and sentences in which nobody acts. Looks at everything a learner reads: pages, and texts of more than one
 * word in the code. Also at the project's own READMEs.
 */
import { told } from './prose';
import { example, isFixture, lineAt, type Rule, type SourceFile, type Violation } from './rule';

interface Word {
  readonly pattern: RegExp;
  readonly write: string;
  /** A sentence with it, which must be rejected. */
  readonly canary: string;
}

const words: readonly Word[] = [
  { pattern: /\btime-outs?\b/gi, write: 'timeout', canary: 'The time-out is over.' },
  {
    pattern: /\b(?:whoever|whomever|whosoever)\b/gi,
    write: 'any replica, the client that…',
    canary: 'Ask whoever leads.',
  },
  { pattern: /\bin vain\b/gi, write: 'and gets no reply', canary: 'Alice waits in vain.' },
  { pattern: /\banew\b/gi, write: 'again', canary: 'It is written anew.' },
  { pattern: /\b(?:un)?lawful\b/gi, write: 'allowed', canary: 'Both orders are lawful.' },
  {
    pattern: /\b(?:mend|mends|mended|mending|unmended)\b/gi,
    write: 'repair, or fix',
    canary: 'Mend the network',
  },
  {
    pattern: /\b(?:calls|requests|messages|events|bytes|MB|kB|ms|\d+) a second\b/gi,
    write: 'per second',
    canary: 'Users make 50 calls a second.',
  },
  {
    pattern: /\bturn(?:s|ed|ing)?(?: \w+){0,4} away\b/gi,
    write: 'reject requests (load shedding)',
    canary: 'Turn half the users away',
  },
  {
    pattern: /\bstand(?:s|ing)? for election\b/gi,
    write: 'start an election',
    canary: 'S4 stands for election.',
  },
  { pattern: /\bthe news\b/gi, write: 'the update, the replication message', canary: 'The news is late.' },
  {
    pattern:
      /(?:^|[.,;:] |\b(?:that|what|if|when|how) )one (?:can|could|would|may|must|has|asks|knows|believes|sees)\b/gi,
    write: 'you, or name who acts',
    canary: 'This is how one knows.',
  },
  { pattern: /\bbring(?:s|ing)? it about\b/gi, write: 'make', canary: 'Bring it about that both fail.' },
];

/** Names that runs, links and kept progress hold. What people read is made of them elsewhere. */
const kept = /^(?:time-out of |time-out, \d charges?$|turned away$|bytes a second$)/;
/** A text for people has a space in it; a name in code has none. */
const isSaid = (value: string): boolean => /\S\s+\S/.test(value) && !kept.test(value);

/** What `lesson:new` writes is judged as the lesson that it becomes, so its templates are read as code. */
const asWritten = (file: SourceFile): SourceFile =>
  file.path === 'src/cli/lesson-template.ts' ? { ...file, text: file.text.replaceAll('`', ' ') } : file;

function found(file: SourceFile): Violation[] {
  if (
    isFixture(file.path) ||
    !/^(?:lessons\/.*\.(?:mdx|ts)|src\/.*\.(?:ts|tsx)|.*(?:README|CONTRIBUTING|CHANGELOG)\.md)$/.test(
      file.path,
    )
  )
    return [];
  return told(asWritten(file)).flatMap(({ value, index }) =>
    isSaid(value)
      ? words.flatMap(({ pattern, write }) =>
          [...value.matchAll(pattern)].map((m) => ({
            path: file.path,
            line: lineAt(file.text, index + m.index),
            message: `“${m[0].trim()}”: write ${write}.`,
          })),
        )
      : [],
  );
}

export const plainWords: Rule = {
  name: 'plain words',
  instead: 'say it as you would to a colleague at a whiteboard (see Words in CONTRIBUTING)',
  check: (files) => files.flatMap(found),
  rejects: [
    ...words.map(({ canary }) =>
      example(canary, 'lessons/01-a/scenario.ts', `export const a = { label: '${canary}' };`),
    ),
    example('in a README', 'src/search/README.md', 'Ask whoever leads.'),
    example(
      'in what lesson:new writes',
      'src/cli/lesson-template.ts',
      "const quiz = () => `{ reason: 'The time-out comes first.' }`;",
    ),
  ] as unknown as Rule['rejects'],
  accepts: [
    example('a name in code', 'src/sim/a.ts', "const verb = 'mend';"),
    example('a name that runs hold', 'src/protocols/a.ts', "const timer = 'time-out of ';"),
    example(
      'the field’s words',
      'lessons/01-a/lesson.mdx',
      'Any replica may answer, at 50 calls per second.',
    ),
    example('a number', 'lessons/01-a/lesson.mdx', 'Ask this one again: one reply is enough.'),
  ],
};
