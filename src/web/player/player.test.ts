import { beforeAll, describe, expect, it } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { judgeRun } from '#/engine/results/judge-run';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player, type Ticker } from './index';
import { ManualTicker } from './manual-ticker.fixture';

const browser = nodeId('browser');
const payment = nodeId('payment');
const bothDirections = [
  { from: browser, to: payment },
  { from: payment, to: browser },
];

const scenario: Scenario = {
  name: 'call',
  title: 'A call',
  summary: 'A browser charges once.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client' },
    { id: payment, role: 'server' },
  ],
  links: [{ between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 } } }],
  workload: [{ at: 10_000, node: browser, op: { f: 'charge', value: 10 } }],
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 80_000,
  knobs: [],
  actions: [],
};

let module: ProtocolModule;
beforeAll(async () => {
  module = await loadProtocol('rpc');
});

const createPlayer = (ticker: Ticker) => new Player({ scenario, module, ticker });
const getOutcome = (player: Player) =>
  judgeRun(scenario, module, { view: player.view(), history: player.history() }).getFacts([
    'response',
    'charges',
  ]);

describe('playback', () => {
  it('holds at a time on the first play only, and goes on by itself', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.holdOnceAt(55_000, 1_500);
    function listHeldTimes(): number[] {
      const times: number[] = [];
      for (player.play(); player.isPlaying; ticker.next(50))
        if (player.store.getState().mode === 'holding') times.push(player.now());
      return times;
    }
    const held = listHeldTimes();
    expect(new Set(held)).toEqual(new Set([55_000]));
    expect((50 * held.length) / 1_000, 'seconds').toBeCloseTo(1.5, 0);
    expect(player.store.getState().hasEnded).toBe(true);
    expect(listHeldTimes()).toEqual([]);
  });

  it('moves the cursor along the time scale, passes events and pauses at the end', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.play();
    ticker.next(16);
    ticker.next(100);
    expect(player.now()).toBeCloseTo(8_000);
    expect(player.store.getState().index).toBe(0);
    for (let i = 0; i < 4; i++) ticker.next(100);
    expect(player.now()).toBeCloseTo(40_000);
    expect(player.store.getState().index).toBe(1);
    for (let i = 0; i < 50; i++) ticker.next(100);
    expect(player.store.getState()).toMatchObject({ hasEnded: true, at: player.timeScale().end });
    expect(player.store.getState().mode).toBe('paused');
    expect(getOutcome(player)).toEqual({ response: 'receipt', charges: 1 });
  });

  it('produces the same run at any frame rate', () => {
    const digests = [3, 16, 90].map((ms) => {
      const ticker = new ManualTicker();
      const player = createPlayer(ticker);
      player.play();
      for (let i = 0; i < 4_000 / ms; i++) ticker.next(ms);
      return player.view().digest;
    });
    expect(new Set(digests).size).toBe(1);
  });

  it('requests no frames while paused or off screen', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    expect(ticker.requestCount).toBe(0);
    player.play();
    ticker.next(16);
    player.setVisible(false);
    const before = ticker.requestCount;
    ticker.next(16);
    expect(ticker.requestCount).toBe(before);
    player.setVisible(true);
    expect(ticker.requestCount).toBe(before + 1);
  });

  it('does not jump after the tab was in the background', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.play();
    ticker.next(16);
    ticker.next(60_000);
    expect(player.now()).toBeCloseTo(8_000);
  });

  it('does not notify the store between events', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.play();
    let notifications = 0;
    player.store.subscribe(() => notifications++);
    ticker.next(16);
    for (let i = 0; i < 5; i++) ticker.next(16);
    expect(notifications).toBe(0);
    // The request is sent at 10 ms, after 125 ms of playback.
    for (let i = 0; i < 4; i++) ticker.next(100);
    expect(notifications).toBe(1);
  });
});

describe('the controls', () => {
  it('pause during a hold, which is then over', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.holdOnceAt(5_000, 1_500);
    function playTwoFrames(): string {
      player.play();
      ticker.next();
      ticker.next(100);
      return player.store.getState().mode;
    }
    expect(playTwoFrames()).toBe('holding');
    player.toggle();
    expect([player.store.getState().mode, ticker.isPending]).toEqual(['paused', false]);
    player.seek(0);
    expect(playTwoFrames()).toBe('playing');
  });

  it.each<[string, (player: Player) => void, number]>([
    ['at the chosen speed', (player) => player.setSpeed(0.5), 4_000],
    ['fast from a time on', (player) => player.fastForwardFrom(0), 32_000],
    ['normally before that time', (player) => player.fastForwardFrom(50_000), 8_000],
    ['faster to keep to a limit', (player) => player.limitDuration(player.timeScale().lengthMs / 2), 16_000],
    [
      'at a share of that, at a slow speed',
      (player) => {
        player.limitDuration(player.timeScale().lengthMs / 2);
        player.setSpeed(0.25);
      },
      4_000,
    ],
    ['no slower to fill a limit', (player) => player.limitDuration(60_000), 8_000],
  ])('play %s', (_, setUp, expectedUs) => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    setUp(player);
    player.play();
    ticker.next();
    ticker.next(100);
    expect(player.now()).toBeCloseTo(expectedUs);
  });

  it('skip the setup of a try when it opens, steps back and plays again', () => {
    const player = new Player({
      scenario: { ...scenario, tryStartUs: 30_000 },
      module,
      ticker: new ManualTicker(),
    });
    const actions = [
      player.pause,
      player.step,
      player.stepBack,
      player.step,
      player.step,
      player.step,
      player.play,
    ];
    const times = actions.map((action) => {
      action();
      return player.now();
    });
    expect(times).toEqual([30_000, 60_000, 30_000, 60_000, 110_000, player.endUs, 30_000]);
  });
});

describe('seeking', () => {
  it('includes all events up to the target time, in both directions', () => {
    const player = createPlayer(new ManualTicker());
    player.seek(60_000);
    expect(player.view().messages.map((message) => message.kind)).toEqual(['receipt']);
    player.stepBack();
    expect(player.view().messages.map((message) => message.kind)).toEqual(['charge']);
    player.seek(59_999);
    expect(player.view().messages.map((message) => message.kind)).toEqual(['charge']);
  });

  it('hides entries after the cursor', () => {
    const player = createPlayer(new ManualTicker());
    player.seek(player.endUs);
    player.seek(30_000);
    expect(player.trace().some((entry) => entry.type === 'delivered')).toBe(false);
  });
});

describe('commands', () => {
  const cut = { at: 20_000, command: { verb: 'cut', links: bothDirections } } as const;

  it('act at their time, also after one that is rejected', () => {
    const commands = [{ at: 0, command: { verb: 'resume', node: payment } } as const, cut];
    const player = new Player({ scenario, module, commands, ticker: new ManualTicker() });
    const isCutAt = (at: number) => {
      player.seek(at);
      return player.view().links[0]?.cut;
    };
    expect([19_999, 20_000, player.endUs].map(isCutAt)).toEqual([false, true, true]);
    expect(getOutcome(player)).toEqual({ response: 'timeout', charges: 0 });
  });

  it('give an error if their index is beyond the run', () => {
    const player = new Player({
      scenario,
      module,
      commands: [{ ...cut, index: 99 }],
      ticker: new ManualTicker(),
    });
    expect(player.error).toBe('The run ends before its step at event 99.');
  });
});
