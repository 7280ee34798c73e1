/**
 * Plays counterexamples to earlier wordings of the lessons. Each shows that a condition is needed: the lesson's design
 * survives the run, and the same design without that condition doesn't.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  type Scenario,
  scenario as scenarioSchema,
  variant as variantSchema,
} from '#/engine/scenario/schema/scenario';
import type { Role } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { fiveOrders } from '../../../lessons/failover/scenario';
import lamp from '../../../lessons/linearizability/scenario';
import trip from '../../../lessons/sagas/scenario';
import checkouts from '../../../lessons/unique-ids/scenario';
import {
  bothWays,
  crash,
  cut,
  delay,
  duplicate,
  heal,
  message,
  ms,
  numbers,
  restart,
  run,
  type Variant,
} from '../author';
import type { Check } from '../schema/claim';
import { ScenarioRunner } from './scenario-runner';

interface Counterexample {
  readonly lesson: string;
  /** In the words of the lesson's page. */
  readonly condition: string;
  readonly scenario: unknown;
  readonly variant: Variant;
  /** Changes the roles or the parameters, so that the condition doesn't hold. */
  readonly without:
    | { readonly role: string; readonly edit: (role: Role) => Partial<Role> }
    | Pick<Variant, 'params'>;
  readonly safe: readonly Check[];
  readonly harm: readonly Check[];
}

const at = <Command>(atMs: number, command: Command) => ({ at: atMs * ms, command });
const firstWrite = message('alice', 'A', 'write');
const firstWriteCopy = { ...firstWrite, copy: 1 };

const COUNTEREXAMPLES: readonly Counterexample[] = [
  {
    lesson: 'sagas',
    condition: 'a restart undoes every other unfinished saga',
    scenario: trip,
    // The site times out, cancels the flight and restarts. Then the airline's “booked” arrives.
    variant: {
      knobs: { late: 0, 'hotel-full': false, remembers: true },
      script: [
        at(70, delay(message('flight', 'site', 'done'), 1200 * ms)),
        at(1070, crash('site')),
        at(1100, restart('site')),
      ],
    },
    without: {
      role: 'coordinator',
      edit: (role) => ({
        onRecover(ctx) {
          const state = role.init(ctx);
          const [begun] = ctx.durable('log') as { saga: string }[];
          role.onInvoke?.(ctx, state, { id: begun?.saga ?? '', f: 'book', value: 'trip' });
          return state;
        },
      }),
    },
    safe: [run.hasFacts({ bookedServices: [] })],
    harm: [run.hasFacts({ bookedServices: ['hotel'] })],
  },
  {
    lesson: 'failover',
    condition: 'The primary saves each write before it copies it',
    scenario: fiveOrders,
    // A confirms two orders with B, restarts, confirms a third with C, and crashes.
    variant: {
      knobs: { lag: 0, wait: 1, 'needs-both': true },
      script: [
        at(0, cut(bothWays('A', 'C'))),
        at(450, crash('A')),
        at(455, heal(bothWays('A', 'C'))),
        at(455, cut(bothWays('A', 'B'))),
        at(460, restart('A')),
        at(650, crash('A')),
      ],
    },
    without: {
      role: 'database',
      edit: (role) => ({
        onRecover(ctx) {
          ctx.persist('log', []);
          return role.init(ctx);
        },
      }),
    },
    safe: numbers({ failovers: 1, lost: 0 }),
    harm: numbers({ failovers: 1, lost: 1 }),
  },
  {
    lesson: 'linearizability',
    condition: 'A loses no write, ignores duplicates',
    scenario: lamp,
    variant: {
      knobs: { reads: 'leader' },
      workload: [
        { id: 'first', at: 10 * ms, node: 'alice', op: { f: 'write', value: 1 } },
        { id: 'second', at: 100 * ms, node: 'alice', op: { f: 'write', value: 2 } },
        { id: 'read', at: 400 * ms, node: 'bob', op: { f: 'read' } },
      ],
      script: [at(15, duplicate(firstWrite)), at(16, delay(firstWriteCopy, 200 * ms))],
    },
    without: {
      role: 'replica',
      edit: (role) => ({
        onMessage(ctx, state, received) {
          const record = ctx.durable('register');
          if (record) ctx.persist('register', { ...(record as object), served: {} });
          role.onMessage?.(ctx, state, received);
        },
      }),
    },
    safe: [run.returns('read', 2)],
    harm: [run.returns('read', 1), run.violates('linearizable')],
  },
  {
    lesson: 'unique-ids',
    condition: 'a machine ID that no other machine has used',
    scenario: checkouts,
    // B starts only once A has stopped, and its clock is slower.
    variant: {
      knobs: { scheme: 'snowflake', orders: 100 },
      script: [
        at(0, { verb: 'clock', node: 'A', stepUs: 300 * ms } as const),
        at(0, crash('B')),
        at(500, crash('A')),
        at(501, restart('B')),
      ],
    },
    without: { params: { sharesMachineId: true } },
    safe: numbers({ overwritten: 0 }),
    harm: numbers({ overwritten: { atLeast: 1 } }),
  },
];

describe.each(COUNTEREXAMPLES)('$lesson: “$condition”', async ({ lesson, condition, without, ...rest }) => {
  const scenario = scenarioSchema.parse(rest.scenario) as Scenario;
  const variant = variantSchema.parse(rest.variant);
  const module = await loadProtocol(scenario.protocol);

  it('is on the page', () => {
    expect(readFileSync(`lessons/${lesson}/lesson.mdx`, 'utf8')).toContain(condition);
  });

  it('keeps the run safe', () => {
    expect(new ScenarioRunner(scenario, module).getFailures(rest.safe, variant)).toEqual([]);
  });

  it('is needed', () => {
    const roles = { ...module.protocol.roles };
    if ('role' in without) {
      const role = roles[without.role] as Role;
      roles[without.role] = { ...role, ...without.edit(role) };
    }
    const runner = new ScenarioRunner(scenario, { ...module, protocol: { ...module.protocol, roles } });
    expect(runner.getFailures(rest.harm, 'role' in without ? variant : { ...variant, ...without })).toEqual(
      [],
    );
  });
});
