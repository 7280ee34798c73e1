import { PageHeader } from '#/web/router/PageHeader';
import { PuzzleList } from './PuzzleList';

export function UnknownPuzzlePage() {
  return (
    <>
      <PageHeader title="There is no puzzle at this address" parent={['/practice/', 'Practice']}>
        The link may be cut short or misspelt.
      </PageHeader>
      <h2>All puzzles</h2>
      <PuzzleList />
    </>
  );
}
