import { expect, it } from 'vitest';
import { gym, photo } from '#/course/cards/dares/broken-dares';
import { type LoadedDare, loadDare } from '#/course/cards/dares/dare-play';
import { compileDesign } from '#/engine/cards/compile-design';
import { readCase } from '#/engine/cards/designs.fixture';
import { replayAttack } from './referee-jobs';

const IN_WORKER = { report() {} };
const BROKEN = { broken: [expect.anything()] };
const GYM_ATTACK = 'request.0 step.0 step.0 crash.0 request.0 step.0 step.0';

const createOutbox = (names: string) =>
  compileDesign({
    ...readCase('probe-outbox.one-user'),
    users: [...names].map((name) => ({ name, asks: 'order', retries: 'same key' })),
  });

it('replays an attack only if it is legal and short', () => {
  const replay = (text: string, dare = gym) =>
    replayAttack({ program: (loadDare(dare) as LoadedDare).program, ids: text.split(' ') }, IN_WORKER);
  expect(replay(GYM_ATTACK)).toMatchObject(BROKEN);
  expect(replay(GYM_ATTACK.slice(0, -7))).toMatchObject({ broken: [] });
  for (const text of ['', 'step.9', 'constructor', `${GYM_ATTACK} step.0`])
    expect(replay(text)).toBe('illegal');
  const idleRound = 'tick.1.0.0 step.0 step.0 step.0 step.0 ';
  const attack = `tick.1.0.0 step.0 step.0 late.0 request.0 ${'step.1 '.repeat(5)}step.0`;
  expect(replay(idleRound + attack, photo)).toMatchObject(BROKEN);
  expect(replay(idleRound.repeat(10_000) + attack, photo)).toBe('illegal');
});

it('plays an outbox with two users and two failures', () => {
  const ids = 'request.0 request.1 slow.0 slow.1 rest'.split(' ');
  expect(replayAttack({ program: createOutbox('AB'), ids }, IN_WORKER)).toMatchObject({
    isEnding: true,
    failuresLeft: 0,
  });
});

it('gives up early on the main thread', () => {
  const context = { ...IN_WORKER, async yieldToPage() {} };
  expect(replayAttack({ program: createOutbox('ABC'), ids: [] }, context)).toBe('too large');
});
