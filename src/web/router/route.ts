/**
 * Pure functions on paths relative to the base: '' is home, 'learn/neither/' is a lesson. Every path ends in
 * a slash, because it is a folder with an index.html on a static server.
 */
export type Route =
  | { page: 'home' }
  | { page: 'course' }
  | { page: 'summary' }
  | { page: 'about' }
  | { page: 'lesson'; slug: string }
  | { page: 'game' }
  | { page: 'puzzle'; id: string }
  | { page: 'finale' }
  | { page: 'ending' }
  | { page: 'puzzles' }
  | { page: 'review' }
  | { page: 'lab' }
  | { page: 'history' }
  | { page: 'fuzz' }
  | { page: 'glossary' }
  | { page: 'picture' }
  | { page: 'teach' }
  | { page: 'assignment' }
  | { page: 'exercises' }
  | { page: 'exercise'; slug: string }
  | { page: 'embed'; scenario: string }
  | { page: 'notFound' };

const SLUG_PATTERN = '([a-z0-9]+(?:-[a-z0-9]+)*)';
const LESSON_PATH = new RegExp(`^learn/${SLUG_PATTERN}/$`);
const EXERCISE_PATH = new RegExp(`^exercises/${SLUG_PATTERN}/$`);
const EMBED_PATH = new RegExp(`^embed/${SLUG_PATTERN}/$`);
/** Matches damaged ids too, which get a better answer than the 404 page. */
const PUZZLE_PATH = /^play\/(.+)\/$/;

/** Returns the route for a path. It doesn't check that a slug or scenario exists. */
export function matchRoute(path: string): Route {
  if (path === '' || path === 'index.html') return { page: 'home' };
  if (path === 'course/') return { page: 'course' };
  if (path === 'course/summary/') return { page: 'summary' };
  if (path === 'about/') return { page: 'about' };
  if (path === 'practice/') return { page: 'review' };
  if (path === 'exercises/') return { page: 'exercises' };
  if (path === 'lab/') return { page: 'lab' };
  if (path === 'history/') return { page: 'history' };
  if (path === 'chaos/') return { page: 'fuzz' };
  if (path === 'glossary/') return { page: 'glossary' };
  if (path === 'picture/') return { page: 'picture' };
  if (path === 'teach/') return { page: 'teach' };
  if (path === 'assignment/') return { page: 'assignment' };
  if (path === 'puzzles/') return { page: 'puzzles' };
  if (path === 'play/') return { page: 'game' };
  if (path === 'play/finale/') return { page: 'finale' };
  if (path === 'play/end/') return { page: 'ending' };
  const id = PUZZLE_PATH.exec(path)?.[1];
  if (id !== undefined) return { page: 'puzzle', id };
  const slug = LESSON_PATH.exec(path)?.[1];
  if (slug !== undefined) return { page: 'lesson', slug };
  const exercise = EXERCISE_PATH.exec(path)?.[1];
  if (exercise !== undefined) return { page: 'exercise', slug: exercise };
  const scenario = EMBED_PATH.exec(path)?.[1];
  if (scenario !== undefined) return { page: 'embed', scenario };
  return { page: 'notFound' };
}

/** Normalizes a path: 'lab' and 'lab/index.html' both become 'lab/'. */
export function canonicalPath(path: string): string {
  const stripped = path.replace(/(^|\/)index\.html$/, '$1');
  return stripped === '' || stripped.endsWith('/') || matchRoute(`${stripped}/`).page === 'notFound'
    ? stripped
    : `${stripped}/`;
}

/**
 * Returns a relative href from one path to another, such as `/lab/#s=v2.…`. It depends only on the depth of
 * `from`, so the server and the client render the same value.
 */
export function hrefTo(from: string, to: string): string {
  const toBase = '../'.repeat(from.split('/').length - 1);
  return (toBase || './') + to.replace(/^\//, '');
}
