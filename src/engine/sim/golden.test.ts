/** Runs that must never change by accident. e2e/golden.spec.ts checks the same digests in browsers. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Command } from './faults/command';
import type { Protocol, Role } from './protocol';
import { Simulation } from './runtime/simulation';
import { GOLDEN, goldenDigests } from './testing/golden.fixture';
import { ring, ringConfig } from './testing/ring-protocol.fixture';
import { formatEntry } from './testing/scripted-run.fixture';
import { shop, shopConfig } from './testing/shop-protocol.fixture';
import { nodeId } from './values';

it('every golden run has its expected digest', () => {
  expect(goldenDigests()).toEqual(GOLDEN);
});

it('the golden digests are distinct', () => {
  expect(new Set(Object.values(GOLDEN)).size).toBe(Object.keys(GOLDEN).length);
});

it('the digest changes with the seed, a latency or a command', () => {
  const base = ringConfig(1);
  const digest = (config = base) => new Simulation(config, ring).run().digest;
  const [first, ...rest] = base.links;
  const slowerLink = {
    ...first,
    rules: { ...first?.rules, latency: { profile: 'uniform', minUs: 2_000, maxUs: 12_001 } },
  };
  const command: Command = { verb: 'clock', node: nodeId('ann'), stepUs: 1 };
  const changedDigests = [
    digest({ ...base, seed: 2 }),
    digest({ ...base, links: [slowerLink as (typeof rest)[number], ...rest] }),
    digest({ ...base, script: [{ at: 30_000, command }] }),
  ];
  expect(new Set([digest(), ...changedDigests]).size).toBe(4);
});

it('the digest ignores the text of notes', () => {
  const player = ring.roles.player as Role;
  const withNote = (text: string): Protocol => {
    const init: Role['init'] = (ctx) => {
      ctx.note(text);
      return player.init(ctx);
    };
    return { ...ring, roles: { player: { ...player, init } } };
  };
  expect(new Simulation(ringConfig(1), withNote('one')).run().digest).toBe(
    new Simulation(ringConfig(1), withNote('other')).run().digest,
  );
});

/** A short, varied run in readable form. UPDATE_GOLDEN=1 regenerates the file. */
it('the trace matches testing/golden-trace.txt', () => {
  const [shopNode, ida] = [nodeId('shop'), nodeId('ida')];
  const script = [
    { at: 25_000, command: { verb: 'crash', node: shopNode, disk: 'kept', afterEffect: 1, on: 'ask' } },
    { when: { type: 'crashed' }, afterUs: 20_000, command: { verb: 'restart', node: shopNode } },
    { at: 90_000, command: { verb: 'pause', node: ida } },
    { at: 120_000, command: { verb: 'resume', node: ida } },
    { at: 130_000, command: { verb: 'cut', links: [{ from: shopNode, to: ida }] } },
    { at: 150_000, command: { verb: 'heal', links: [{ from: shopNode, to: ida }] } },
  ] as const;
  const simulation = new Simulation({ ...shopConfig(11, 2), script }, shop).run();
  const actual = `${simulation.trace.map((entry) => `${entry.event}: ${formatEntry(entry)}`).join('\n')}\n`;
  const file = new URL('./testing/golden-trace.txt', import.meta.url);
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(file, actual);
  expect(actual).toBe(readFileSync(file, 'utf8'));
});
