import { describe, expect, it } from 'vitest';
import { createPlaygroundScenario } from '#/engine/scenario/playground-scenario';
import { scenario } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import { loadProtocol } from '#/protocols/load-protocol';
import callData from '#/protocols/rpc/scenarios/call';
import { nullTicker, Player } from './index';
import { seekToEnd } from './seek-to-end.fixture';
import { createShareLink } from './share-link';

const callScenario = scenario.parse(callData);
const module = await loadProtocol('rpc');
const createPlayer = () => new Player({ scenario: callScenario, module, ticker: nullTicker });
const [from, to] = callScenario.links[0]?.between ?? [];
const lossKnob = callScenario.knobs.find(({ bind }) => 'rule' in bind && bind.rule === 'loss');
if (!from || !to || !lossKnob) throw new Error('The scenario needs a link with a loss knob.');

describe('setKnobs', () => {
  it('rejects an invalid value and changes nothing', () => {
    const player = createPlayer();
    expect(player.setKnobs({ [lossKnob.id]: 101 })).toMatch(/from 0 to 100/);
    expect(player.setKnobs({ nothing: 1 })).toMatch(/no knob/);
    expect(player.getKnob(lossKnob.id)).toBe(lossKnob.default);
  });
});

it('restores the initial run with restoreDefaults', () => {
  const player = createPlayer();
  const digest = player.view().digest;
  player.setKnobs({ [lossKnob.id]: 100 });
  seekToEnd(player);
  player.restoreDefaults();
  expect(player.view().digest).toBe(digest);
  expect(player.store.getState()).toMatchObject({ hasStarted: false });
});

it('sets a playground-only knob and reproduces the run from a share link', async () => {
  const playground = createPlaygroundScenario(callScenario, module);
  const player = new Player({ scenario: callScenario, playground, module, ticker: nullTicker });
  seekToEnd(player);
  const { digest } = player.view();
  expect(player.setKnobs({ 'loss-0': 100 })).toBeNull();
  expect(player.getKnob('loss-0')).toBe(100);
  seekToEnd(player);
  expect(player.view().digest).not.toBe(digest);
  const content = { scenarios: { call: callScenario } };
  const opened = await openLink(createShareLink(player) ?? '', content, loadProtocol);
  if (!opened.ok) throw new Error(opened.reason);
  const { variant = {}, steps } = opened.payload;
  const reopened = new Player({
    scenario: callScenario,
    playground: createPlaygroundScenario(callScenario, module, variant),
    module,
    variant,
    steps,
    ticker: nullTicker,
  });
  seekToEnd(reopened);
  expect(reopened.view().digest).toBe(player.view().digest);
  expect(reopened.getKnob('loss-0')).toBe(100);
  player.tries?.undo();
  seekToEnd(player);
  expect(player.view().digest).toBe(digest);
});

it('rejects commands that would change nothing', () => {
  const player = createPlayer();
  const links = [{ from, to }];
  const before = player.recording.steps.length;
  expect(player.dispatch({ verb: 'heal', links })).toBe('Nothing is cut there.');
  expect(player.validateCommand({ verb: 'cut', links })).toBeNull();
  expect(player.recording.steps).toHaveLength(before);
  expect(player.dispatch({ verb: 'cut', links })).toBeNull();
  expect(player.validateCommand({ verb: 'cut', links })).toBe('That is cut already.');
  expect(player.validateCommand({ verb: 'cut', links: [...links, { from: to, to: from }] })).toBeNull();
  expect(player.validateCommand({ verb: 'slow', node: from, factor: 1 })).toMatch(/speed already/);
  expect(player.validateCommand({ verb: 'slow', node: from, factor: 4 })).toBeNull();
});
