import { describe, expect, it } from 'vitest';
import { b, debug, getValues } from './debug-run.fixture';

describe.each([
  ['plain', "setInterval(() => node.send('b', 'beat', { n }), 100)"],
  ['counting', "setInterval(() => node.send('b', 'beat', { n, round: ++state.round }), 100)"],
  ['calling', "for (;;) { await node.call('b', 'beat', { n }); await sleep(50) }"],
])('%s heartbeats', (_, beat) => {
  const source = `let n = 0, seen = 0, timer, heardAt;
    const state = { role: 'leader', round: 0 };
    node.on('go', () => void setTimeout(() => n++, 1950));
    node.on('beat', (body) => {
      clearTimeout(timer);
      timer = setTimeout(() => {}, 300 + Math.random() * 300);
      heardAt = Date.now();
      seen = body.n;
      return body.round;
    });
    if (node.id === 'a') ${beat};`;

  it('are folded, except for the one that changes a variable', async () => {
    const { steps, messages } = await debug(source);
    const shown = steps.filter(({ at, isRoutine }) => at > 500_000 && !isRoutine);
    expect(shown.filter(({ at }) => at < 2_000_000 || at > 2_300_000)).toEqual([]);
    expect(shown.map(getValues)).toContainEqual(expect.objectContaining({ seen: '1' }));
    const arrival = shown.find(({ type, node }) => type === 'receive' && node === b);
    expect(shown).toContain(steps[messages[arrival?.message ?? -1]?.sentIn ?? -1]);
  });

  it('are background traffic in the figure', async () => {
    const { played, module } = await debug(source, [], 2_000_000);
    const marks = (played.trace ?? []).flatMap((entry) =>
      entry.type === 'sent' ? module.isRoutine?.(entry) : [],
    );
    expect([marks[0], new Set(marks.slice(6))]).toEqual([false, new Set([true])]);
  });
});

it('folds a write that saves the same value again, and no other', async () => {
  const { steps } = await debug(`node.on('go', () => {});
    if (node.id === 'a') setInterval(() => node.disk.set('k', Date.now() % 10_000 >= 2000), 100);`);
  const shown = steps.filter(({ at, isRoutine }) => at > 500_000 && !isRoutine);
  expect(shown.map(({ text }) => text)).toEqual([
    'A’s timer of 100 ms fires',
    'A saves true as “k” on its disk',
  ]);
});

it('takes neither elections nor unanswered calls for heartbeats', async () => {
  const { steps, played, module } = await debug(`let term = 0;
    node.on('go', async () => { for (;;) await node.call('b', 'wait', 1, { timeout: 200 }).catch(() => {}) });
    node.on('wait', () => new Promise(() => {}));
    node.on('vote', () => {});
    while (node.id === 'b') { await sleep(100 + Math.random() * 100); node.send('a', 'vote', ++term) }`);
  expect(steps.filter(({ label, isRoutine }) => label === 'vote' && isRoutine)).toEqual([]);
  expect(played.trace?.filter((entry) => entry.type === 'sent' && module.isRoutine?.(entry))).toEqual([]);
});

it('stops reading huge variables, and keeps the lines', async () => {
  const { steps } = await debug(`const huge = new Set(Array(10_000).keys());
    let ticks = 0;
    node.on('go', () => void setInterval(() => {
      for (let i = 0; i < 9; i++) node.disk.set('k', i);
      if (++ticks === 200) for (const text of 'xy') book.add(text);
    }, 10));`);
  expect(steps.some(({ variables }) => variables?.ticks === null)).toBe(true);
  expect(steps.filter(({ type, lines }) => type === 'write' && lines.length === 0)).toEqual([]);
});

it('keeps the start, the faults and the violation of a long run', async () => {
  const { steps, isTruncated } = await debug(
    `let ticks = 0;
    node.on('go', () => void setInterval(() => {
      for (let i = 0; i < 9; i++) console.log(i);
      if (++ticks === 1000) for (const text of 'xy') book.add(text);
    }, 10));`,
    [[3000, { verb: 'pause', node: b }]],
    16_000_000,
  );
  expect(isTruncated).toBe(true);
  expect(steps.length).toBeLessThan(10_100);
  expect(
    steps.filter(({ type }) => !['log', 'timeout', 'return', 'start', 'timer'].includes(type)),
  ).toMatchObject([
    { type: 'call' },
    { type: 'answer' },
    { text: 'B pauses' },
    { lines: [4], variables: { ticks: { summary: '1000' } } },
    { type: 'output' },
    { type: 'violation' },
  ]);
});
