import { describe, expect, it, vi } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { simulateFullRun } from '#/engine/scenario/full-run';
import { getResult } from '#/engine/scenario/result';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { type Protocol, Recording } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from './index';

const lessonScenarios = import.meta.glob(
  '/lessons/{idempotency-keys,network-is-reliable,latency-is-zero,bandwidth-is-infinite,network-is-secure,topology-does-not-change}/scenario.ts',
  { eager: true, import: 'default' },
);

/** Wraps a protocol so that `calls` counts its `init` calls and the events it handles. */
function instrument(protocol: Protocol) {
  const calls = { init: 0, events: 0 };
  const roles = Object.entries(protocol.roles).map(([name, role]) => {
    const countingRole = new Proxy(role, {
      get(target, key) {
        const member = Reflect.get(target, key);
        if (typeof member !== 'function' || String(key).startsWith('describe')) return member;
        return (...args: unknown[]) => {
          calls[key === 'init' ? 'init' : 'events']++;
          return member.apply(target, args);
        };
      },
    });
    return [name, countingRole];
  });
  const countCalls = (action: () => void) => {
    Object.assign(calls, { init: 0, events: 0 });
    action();
    return { ...calls };
  };
  return { protocol: { ...protocol, roles: Object.fromEntries(roles) }, countCalls };
}

/** Returns a setting that moves the scenario's first slider by one step. */
function stepSlider({ knobs }: Scenario): Record<string, number> | null {
  for (const { id, kind, default: value } of knobs) {
    if (typeof kind !== 'object' || !('min' in kind) || typeof value !== 'number') continue;
    return { [id]: value < kind.max ? value + kind.step : value - kind.step };
  }
  return null;
}

const cases = Object.values(lessonScenarios).flatMap((data) => {
  const scenario = schema.parse(data);
  const knobs = stepSlider(scenario);
  return knobs ? [{ name: scenario.name, scenario, knobs }] : [];
});

const positions: Record<string, (player: Player) => void> = {
  'before playing': () => {},
  'halfway through': (player) => player.seek(player.timeScale().end / 2),
  'at the end': (player) => player.seek(player.timeScale().end),
};

it('covers at least three lessons, all with cards', () => {
  expect(cases.filter(({ scenario }) => scenario.scene)).toEqual([]);
  expect(cases.length).toBeGreaterThan(2);
});

describe.each(cases)('a slider change in $name', ({ scenario, knobs }) => {
  async function setUp(position: string) {
    const original = await loadProtocol(scenario.protocol);
    const { protocol, countCalls } = instrument(original.protocol);
    const module: ProtocolModule = { ...original, protocol };
    const player = new Player({ scenario, module, ticker: nullTicker });
    positions[position]?.(player);
    const render = () => [player.view(), player.trace(), player.result(), player.timeScale()];
    render();
    const onChange = vi.fn();
    player.store.subscribe(onChange);
    return { player, countCalls, render, onChange };
  }

  it.each(Object.keys(positions))('simulates once %s', async (position) => {
    const { player, countCalls, render } = await setUp(position);
    const calls = countCalls(() => {
      player.setKnobs(knobs, true);
      render();
    });
    const run = simulateFullRun(scenario, player.module, player.variant);
    const expectedCalls = countCalls(() => {
      new Recording(player.recording.config, player.module.protocol).advance(0);
      // Only the final result may need a repaired copy.
      if (position === 'at the end') getResult(scenario, player.module, run);
    });
    expect(expectedCalls.events).toBeGreaterThan(0);
    expect(calls).toEqual(expectedCalls);
  });

  it.each(Object.keys(positions))('notifies the store once %s', async (position) => {
    const { player, onChange } = await setUp(position);
    player.setKnobs(knobs, true);
    expect(onChange).toHaveBeenCalledOnce();
  });

  it('does no more work when the slider is released', async () => {
    const { player, countCalls, onChange } = await setUp('at the end');
    player.setKnobs(knobs, true);
    expect(countCalls(() => player.setKnobs(knobs))).toEqual({ init: 0, events: 0 });
    expect(onChange).toHaveBeenCalledOnce();
  });
});
