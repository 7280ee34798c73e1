import { expect, test } from 'vitest';
import { startSession } from '#/course/playground/playground';
import { getPlayground } from '#/course/playground/playgrounds.fixture';
import { formatExplanation } from './format-explanation';

test('an explanation mentions a moved slider only for the requests that were open then', () => {
  const session = startSession(getPlayground('cap'));
  const { gapUs } = session.system;
  session.advance(session.nowUs + gapUs / 8);
  const openIds = session.runs[2]?.openRequests.map(({ id }) => id);
  session.apply({ type: 'set', slider: 'delay', value: 60 });
  session.advance(session.nowUs + 5 * gapUs);
  const noted = session.runs[2]?.outcomes.filter((outcome) =>
    formatExplanation(session, outcome).endsWith('A slider moved meanwhile.'),
  );
  expect(openIds).not.toEqual([]);
  expect(noted?.map(({ id }) => id)).toEqual(openIds);
});
