/** Leads a student from a lesson or a puzzle back to the assignment that they opened last. */

import { findSideTool } from '#/course/side-tools';
import { getProgressStore, saveVisit, useSetting } from '#/web/progress/use-progress';
import { Link } from '#/web/router';
import styles from './AssignmentLink.module.css';

/** @param hash The fragment of the assignment's link, such as `#v=3&title=Week&puzzles=overdraw.majority&end=1`. @sideTools */
export function rememberAssignment(hash: string): void {
  void saveVisit(() => getProgressStore().setSetting('assignment', hash));
}

interface Props {
  kind: 'lessons' | 'puzzles';
  slug: string;
}

/** Renders nothing unless that assignment lists this item. */
export function AssignmentLink({ kind, slug }: Props) {
  const hash = useSetting('assignment') ?? '';
  const [address] = findSideTool('teaching')?.otherAddresses ?? [];
  const fields = new URLSearchParams(hash.slice(1).replaceAll('&amp;', '&'));
  // A lesson's slug is followed by `_` and its questions.
  const ids =
    fields
      .get(kind)
      ?.replace(/_[^.]*/g, '')
      .split('.') ?? [];
  if (!address || !ids.includes(slug)) return null;
  return (
    <Link
      to={address + hash}
      className={styles.link}
    >{`Back to your assignment: ${fields.get('title') || 'Assignment'}`}</Link>
  );
}
