import { expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { createQuestionPlayer } from './create-question-player';

const module = await loadProtocol(neitherLesson.scenario.protocol);

it('stands before the event, and plays the rest of a long run in six seconds', () => {
  const scenario = { ...neitherLesson.scenario, playbackUsPerSecond: 1000, compressIdleTime: false };
  const ticker = new ManualTicker();
  const player = createQuestionPlayer({ scenario, module, ticker }, {}, { type: 'delivered' });
  const types = player.trace().map(({ type }) => type);
  expect(types).toContain('sent');
  expect(types).not.toContain('delivered');
  expect(ticker.isPending).toBe(false);

  player.play();
  let frames = 0;
  for (; ticker.isPending; frames++) ticker.next();
  expect(frames / 60).toBeCloseTo(6, 0);
});
