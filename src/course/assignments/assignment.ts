/** An assignment is a choice of lessons and exercises. All of it is in the fragment of a link. */

export interface Assignment {
  readonly title: string;
  /** Slugs, in the teacher's order. */
  readonly lessons: readonly string[];
  readonly exercises: readonly string[];
}

export const MAX_TITLE_LENGTH = 80;
export const MAX_ITEMS = 100;
export const SLUG = /^[a-z0-9][a-z0-9-]{0,59}$/;

/** Returns a fragment such as `#title=Week%203&lessons=cap.pacelc`. */
export function encodeAssignment({ title, lessons, exercises }: Assignment): string {
  const fields = { title: title.trim(), lessons: lessons.join('.'), exercises: exercises.join('.') };
  const pairs = Object.entries(fields).filter(([, value]) => value !== '');
  return `#${pairs.map(([name, value]) => `${name}=${encodeURIComponent(value.replace(/\p{Surrogate}/gu, ''))}`).join('&')}`;
}

/** Reads a link or its fragment. Returns null if it names no lesson and no exercise. The slugs may be unknown. */
export function decodeAssignment(link: string): Assignment | null {
  const pairs = link.slice(link.indexOf('#') + 1).split('&');
  const read = (name: string) =>
    pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
  const readSlugs = (name: string) =>
    [...new Set(read(name).split('.'))].filter((slug) => SLUG.test(slug)).slice(0, MAX_ITEMS);
  const [lessons, exercises] = [readSlugs('lessons'), readSlugs('exercises')];
  if (lessons.length + exercises.length === 0) return null;
  return { title: decodeTitle(read('title')).slice(0, MAX_TITLE_LENGTH) || 'Assignment', lessons, exercises };
}

function decodeTitle(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // A damaged title doesn't make the list useless.
    return '';
  }
}
