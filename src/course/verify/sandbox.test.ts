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

/** Changes the bank's second round. */
const withRound = (change: object) => ({
  switches: bank.switches.map((one, i) => (i === 1 ? { ...one, round: { ...one.round, ...change } } : one)),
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
    'a round that starts with harm',
    withRound({ start: ['off numbers', 'late cas 1 alice>A 200ms'] }),
    'must start harmlessly',
  ],
  [
    'a round whose start differs in more than one handle',
    withRound({ start: ['off numbers', 'late cas 1 alice>A 30ms', 'slider 60'] }),
    'only one time or amount',
  ],
  [
    'a round whose start has another switch off',
    withRound({ start: ['off numbers', 'off majority', 'late cas 1 alice>A 30ms'] }),
    'the same switches',
  ],
  ['a harm that the safeguard doesn’t prevent', withRound({ harm: [not(used('crash'))] }), 'only without it'],
])('rejects %s', async (_, change, error) => {
  expect(await verifySandbox({ ...bank, ...change }, puzzles)).toMatchObject({
    verdict: 'failed',
    detail: expect.stringContaining(error),
  });
});
