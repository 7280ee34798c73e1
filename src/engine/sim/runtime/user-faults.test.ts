import { describe, expect, it } from 'vitest';
import type { ScriptItem } from '../config';
import type { Command } from '../faults/command';
import { a, b, c, createScriptedRun, formatEntries } from '../testing/scripted-run.fixture';

const [ab, ac] = [
  { from: a, to: b },
  { from: a, to: c },
];

/** Applies the user's commands at 50 µs, between a scripted fault at 10 µs and its repair at 100 µs. */
function runWithUser(fault: Command, repair: Command, ...commands: Command[]) {
  const script: ScriptItem[] = [
    { at: 10, command: fault },
    { at: 100, command: repair },
  ];
  const simulation = createScriptedRun([], { nodes: 'abc', script }).run(50);
  for (const command of commands) expect(simulation.apply(command, 50)).toBeNull();
  const { nodes, links } = simulation.run().view();
  const getLink = (to: string) => links.find((link) => link.from === a && link.to === to);
  return { node: nodes[0], toB: getLink(b), toC: getLink(c) };
}

describe('a script', () => {
  const cut: Command = { verb: 'cut', links: [ab, ac] };
  const heal: Command = { verb: 'heal', links: [ab, ac] };
  const crash: Command = { verb: 'crash', node: a, disk: 'kept' };
  const restart: Command = { verb: 'restart', node: a };

  it('heals only the links that the user has not cut', () => {
    const { toB, toC } = runWithUser(cut, heal, { verb: 'cut', links: [ab] });
    expect([toB?.cut, toC?.cut]).toEqual([true, false]);
  });

  it('controls a link again once the user has repaired it', () => {
    const commands: Command[] = [cut, heal];
    expect(runWithUser({ verb: 'slow', node: b, factor: 2 }, cut, ...commands).toB?.cut).toBe(true);
  });

  it('restarts its own crash, but not one that the user has taken over', () => {
    expect(runWithUser(crash, restart).node?.status).toBe('running');
    expect(runWithUser(crash, restart, crash).node?.status).toBe('crashed');
    expect(runWithUser(crash, restart, restart, { verb: 'pause', node: a }).node?.status).toBe('paused');
  });

  it('goes on while the user’s crash is only armed', () => {
    const armed: Command = { ...crash, afterEffect: 1, on: 'ping' };
    expect(runWithUser(cut, crash, armed).node?.status).toBe('crashed');
  });

  it('keeps the user’s loss rate, and still changes other rules and links', () => {
    const { toB, toC } = runWithUser(
      { verb: 'rule', links: [ab, ac], rules: { loss: 1, duplicate: 1 } },
      { verb: 'rule', links: [ab, ac], rules: { loss: 0, duplicate: 0 } },
      { verb: 'rule', links: [ab], rules: { loss: 0.5 } },
    );
    expect(toB?.rules).toMatchObject({ loss: 0.5, duplicate: 0 });
    expect(toC?.rules).toMatchObject({ loss: 0, duplicate: 0 });
  });

  it('keeps the user’s slowdown', () => {
    const slow = (factor: number): Command => ({ verb: 'slow', node: a, factor });
    expect(runWithUser(slow(2), slow(1), slow(4)).node?.slowdown).toBe(4);
  });
});

describe('a delayed link', () => {
  it('delays the messages in flight and later ones, until the delay is removed', () => {
    const simulation = createScriptedRun(
      [0, 20_000, 200_000].map((at) => [at, 'a', ['send', 'b', 'hi']] as const),
    );
    simulation.run(5_000).apply({ verb: 'rule', links: [ab], rules: { delayUs: 100_000 } }, 5_000);
    simulation.run(150_000).apply({ verb: 'rule', links: [ab], rules: { delayUs: 0 } }, 150_000);
    expect(formatEntries(simulation.run().trace, 'delivered')).toEqual([
      '110000 delivered hi 1 a>b',
      '130000 delivered hi 2 a>b',
      '210000 delivered hi 3 a>b',
    ]);
  });
});
