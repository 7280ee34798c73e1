/**
 * The reference for the MDX components, which is rendered to lessons/COMPONENTS.md. Its type
 * requires an entry for every component and prop.
 */

import type { ComponentProps } from 'react';
import type { LessonData } from '#/course/schema/lesson';
import type { mdxComponents } from './mdx-components';

type MdxComponents = typeof mdxComponents;
type ComponentName = keyof MdxComponents;

export interface ComponentDoc {
  readonly name: ComponentName;
  readonly description: string;
  /** The fields of the lesson's data that it uses. */
  readonly reads: readonly (keyof LessonData)[];
  readonly props: readonly { readonly name: string; readonly description: string }[];
  /** MDX source. */
  readonly example: string;
}

/** The props that an author writes. The build replaces those of `Term`. */
type AuthoredProp<N extends ComponentName> = N extends 'Term'
  ? 'name' | 'children'
  : keyof ComponentProps<MdxComponents[N]>;

type ComponentDocs = {
  readonly [N in ComponentName]: Omit<ComponentDoc, 'name' | 'props'> & {
    readonly props: { readonly [P in AuthoredProp<N>]: string };
  };
};

const docs: ComponentDocs = {
  Opening: {
    description:
      'The first screen: the set-up, and a healthy system for the learner to break. It starts the page, and its `<Explanation>` follows.',
    reads: [],
    props: {
      puzzle: 'The id of a Live puzzle with a slider, from `puzzles.ts`.',
      children: 'The set-up, in at most 30 words, so that a phone shows it with the whole puzzle.',
    },
    example:
      '<Opening puzzle="lose-the-receipt">\n\nNora pays $10 for a pizza, and gets a receipt.\n\n</Opening>',
  },
  SetUp: {
    description:
      'Starts the section of each puzzle but the first. Its title is small, because the large headings are for ideas.',
    reads: [],
    props: {
      title:
        'The problem, without its answer. It names the section in the outline. A link or a question’s `section` can name it, like a heading.',
      children: 'What is new in this puzzle. Describe the system, not the controls.',
    },
    example: '<SetUp title="Attack your fix">\n\nThe browser now asks again after a timeout.\n\n</SetUp>',
  },
  Puzzle: {
    description:
      'A puzzle, after its `<SetUp>`. Place each puzzle once: the required ones before the quiz, and optional ones after it. This order is also theirs in every list. Link to one with `#puzzle-<id>`.',
    reads: [],
    props: { id: 'The id of a puzzle in `puzzles.ts`.' },
    example: '<Puzzle id="pay-twice" />',
  },
  Explanation: {
    description:
      'Follows a puzzle. It opens with what all winning runs share, and names the idea, also for a reader who hasn’t played. Its question and some air stand above it. After a win, “Read why” leads to it, and its heading joins the outline. Link to it with `#explanation-<id>`.',
    reads: [],
    props: {
      of: 'The id of the puzzle before it.',
      question:
        'The question that it answers. It stands right under the puzzle, so it must give nothing away.',
      children:
        'One `##` heading that states the idea, and then the text, with a `<Picture>` or `<Still>` of its conclusion.',
    },
    example:
      '<Explanation of="pay-twice" question="Can a retry do harm?">\n\n## A retry can repeat the work\n\nTo the service, a retry is a second request.\n\n<Picture name="retry" />\n\n</Explanation>',
  },
  Still: {
    description:
      'Inside an `<Explanation>`: the computed last frame of that puzzle’s solution, with its outcome. A Defend shows its winning design in the first trial that needed a fix, or in both of two worlds. A dilemma shows each trial with the first design that fails it. A still has no chart, and a brief has no still. A learner who has just seen the puzzle’s end may not get it, so the text must not depend on it.',
    reads: [],
    props: {
      name: 'The `still({ checks })` in the lesson’s `pictures.ts` that [verifies the caption](../src/course/pictures/README.md#stills).',
      caption: 'One sentence that says what to see in it. Each of its claims needs a check.',
      trial: 'Optional. The title of the only trial of a Defend to show.',
      at: 'Optional. `key moment` shows that frame of a timed run, where the last one lacks the cause. The checks are judged there.',
    },
    example: '<Still name="retried" caption="The retry replaces the lost request." trial="Request lost" />',
  },
  Statement: {
    description:
      'A box with a definition, theorem, algorithm or rule, without the story’s people or operating advice. Aim at 80 words; a test allows 120. Link to the usual model, and name only what differs or what else is needed. Place the main one before the quiz, and check all your advice against it. The header links to it as `#the-statement`, and `/theory/` collects them all. Write the tag on one line, with its props in this order.',
    reads: [],
    props: {
      kind: '`Definition`, `Theorem`, `Algorithm` or `Rule`.',
      name: 'Its textbook name. That of the main box must be one of the lesson’s `terms`. Case is ignored.',
      isExtra: 'Marks a further box, which may stand in an optional section.',
      children: 'The statement, and then its `<Conditions>`.',
    },
    example:
      '<Statement kind="Rule" name="Fencing token">\n\nThe storage refuses a token below its highest.\n\n<Conditions title="It assumes">\n\n- tokens never go back.\n\n</Conditions>\n\n</Statement>',
  },
  Conditions: {
    description: 'Ends the `<Statement>`: when it holds, and what its words mean.',
    reads: [],
    props: {
      title: 'What the list is. Don’t write “only if” above conditions that are sufficient.',
      children: 'A list.',
    },
    example: '<Conditions title="It assumes">\n\n- tokens never go back.\n\n</Conditions>',
  },
  Term: {
    description:
      'A technical term with its definition and a link to the glossary in a popover. The definition is inline in print. The definition comes from `terms` in the front matter of whichever lesson defines the term, and an unknown term fails the build. The lesson must make sense without the definition.',
    reads: [],
    props: {
      name: 'The term to look up, if the text is neither the term nor one of its synonyms. Case is ignored.',
      children: 'The text.',
    },
    example: '<Term>Idempotent</Term> steps make <Term name="saga">sagas</Term> safe to retry.',
  },
  Picture: {
    description:
      'A picture that is computed and verified at build time. `src/course/pictures/README.md` describes the kinds.',
    reads: ['scenario'],
    props: { name: 'An export of the lesson’s `pictures.ts`.' },
    example: '<Picture name="saveFirst" />',
  },
  Checklist: {
    description:
      'Six questions about each remote call in the learner’s own system, with a first step for every “no”. It is saved with their progress, and can be copied or printed.',
    reads: [],
    props: {},
    example: '<Checklist />',
  },
  Pitfalls: {
    description: 'An incident in a real system, as the last section of the article. Cite it under Sources.',
    reads: [],
    props: { title: 'The system, the incident and its date.', children: 'What happened.' },
    example: '<Pitfalls title="Charged, and charged again: Twilio, 18 July 2013">\n\nProse.\n\n</Pitfalls>',
  },
  InProduction: {
    description:
      'What to know before using the recap’s fix, further code, the setting in one or two real systems, and the symptom. It ends with the `errors` of the front matter. It follows the recap and any advanced sections.',
    reads: [],
    props: {
      children:
        'A few sentences, Snippets, Settings and a Symptom. If the recap’s fix ran on real servers, the build adds the result after the first paragraph.',
    },
    example: '<InProduction>\n\n[The fix](#the-bug-and-its-fix) needs a unique index.\n\n</InProduction>',
  },
  Snippet: {
    description:
      'A file from the lesson’s `production` folder, highlighted at build time. Break its lines by hand: one that doesn’t fit wraps under its own indentation. Everything up to a `---cut---` comment is hidden. `production/snippets.test.ts` must show that the bug fails and the fix holds; SQL runs on `src/course/author/postgres.fixture.ts`. Use the client that readers use: `pg`, `ioredis` or `etcd3`. To run it on real servers, see `src/tooling/real/README.md`. Write the tag on one line, with `file` first.',
    reads: [],
    props: {
      file: 'The file’s name. Its extension selects the language; use `.txt` for pseudocode.',
      kind: '`bug` or `fix`, if it is either. A bug has no copy button. If its fix follows it directly, the two stand side by side, with their differing lines marked.',
      title: 'What the code does.',
      evidence:
        'Supplied by the build: whether the code ran on real servers, is unit-tested or is a sketch, and the packages that it imports.',
      hasNotes: 'Supplied by the build: links the recap’s fix to InProduction.',
      children: 'Supplied by the build.',
    },
    example: '<Snippet file="fixed.ts" kind="fix" title="Report three outcomes" />',
  },
  Setting: {
    description: 'A setting of a real system.',
    reads: [],
    props: {
      system: 'The product.',
      name: 'The setting, spelled as in the documentation.',
      default: 'Its default value, with a unit.',
      href: 'The documentation that states the default.',
      children: 'What it does, and what to choose.',
    },
    example:
      '<Setting system="gRPC" name="deadline" default="none" href="https://grpc.io/docs/guides/deadlines/">\nSet one on every call.\n</Setting>',
  },
  Symptom: {
    description: 'How the lesson’s failure shows in metrics or logs.',
    reads: [],
    props: { children: 'One to three sentences.' },
    example: '<Symptom>\nLatencies pile up at exactly the timeout.\n</Symptom>',
  },
  Limitations: {
    description: 'A list of the simulation’s simplifications.',
    reads: [],
    props: { children: 'A list.' },
    example: '<Limitations>\n\n- One client and one service.\n\n</Limitations>',
  },
  Quiz: {
    description:
      'The lesson’s questions, one at a time, under the heading “Quiz”. The way to the next lesson follows it. It ends the main path: later sections are folded under “Go deeper”, need titles that stand alone, don’t count as reading time, and can’t be a question’s `section`.',
    reads: ['quiz'],
    props: {},
    example: '<Quiz />',
  },
  Playground: {
    description:
      'The lesson’s [`playground.ts`](../src/course/playground/README.md), if it has one. It stands just before the Quiz, under a heading that invites play. Introduce it in about 40 words that say what keeps running and how to read the stage. Give no step’s answer away. What a number counts can follow below it.',
    reads: [],
    props: {},
    example: '<Playground />',
  },
  Recap: {
    description:
      'Ends the article, before any Playground: the bug beside its fix, and then the `takeaways` of the front matter. Every lesson needs one. Later sections link to its code as `#the-bug-and-its-fix`, and don’t repeat it.',
    reads: [],
    props: {
      children: 'At most two sentences that say where to look for the bug. Then a bug Snippet and its fix.',
    },
    example:
      '<Recap>\n\nLook for code that treats a timeout as a failure.\n\n<Snippet file="broken.ts" kind="bug" title="Two outcomes" />\n\n<Snippet file="fixed.ts" kind="fix" title="Three outcomes" />\n\n</Recap>',
  },
  Sources: {
    description: 'The lesson’s references.',
    reads: [],
    props: { children: 'A list of references: author, title, venue, date and link.' },
    example: '<Sources>\n\n- [RFC 9110](https://www.rfc-editor.org/rfc/rfc9110), 2022.\n\n</Sources>',
  },
};

