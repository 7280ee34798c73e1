import { describe, expect, it } from 'vitest';
import { run } from '#/course/author';
import { findDecidingEvent } from '#/course/puzzles/deciding-event';
import {
  describeOpening,
  getOpeningOutcome,
  listOpeningMoves,
  loadOpening,
  type StuckMessage,
} from './opening';

const start = await loadOpening();

describe.each([true, false])('paying again: %s', (paysAgain) => {
  const play = (stuck: StuckMessage) => start.replay(listOpeningMoves(stuck, paysAgain));

  it.each([
    ['receipt', 'receipt'],
    ['request', 'charge'],
  ] as const)('names the amount that is charged with a stuck %s', (stuck, kind) => {
    const { title, text } = describeOpening(stuck, paysAgain);
    const dollars = Number(/paid \$(\d+)/.exec(`${title} ${text}`)?.[1]);
    expect(
      play(stuck)
        .createJudge()
        .meets([run.counts('charges', dollars / 10)]),
    ).toBe(true);
    expect(play(stuck).position.waiting).toMatchObject([{ sent: { kind, nth: 1 } }]);
    const event = findDecidingEvent(play(stuck), getOpeningOutcome(play(stuck)));
    expect(event).toMatchObject({ entry: { kind, nth: 1 }, caption: expect.stringContaining('is stuck') });
  });

  it('leaves the browser in the same state, whichever message is stuck', () => {
    const browser = play('receipt').view.nodes[0];
    expect(browser?.id).toBe('browser');
    expect(play('request').view.nodes[0]?.state).toEqual(browser?.state);
  });
});
