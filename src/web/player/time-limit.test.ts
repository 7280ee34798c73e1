import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { openLink } from '#/engine/share-links/open';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { nullTicker } from './frame-loop';
import { Player } from './player';
import { createShareLink } from './share-link';

const module = await loadProtocol('raft');
const base = await loadScenario('raft-three');
const limitUs = base.stop.atUs;

/** Crashes all servers but one at the time limit, which leaves that one to start elections for ever. */
function crashAtLimit(scenario = base): Player {
  const player = new Player({ scenario, module, ticker: nullTicker });
  player.seek(limitUs);
  for (const node of ['S1', 'S2']) player.dispatch({ verb: 'crash', node: nodeId(node), disk: 'kept' });
  player.seek(2 * limitUs);
  return player;
}

describe('a command at the time limit', () => {
  it('extends the run by half, as a full run with the same steps does', () => {
    const player = crashAtLimit();
    expect(player.timeLimit()).toBe(1.5 * limitUs);
    expect(player.view().at).toBeGreaterThan(1.4 * limitUs);
    for (const steps of [
      player.recording.steps,
      player.userCommands().map(({ at, command }) => ({ at, command })),
    ]) {
      const run = simulateFullRun(base, module, {}, steps);
      expect(run.view.digest).toBe(player.view().digest);
      expect(getResult(base, module, run)).toEqual(player.result());
    }
  });

  it('replays from a share link', async () => {
    const opened = await openLink(
      createShareLink(crashAtLimit()) ?? '',
      { scenarios: { [base.name]: base } },
      loadProtocol,
    );
    expect(opened).toMatchObject({ ok: true, isFullyReplayed: true });
  });

  it('no longer extends the run once it is undone', () => {
    const player = crashAtLimit();
    player.tries?.undo();
    player.tries?.undo();
    player.seek(2 * limitUs);
    expect(player.now()).toBe(limitUs);
  });

  it('leaves a fixed run, such as a puzzle’s, at its limit', () => {
    expect(crashAtLimit({ ...base, runLength: 'fixed' }).lookahead()?.view.at).toBe(limitUs);
  });
});
