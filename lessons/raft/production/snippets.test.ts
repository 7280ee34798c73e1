import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

type Server = Parameters<typeof fixed.onRequestVote>[0];

/** Returns a function that starts a server. All its starts share one disk. */
function createMachine(): () => Server {
  let saved: Server['state'] = { term: 1, votedFor: null };
  const disk: Server['disk'] = {
    writeAndSync(state) {
      saved = { ...state };
    },
  };
  return () => ({ state: { ...saved }, disk });
}

it.each([
  ['broken', true, broken],
  ['fixed', false, fixed],
])('after a restart, the %s version gives a second vote: %s', (_, votesAgain, { onRequestVote }) => {
  const start = createMachine();
  const server = start();
  expect(onRequestVote(server, 2, 'S2')).toBe(true);
  expect(onRequestVote(server, 2, 'S3')).toBe(false);
  expect(onRequestVote(start(), 2, 'S3')).toBe(votesAgain);
});

it('the fixed version repeats its vote, refuses an older term, and votes again in a newer one', () => {
  const start = createMachine();
  fixed.onRequestVote(start(), 2, 'S2');
  expect(fixed.onRequestVote(start(), 2, 'S2')).toBe(true);
  expect(fixed.onRequestVote(start(), 1, 'S2')).toBe(false);
  expect(fixed.onRequestVote(start(), 3, 'S3')).toBe(true);
});
