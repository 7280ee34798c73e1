import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import type { Command } from '#/sim';
import { Player, stillness, type Ticker } from './index';

const once: Scenario = schema.parse(await scenarioLoaders.home());
const home: Scenario = { ...once, params: { ...once.params, again: true }, stop: { atUs: 8_000_000 } };
// Without the least that it takes, so that its engine comes to a stop.
const { least: _, ...module } = await loadProtocol('ask');
const never: Command = { verb: 'set', param: 'everyUs', value: 0 };
const player = (ticker: Ticker = stillness) => new Player({ scenario: home, module, ticker });

describe('a run in which the engine stops', () => {
  it('plays up to there, says why, and no longer plays', () => {
    let next: ((ms: number) => void) | null = null;
    const frames: Ticker = {
      request(callback) {
        next = callback;
        return 1;
      },
      cancel() {
        next = null;
      },
    };
    const one = player(frames);
    one.act(never);
    one.play();
    for (let ms = 0; ms < 20_000 && next; ms += 50) {
      const frame = next as (ms: number) => void;
      next = null;
      frame(ms);
    }
    const { mode, over, stopped } = one.store.getState();
    expect({ mode, over }).toEqual({ mode: 'paused', over: true });
    expect(stopped).toMatch(/^More than 10000 events happened at the same moment, \d+ ms: .*\.$/);
  });

  it('is the same by jumping, stepping and running on, and nothing throws', () => {
    const ways: ((one: Player) => void)[] = [
      (one) => one.runUntil('end'),
      (one) => one.seek(home.stop.atUs),
      (one) => one.step(11_000),
    ];
    for (const way of ways) {
      const one = player();
      one.act(never);
      way(one);
      one.runUntil('end');
      expect(one.store.getState().stopped).toContain('something repeats without a pause');
    }
  });

  it('is whole again once the last change is undone, and says nothing of it before the place', () => {
    const one = player();
    one.act(never);
    one.runUntil('end');
    one.back();
    expect(one.store.getState().stopped).toBeNull();
    one.undo();
    one.runUntil('end');
    expect(one.store.getState()).toMatchObject({ stopped: null, over: true });
    expect(one.now()).toBeGreaterThan(home.stop.atUs - 1_000_000);
  });
});
