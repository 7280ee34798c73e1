import { expect, it } from 'vitest';
import type { Goal, Playground, Row } from './playground';
import { getPlayground } from './playgrounds.fixture';
import { verifyPlayground } from './verify-playground';

const cap = getPlayground('cap');
const changeGoal = (changes: Partial<Goal>) => ({
  goals: cap.goals.with(2, { ...(cap.goals[2] as Goal), id: 'new', ...changes }),
});

it.each<[string, Partial<Playground>]>([
  [
    'The solution of “new” fails from 12 of 12 moments.',
    changeGoal({ solution: [{ type: 'cut', link: 'A-C' }] }),
  ],
  [
    'It can’t be played: The link alice-A can’t be cut. Choose from: A-B, A-C, B-C.',
    changeGoal({ solution: [{ type: 'cut', link: 'alice-A' }] }),
  ],
  ['Waiting alone meets “new”.', changeGoal({ needs: [{ row: 'all', tag: 'right' }] })],
  ['A goal names a row that doesn’t exist.', changeGoal({ needs: [{ row: 'none', tag: 'right' }] })],
  [
    'The rows “any” and “twin” always have the same numbers.',
    { rows: [...cap.rows, { ...(cap.rows[0] as Row), id: 'twin' }] },
  ],
])('says: %s', (problem, changes) => expect(verifyPlayground({ ...cap, ...changes })).toContain(problem));

it('names a slider that overrides a row’s parameter', () => {
  const pacelc = getPlayground('pacelc');
  const rows = pacelc.rows.map((row) => ({ ...row, ownSliders: [] }));
  expect(verifyPlayground({ ...pacelc, rows }).join('\n')).toMatch(
    /^The slider “w” overrides “\w+” of the row/m,
  );
});
