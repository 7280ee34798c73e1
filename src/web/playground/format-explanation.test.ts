import { expect, test } from 'vitest';
import { getPlayground } from '#/course/playground/playgrounds.fixture';
import { nullTicker } from '#/web/player/frame-loop';
import { formatExplanation } from './format-explanation';
import { PlaygroundPlayer } from './playground-player';

test('an explanation mentions a slider that moved during its request, or since', () => {
  const options = { ticker: nullTicker, step: undefined, linked: null, onStepDone() {} };
  const player = new PlaygroundPlayer(getPlayground('cap'), options);
  const { session } = player;
  const { gapUs, sliders } = session.system;
  session.advance(session.nowUs + gapUs / 8);
  const { openRequests, outcomes: earlier } = player.getRun(2);
  player.apply({ type: 'set', slider: 'delay', value: 60 });
  session.advance(session.nowUs + 5 * gapUs);
  const listNoted = (note: RegExp) =>
    player
      .getRun(2)
      .outcomes.filter((outcome) => note.test(formatExplanation(outcome, sliders, player.getValuesAt)))
      .map(({ id }) => id);
  expect(openRequests).not.toEqual([]);
  expect(listNoted(/A slider moved meanwhile\.$/)).toEqual(openRequests.map(({ id }) => id));
  expect(listNoted(/At that time, “Link delay” was 50\sms\.$/)).toEqual(earlier.slice(5).map(({ id }) => id));
});
