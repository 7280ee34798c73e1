/** Leads a student from a lesson, a puzzle or an exercise back to the assignment that they opened last. */

import { useEffect, useState } from 'react';
import { decodeAssignment, type ItemKind } from '#/course/assignments/assignment';
import { Link } from '#/web/router';
import { createSafeStorage } from '#/web/ui/safe-storage';
import styles from './AssignmentLink.module.css';

const KEY = 'faultline.assignment';
const storage = createSafeStorage(() => window.localStorage);

/** @param hash The fragment of the assignment's link. */
export const rememberAssignment = (hash: string): void => void storage.write(KEY, hash);

interface Props {
  kind: ItemKind;
  slug: string;
  /** The item's retired ids. */
  replaces?: readonly string[] | undefined;
}

/** Renders nothing unless that assignment lists this item. */
export function AssignmentLink({ kind, slug, replaces = [] }: Props) {
  const [hash, setHash] = useState('');
  useEffect(() => setHash(storage.read(KEY) ?? ''), []);
  const assignment = decodeAssignment(hash);
  if (!assignment?.[kind].some((id) => id === slug || replaces.includes(id))) return null;
  return (
    <Link
      to={`/assignment/${hash}`}
      className={styles.link}
    >{`Back to your assignment: ${assignment.title}`}</Link>
  );
}
