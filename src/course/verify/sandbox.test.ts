import { expect, test } from 'vitest';
import { not, now, run, say, used } from '../author';
import { readPuzzles, readSandbox } from '../node/read-puzzles';
import { verifySandbox } from './sandbox';

const bank = await readSandbox('.', 'cap');
const puzzles = (await readPuzzles('.', 'cap')).map(({ puzzle }) => puzzle);
const isOverpaid = run.counts('paid', 120);
const withGuarantee = (change: object) => ({ guarantee: { ...bank.guarantee, ...change } });

test('accepts a valid sandbox', async () => {
  expect((await verifySandbox(bank, puzzles)).verdict).toBe('passed');
});

test.each([
  ['a promise that reads the moves', withGuarantee({ keptIf: not(used('off')) }), 'by what happened'],
  [
    'a promise that reads a switch',
    withGuarantee({ keptIf: now.params({ policy: 'paxos' }) }),
    'by what happened',
  ],
  ['failures with a gap', withGuarantee({ failures: [say('Robbed', isOverpaid)] }), 'has no conditions'],
  ['a broken healthy run', withGuarantee({ keptIf: isOverpaid }), 'The healthy run must keep'],
  [
    'a guarantee that no switch decides',
    withGuarantee({ keptIf: not(run.counts('paid', 1)) }),
    'only without it',
  ],
  [
    'a price that is never kept',
    { price: { ...bank.price, keptIf: isOverpaid } },
    'without faults must keep',
  ],
  [
    'a switch for the price that decides the guarantee',
    { switches: [{ ...bank.switches[0], isAboutPrice: true }] },
    'only without it',
  ],
  [
    'a goal that “Watch it” solves',
    {
      harderGoal: {
        id: 'rob',
        text: 'Rob it.',
        hint: 'Cut.',
        when: [isOverpaid],
        solution: ['off majority', 'cut A B'],
      },
    },
    'an attack that the page shows',
  ],
])('rejects %s', async (_, change, error) => {
  expect(await verifySandbox({ ...bank, ...change }, puzzles)).toMatchObject({
    verdict: 'failed',
    detail: expect.stringContaining(error),
  });
});
