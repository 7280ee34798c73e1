import { expect, it } from 'vitest';
import { now, run } from '../author';
import { still } from '../author/pictures';
import { readPuzzles } from '../node/read-puzzles';
import type { StillDefinition } from '../pictures/still';
import { verifyLessonPuzzles } from './lesson-puzzles';

/** Verifies one of the course's puzzles, with a still in its explanation. */
async function verify(slug: string, id: string, checks: StillDefinition['checks'], trial?: string) {
  const puzzles = (await readPuzzles('.', slug)).filter(({ puzzle }) => puzzle.id === id);
  const [result] = await verifyLessonPuzzles(
    { slug, data: {}, puzzles, pictures: { end: still({ checks }) } },
    [
      { component: 'Explanation', attributes: { of: id }, line: 1 },
      {
        component: 'Still',
        parent: 'Explanation',
        attributes: { name: 'end', ...(trial && { trial }) },
        line: 7,
      },
    ],
  );
  return result;
}

const expectCharges = (count: number) => ({ quote: 'Paid.', expect: [run.counts('charges', count)] });

it('fails each claim of a caption that names the wrong orders', async () => {
  const order = (orderNumber: number) => ({ from: 'app', orderNumber, amount: 1 });
  const result = await verify('network-is-reliable', 'lose-one-order', [
    {
      quote: 'Sam never saw #2,',
      expect: [run.has({ type: 'delivered', to: 'kitchen', contains: order(2) }, 0)],
    },
    { quote: 'but he baked #3.', expect: [now.stores('kitchen', 'ledger', order(3))] },
  ]);
  expect(result?.verdict).toBe('failed');
  expect(result?.detail.split('\n')).toEqual([
    expect.stringMatching(/^The still on line 7 says “Sam never saw #2,” Expected: .* Actual: once\.$/),
    expect.stringMatching(/^The still on line 7 says “but he baked #3\.” Expected: .*ledger/),
  ]);
});

it.each([
  ['the end of a Live puzzle’s solution', 'pay-in-silence', undefined, 1],
  ['the end of a Break’s shortest win', 'pay-twice', undefined, 2],
  ['the design that wins a Defend', 'get-a-receipt', undefined, 1],
  ['only the trial that is shown', 'exactly-once', 'Receipt lost', 2],
])('checks %s', async (_, id, trial, charges) => {
  expect(await verify('neither', id, [expectCharges(charges)], trial)).toMatchObject({ verdict: 'passed' });
  expect(await verify('neither', id, [expectCharges(0)], trial)).toMatchObject({ verdict: 'failed' });
});

it('checks each of several frames, unless a check names its trial', async () => {
  const verifyOf = (of?: string) =>
    verify('neither', 'exactly-once', [{ ...expectCharges(2), ...(of && { of }) }]);
  expect(await verifyOf()).toMatchObject({ verdict: 'failed' });
  expect(await verifyOf('Receipt lost')).toMatchObject({ verdict: 'passed' });
  expect(await verifyOf('Crash')).toMatchObject({ detail: expect.stringContaining('no frame of "Crash"') });
});