export const componentReference: readonly ComponentDoc[] = Object.entries(docs).map(([name, doc]) => ({
  ...doc,
  name: name as ComponentName,
  props: Object.entries(doc.props).map(([prop, description]) => ({ name: prop, description })),
}));

/** Renders the reference as Markdown. */
export function formatComponentReference(components: readonly ComponentDoc[] = componentReference): string {
  const preamble = [
    '# Lesson components',
    'Generated from `src/web/pages/lesson/component-reference.ts`. A test fails if this file is out of date; regenerate it with `npx vitest run src/web/pages/lesson/component-reference -u`.',
    'A `lesson.mdx` file consists of prose and these components, and has no imports. Headings, lists, tables, code and links are plain Markdown. A page starts with the Opening and its Explanation. Each further section is a SetUp, a Puzzle and its Explanation, or a heading and its text. The outline shows those titles and headings from the start, so they must not give a puzzle’s answer away. Then come the Recap, any Playground, the Quiz and the optional reading. [Writing a lesson](README.md) has the steps.',
  ];
  const sections = components.map(({ name, description, reads, props, example }) =>
    [
      `## ${name}`,
      description,
      reads.length > 0 ? `Reads: ${reads.map((field) => `\`${field}\``).join(', ')}.` : '',
      props.map((prop) => `- \`${prop.name}\`: ${prop.description}`).join('\n'),
      `\`\`\`mdx\n${example}\n\`\`\``,
    ]
      .filter((part) => part !== '')
      .join('\n\n'),
  );
  return `${[...preamble, ...sections].join('\n\n')}\n`;
}
