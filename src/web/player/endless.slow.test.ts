import { describe, expect, it } from 'vitest';
import { MAX_INPUTS } from '#/engine/share-links/constants';
import { openLink } from '#/engine/share-links/open';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { ManualTicker } from './manual-ticker.fixture';
import { Player } from './player';
import { isTooLongToSave } from './saved-run';
import { createShareLink } from './share-link';

const SECOND = 1_000_000;

async function setUp(name: string) {
  const scenario = await loadScenario(name);
  const ticker = new ManualTicker();
  const player = new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker });
  return {
    player,
    ticker,
    wait: (seconds: number) => player.seek(player.now() + seconds * SECOND),
    request: (f: string, value: string | null = null) =>
      player.dispatch({ verb: 'invoke', node: nodeId('bob'), op: { f, value } }),
  };
}

describe('an endless run', () => {
  it('lets time pass while nothing happens, and moves its window along', async () => {
    const { player, ticker } = await setUp('paxos-3');
    player.seek(2 * player.scenario.stop.atUs);
    const [from, { index }] = [player.now(), player.store.getState()];
    player.play();
    for (let frame = 0; frame <= 300; frame++) ticker.next(100);
    expect(player.now()).toBeCloseTo(from + 30 * player.scenario.playbackUsPerSecond);
    expect(player.store.getState()).toMatchObject({ index, mode: 'playing', hasEnded: false });
    expect(player.timeScale().start).toBeGreaterThan(from);
    expect(player.timeScale().end).toBeGreaterThanOrEqual(player.now());
    player.step();
    expect(player.now()).toBeGreaterThan(from);
  });

  it('applies a setting from now on', async () => {
    const { player, wait } = await setUp('raft-3');
    wait(1);
    const watched = player.trace();
    player.setKnobs({ loss: 100 });
    wait(1);
    expect(player.trace().slice(0, watched.length)).toEqual(watched);
    expect(player.trace().some(({ type }) => type === 'dropped')).toBe(true);
    expect(player.getKnob('loss')).toBe(100);
  });

  it('rewinds only its recent past, and takes a command there', async () => {
    const { player, wait, request } = await setUp('raft-5');
    request('write', 'blue');
    wait(30);
    player.rewind();
    const { index, earliestIndex, at } = player.store.getState();
    expect(index).toBe(earliestIndex);
    expect(at).toBeGreaterThan(15 * SECOND);
    player.seek(0);
    expect(player.now()).toBe(at);
    expect(request('read')).toBeNull();
    wait(1);
    expect(player.result().text).toMatch(/Bob reads “blue”/);
  });

  it('shows a violation after its evidence is forgotten', async () => {
    const { player, wait, request } = await setUp('quorum-3');
    wait(1);
    for (const node of ['S1', 'S2', 'S3'].map(nodeId)) {
      player.dispatch({ verb: 'crash', node, disk: 'lost' });
      player.dispatch({ verb: 'restart', node });
    }
    request('read');
    wait(1);
    const [staleRead] = player.operations().slice(-1);
    for (let i = 0; i < 200; i++) {
      request('write', 'blue');
      wait(1);
    }
    expect(player.operations().map(({ id }) => id)).not.toContain(staleRead?.id);
    expect(player.result().status).toBe('violated');
    player.reset();
    expect(player.result().status).toBe('running');
  });

  it('forgets a violation that a command in the past has replaced', async () => {
    const { player, wait, request } = await setUp('quorum-3');
    wait(1);
    const beforeFaults = player.now();
    wait(1);
    for (const node of ['S1', 'S2', 'S3'].map(nodeId)) {
      player.dispatch({ verb: 'crash', node, disk: 'lost' });
      player.dispatch({ verb: 'restart', node });
    }
    request('read');
    wait(1);
    expect(player.result().status).toBe('violated');
    const { index } = player.store.getState();
    player.seek(beforeFaults);
    for (let i = 0; i < 5; i++) {
      request('read');
      wait(1);
    }
    expect(player.store.getState().index).toBeGreaterThan(index);
    expect(player.result().status).not.toBe('violated');
  });

  it('replays from a link, even after it has forgotten its start', async () => {
    const { player, wait, request } = await setUp('raft-5');
    for (let i = 0; i < 4; i++) {
      wait(10);
      player.setKnobs({ heartbeat: 20 + 10 * i });
      request('write', `v${i}`);
    }
    expect(player.store.getState().earliestIndex).toBeGreaterThan(0);
    const scenarios = { 'raft-5': player.options.scenario };
    const opened = await openLink(createShareLink(player) ?? '', { scenarios }, loadProtocol);
    if (!opened.ok) throw new Error(opened.reason);
    const copy = new Player({
      ...player.options,
      steps: opened.payload.steps,
      opening: opened.payload.cursor,
    });
    expect([copy.now(), copy.view(), copy.result().text]).toEqual([
      player.now(),
      player.view(),
      player.result().text,
    ]);
  });

  it('has no link once it has too many commands', async () => {
    const { player, wait, request } = await setUp('quorum-3');
    for (let i = 0; i <= MAX_INPUTS + 50; i++) {
      expect(isTooLongToSave(player)).toBe(i > MAX_INPUTS);
      request('read');
      wait(1);
    }
    expect(player.userCommands().length).toBeLessThan(MAX_INPUTS);
    expect(createShareLink(player)).toBeNull();
  });
});
