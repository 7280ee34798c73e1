import { Notice } from '#/web/ui';

export function MissingLessons({ count }: { count: number }) {
  if (count === 0) return null;
  return (
    <Notice tone="warning" title="Some questions are left out" isAnnounced>
      <p>{`${count === 1 ? '1 lesson isn’t' : `${count} lessons aren’t`} downloaded yet, and the server can’t be reached. Check your connection, and reload this page.`}</p>
    </Notice>
  );
}
