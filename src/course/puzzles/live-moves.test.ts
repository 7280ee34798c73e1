import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { getLiveMoveId, isLasting, type LiveMove, parseLiveMove, toCommands } from './live-moves';

const [a, b] = [nodeId('A'), nodeId('B')];
const links = [
  { from: a, to: b },
  { from: b, to: a },
];

/** Saved progress and hand-ins hold such ids, so they must never change. */
const SAVED_IDS: { readonly [Type in LiveMove['type']]: readonly [string, LiveMove & { type: Type }] } = {
  crash: ['crash A', { type: 'crash', node: a }],
  cut: ['cut A B', { type: 'cut', a, b }],
  lose: ['lose A B', { type: 'lose', a, b }],
  delay: ['delay A B 70ms', { type: 'delay', a, b, delayUs: 70_000 }],
  action: ['action', { type: 'action' }],
  command: ['command {"verb":"pause","node":"A"}', { type: 'command', command: { verb: 'pause', node: a } }],
  drop: ['drop vote reply 2 A>B', { type: 'drop', message: { from: a, to: b, kind: 'vote reply', nth: 2 } }],
  late: [
    'late vote reply 2 A>B 200ms',
    { type: 'late', message: { from: a, to: b, kind: 'vote reply', nth: 2 }, delayUs: 200_000 },
  ],
  slider: ['slider -0.5', { type: 'slider', value: -0.5 }],
  moment: ['moment late', { type: 'moment', id: 'late' }],
  setting: ['setting order "first wins"', { type: 'setting', id: 'order', value: 'first wins' }],
};

it.each<readonly [string, LiveMove]>(Object.values(SAVED_IDS))('writes and reads “%s”', (id, move) => {
  expect([getLiveMoveId(move), parseLiveMove(id)]).toEqual([id, move]);
  for (const [suffix, span] of [
    [' from 40ms', { fromUs: 40_000, toUs: null }],
    [' from 0ms to 20.5ms', { fromUs: 0, toUs: 20_500 }],
  ] as const)
    expect(parseLiveMove(id + suffix)).toEqual(isLasting(move) ? { ...move, span } : null);
});

it.each([
  '',
  'explode A',
  'constructor',
  '__proto__',
  'crash A B',
  'cut A',
  'action now',
  'slider',
  'delay A B 1.5ms',
  'late vote 1 A>B',
  'late vote 1 A>B 1.5ms',
])('reads no move from “%s”', (id) => expect(parseLiveMove(id)).toBeNull());

it('ends a tool’s loss or delay, but not a rule of a shared run', () => {
  const getEnd = (fault: Parameters<typeof toCommands>[0]) => toCommands(fault)[1];
  expect(getEnd({ type: 'lose', a, b })).toEqual({ verb: 'rule', links, rules: { loss: 0 } });
  expect(getEnd({ type: 'delay', a, b, delayUs: 1000 })).toEqual({
    verb: 'rule',
    links,
    rules: { delayUs: 0 },
  });
  expect(getEnd({ type: 'command', command: { verb: 'rule', links, rules: { loss: 0.3 } } })).toBeUndefined();
});
