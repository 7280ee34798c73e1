/**
 * All that the course knows about the tools in `src/side-tools`. Every link to a tool comes from this list, so the
 * course is complete with an empty one.
 */

/** The tool's folder. */
export type SideToolId = 'history-checker' | 'teaching';

/** A link at the end of a lesson. */
interface LessonLink {
  /** The lesson's slug. */
  readonly lesson: string;
  readonly text: string;
}

interface SideTool {
  readonly id: SideToolId;
  readonly name: string;
  /** Its main page, such as `/history/`. */
  readonly address: string;
  /** Its other pages. */
  readonly otherAddresses?: readonly string[];
  readonly audience: string;
  /** For the Tools page, the search and link previews. */
  readonly description: string;
  readonly lessonLinks: readonly LessonLink[];
}

export const SIDE_TOOLS: readonly SideTool[] = [
  {
    id: 'history-checker',
    name: 'History checker',
    address: '/history/',
    audience: 'For students of consistency models, and database testers',
    description:
      'Draw a history of operations or open one from a file, and see which consistency models it satisfies, and why.',
    lessonLinks: [{ lesson: 'linearizability', text: 'Draw and check a history of your own' }],
  },
  {
    id: 'teaching',
    name: 'For teachers',
    address: '/teach/',
    otherAddresses: ['/assignment/'],
    audience: 'For a class or a study group',
    description:
      'Present, assign, grade and print lessons on distributed systems, without accounts or a server.',
    lessonLinks: [],
  },
];

/** Returns undefined if the site is built without that tool. Show no link to it then. */
export const findSideTool = (id: SideToolId) => SIDE_TOOLS.find((tool) => tool.id === id);

/** Returns the links from a lesson to the tools. */
export const listToolLinks = (slug: string) =>
  SIDE_TOOLS.flatMap(({ address, lessonLinks }) =>
    lessonLinks.filter(({ lesson }) => lesson === slug).map(({ text }) => ({ text, to: address })),
  );
