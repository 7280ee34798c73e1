import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { everything } from '#/scenario/everything';
import { openLink } from '#/scenario/link/open';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario } from '#/scenario/schema/scenario';
import { Player, stillness } from './index';
import { linkOf } from './link';

const call = scenario.parse(await scenarioLoaders.call()) as Scenario;
const module = await loadProtocol('rpc');
const player = () => new Player({ scenario: call, module, ticker: stillness });
const [from, to] = (call.links[0]?.between ?? []) as unknown as [never, never];
const loss = call.knobs.find(({ bind }) => 'rule' in bind && bind.rule === 'loss');
const latency = call.knobs.find(({ bind }) => 'latency' in bind);
if (!loss || !latency) throw new Error('The scenario has no knob for loss or latency.');

describe('a knob', () => {
  it('before anything is played only sets the run, which stands where it opened', () => {
    const one = player();
    const { at } = one.store.getState();
    expect(one.set({ [loss.id]: 100 })).toBeNull();
    expect(one.store.getState()).toMatchObject({ at, begun: false, before: null });
    expect(one.knob(loss.id)).toBe(100);
  });

  it('after a run changes what came of it, and says what it was before', () => {
    const one = player();
    one.runUntil('end');
    const known = one.result()?.says;
    one.set({ [loss.id]: 50 }, true);
    one.set({ [loss.id]: 100 }, true);
    one.set({ [loss.id]: 100 });
    expect(one.result()?.outcome).toBe('not charged, unknown');
    expect(one.store.getState()).toMatchObject({ ended: true, before: known });
    expect(one.branches).toHaveLength(1);
    one.undo();
    expect(one.result()?.says).toBe(known);
    expect(one.knob(loss.id)).toBe(loss.default);
  });

  it('keeps what was done by hand at its moment, and says what no longer fits', () => {
    const one = player();
    one.seek(20_000);
    const kind = one.view().messages[0]?.kind ?? '';
    expect(one.act({ verb: 'drop', message: { from, to, kind, nth: 1 } })).toBeNull();
    one.set({ [latency.id]: 60 });
    expect(one.store.getState().leftOut).toBe(0);
    expect(one.recording.branch(0).steps).toHaveLength(1);
    one.set({ [latency.id]: 5 });
    expect(one.store.getState().leftOut).toBe(1);
    expect(one.recording.branch(0).steps).toHaveLength(0);
  });

  it('says so where it changes nothing: without a loss nobody retries', () => {
    const one = player();
    one.runUntil('end');
    one.set({ retries: 3 });
    expect(one.store.getState().unchanged).toBe(true);
    one.set({ [loss.id]: 100 });
    expect(one.store.getState().unchanged).toBe(false);
    one.set({ retries: 0 });
    expect(one.store.getState().unchanged).toBe(false);
  });

  it('refuses a value it cannot take, and changes nothing', () => {
    const one = player();
    expect(one.set({ [loss.id]: 101 })).toMatch(/from 0 to 100/);
    expect(one.set({ nothing: 1 })).toMatch(/no knob/);
    expect(one.knob(loss.id)).toBe(loss.default);
  });
});

it('is as it was after everything is restored', () => {
  const one = player();
  const digest = one.view().digest;
  one.set({ [loss.id]: 100 });
  one.runUntil('end');
  one.restore();
  expect(one.view().digest).toBe(digest);
  expect(one.store.getState()).toMatchObject({ begun: false, canUndo: false, before: null });
});

it('sets what only the sandbox offers, and a link to such a run opens it as it was', async () => {
  const offered = everything(call, module);
  const one = new Player({ scenario: call, offered, module, ticker: stillness });
  one.runUntil('end');
  const { digest } = one.view();
  expect(one.set({ 'loss-0': 100 })).toBeNull();
  expect(one.knob('loss-0')).toBe(100);
  expect(one.view().digest).not.toBe(digest);
  const catalogue = { lessons: [], scenarios: { call } };
  const opened = await openLink(linkOf(one) ?? '', catalogue, loadProtocol);
  if (!opened.ok) throw new Error(opened.reason);
  const { variant = {}, steps } = opened.payload;
  const other = new Player({
    scenario: call,
    offered: everything(call, module, variant),
    module,
    variant,
    steps,
    ticker: stillness,
  });
  other.runUntil('end');
  expect(other.view().digest).toBe(one.view().digest);
  expect(other.knob('loss-0')).toBe(100);
  one.undo();
  expect(one.view().digest).toBe(digest);
});

it('refuses what would leave everything as it is, so that a button can offer the way back', () => {
  const one = player();
  const links = [{ from, to }];
  const before = one.recording.branch(0).steps.length;
  expect(one.act({ verb: 'mend', links })).toBe('Nothing is cut there.');
  expect(one.refusal({ verb: 'cut', links })).toBeNull();
  expect(one.recording.branch(0).steps).toHaveLength(before);
  expect(one.act({ verb: 'cut', links })).toBeNull();
  expect(one.refusal({ verb: 'cut', links })).toBe('That is cut already.');
  expect(one.refusal({ verb: 'cut', links: [...links, { from: to, to: from }] })).toBeNull();
  expect(one.refusal({ verb: 'slow', node: from, factor: 1 })).toMatch(/speed already/);
  expect(one.refusal({ verb: 'slow', node: from, factor: 4 })).toBeNull();
});
