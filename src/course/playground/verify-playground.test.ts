import { expect, it } from 'vitest';
import type { Playground, Row, Step } from './playground';
import { getPlayground } from './playgrounds.fixture';
import { verifyPlayground } from './verify-playground';

const cap = getPlayground('cap');
const changeStep = (changes: Partial<Step>) => ({
  steps: cap.steps.with(2, { ...(cap.steps[2] as Step), id: 'new', ...changes }),
});

it.each<[string, Partial<Playground>]>([
  [
    'The solution of “new” fails from 12 of 12 moments.',
    changeStep({ solution: [{ type: 'cut', link: 'A-B' }] }),
  ],
  [
    'It can’t be played: The link alice-A can’t be cut. Choose from: A-B, A-C, B-C.',
    changeStep({ solution: [{ type: 'cut', link: 'alice-A' }] }),
  ],
  ['Waiting alone completes “new”.', changeStep({ needs: [{ row: 'any', tag: 'right' }] })],
  [
    'A step names a row that doesn’t exist, or isn’t among its own.',
    changeStep({ needs: [{ row: 'none', tag: 'right' }] }),
  ],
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
