import { describe, expect, it } from 'vitest';
import { checkHistory } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts/module';
import { buildHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import { type Context, extractOperations, type Role, Simulation } from '#/engine/sim';
import { bank, register } from './index';
import { createFaultyConfig } from './random-faults.fixture';
import type { ReplicaRecord } from './types';

const RUNS = 500;
const leader = { policy: 'leader', followerReads: false };
const majority = { policy: 'majority' };

interface FuzzTotals {
  /** The number of linearizable runs. */
  readonly linearizable: number;
  /** The total of unknown outcomes, which shows that the faults had an effect. */
  readonly unknown: number;
  readonly ok: number;
  /** The first violation, with its seed. */
  readonly firstViolation: string | null;
}

/**
 * Runs seeds from 1 until a history is not linearizable.
 * @throws If the checker reaches no verdict.
 */
function fuzz(
  module: ProtocolModule,
  params: Record<string, string | number | boolean>,
  runs: number,
): FuzzTotals {
  const objectType = getHistoryObject(module);
  if (!objectType) throw new Error('The protocol declares no object to check.');
  const totals = { linearizable: 0, unknown: 0, ok: 0, firstViolation: null as string | null };
  for (let seed = 1; seed <= runs; seed++) {
    const simulation = new Simulation(
      createFaultyConfig(seed, params, objectType === 'cas-register'),
      module.protocol,
    ).run();
    const operations = extractOperations(simulation.trace);
    const history = buildHistory(`seed ${seed}`, operations, module);
    if (!history) throw new Error('There is no history.');
    for (const op of history.operations) {
      if (op.outcome === 'ok') totals.ok++;
      if (op.outcome === 'unknown') totals.unknown++;
    }
    const { verdict, reason } = checkHistory(history, objectType, 'linearizable');
    if (verdict === 'violated') return { ...totals, firstViolation: `seed ${seed}: ${reason}` };
    if (verdict !== 'ok') throw new Error(`Seed ${seed}: ${reason}`);
    totals.linearizable++;
  }
  return totals;
}

/** Creates a mutant by overriding parts of the replicas' context. */
function createMutant(
  module: ProtocolModule,
  getOverrides: (ctx: Context) => Partial<Context>,
): ProtocolModule {
  const wrap = (ctx: Context): Context => {
    const overrides = getOverrides(ctx);
    return new Proxy(ctx, {
      get(target, name) {
        const override = overrides[name as keyof Context];
        if (override !== undefined) return override;
        const value = Reflect.get(target, name, target);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  };
  const original = module.protocol.roles.replica as Role;
  const replica: Role = {
    ...original,
    init: (ctx) => original.init(wrap(ctx)),
    onMessage: (ctx, state, message) => original.onMessage?.(wrap(ctx), state, message),
    onTimer: (ctx, state, timer) => original.onTimer?.(wrap(ctx), state, timer),
    onRecover: (ctx, durable) => original.onRecover?.(wrap(ctx), durable),
  };
  return { ...module, protocol: { ...module.protocol, roles: { ...module.protocol.roles, replica } } };
}

/** Disables deduplication. */
const withoutDedup = (ctx: Context): Partial<Context> => ({
  durable(key) {
    const disk = ctx.durable(key) as ReplicaRecord | undefined;
    return disk && { ...disk, served: {} };
  },
});
/** Lets a replica accept an older ballot after a newer one. */
const withoutPromises = (ctx: Context): Partial<Context> => ({
  persist(key, value) {
    const { cells, served, changes } = value as ReplicaRecord;
    ctx.persist(key, { cells, served, changes });
  },
});
/** Every replica considers itself the leader. */
const withEveryReplicaAsLeader = (ctx: Context): Partial<Context> => ({
  nodes: (role) => [...ctx.nodes(role)].sort((a, b) => Number(b === ctx.self) - Number(a === ctx.self)),
});
/** Discards A's disk writes. */
const withoutDiskOnA = (ctx: Context): Partial<Context> => ({
  persist(key, value) {
    if (ctx.self !== 'A') ctx.persist(key, value);
  },
});

describe(`histories are linearizable in ${RUNS} random fault schedules`, () => {
  it.each<[string, ProtocolModule, Record<string, string | boolean>]>([
    ['one leader that answers everything', register, leader],
    ['a majority', register, majority],
    ['a bank with one leader', bank, leader],
    ['a bank with a majority', bank, majority],
    ['a bank with ballots and a majority', bank, { policy: 'paxos' }],
  ])('with %s', (_, module, params) => {
    const { firstViolation, linearizable, unknown, ok } = fuzz(module, params, RUNS);
    expect(firstViolation).toBeNull();
    expect(linearizable).toBe(RUNS);
    // The faults had an effect, and enough operations succeeded to make the check meaningful.
    expect(unknown).toBeGreaterThan(RUNS / 5);
    expect(ok).toBeGreaterThan(RUNS * 5);
  });
});

describe('the same fault schedules find a violation', () => {
  it.each<[string, ProtocolModule, Record<string, string | boolean>]>([
    ['followers that answer reads', register, { ...leader, followerReads: true }],
    ['reads that do not write back', register, { ...majority, writeBack: false }],
    ['the available policy and last-writer-wins', register, { policy: 'available' }],
    ['the available policy and siblings', register, { policy: 'available', merge: 'siblings' }],
    ['a bank under the available policy', bank, { policy: 'available' }],
    ['a leader that forgets which calls it has served', createMutant(register, withoutDedup), leader],
    ['a majority that forgets which calls it has served', createMutant(register, withoutDedup), majority],
    ['a leader that does not persist', createMutant(register, withoutDiskOnA), leader],
    ['a bank that forgets its promises', createMutant(bank, withoutPromises), { policy: 'paxos' }],
    ['a bank whose replicas all compare and set', createMutant(bank, withEveryReplicaAsLeader), majority],
  ])('with %s', (_, module, params) => {
    expect(fuzz(module, params, RUNS).firstViolation).toMatch(/^seed \d+: ./);
  });
});
