/** The timed worlds that the lesson speaks of, and the calls and bounds of its explorations. */

import { crash, cut, ms, ways } from '#/author';
import { border, take } from '#/protocols/register/systems/cash-machines';
import type { Authored, Bounds, ScriptItem, World } from '#/scenarios';

type Calls = NonNullable<World['workload']>;
type Call = Calls[number]['op'];
type Links = NonNullable<Authored<Bounds>['cut']>;

export const look = { f: 'read' } satisfies Call;

const AT = 15_000;
const cutAt = (links: Links): ScriptItem => ({ at: AT, command: cut(links) });
const majority = { policy: 'majority' };

/** Any replica may approve, which is how the scenario begins. */
export const uncut: World = {};
export const anyReplica: World = { knobs: { cut: 1 } };
export const neverRepaired: World = { script: [cutAt(border)] };
export const byMajority: World = { knobs: { ...majority, cut: 1 } };
export const byMajorityUncut: World = { knobs: majority };
export const byMajorityInThree: World = { knobs: majority, script: [cutAt([...border, ...ways('A', 'C')])] };
/** The update about Alice’s withdrawal reaches B just before the cut. */
export const cutLater: World = { knobs: { cut: 1, 'cut-start': 80 } };

const bobAlone: Calls = [{ id: 'bob-withdraws', at: 90 * ms, node: 'bob', op: take }];
/** The same, but Alice asks for nothing. */
export const neverRepairedBobAlone: World = { ...neverRepaired, workload: bobAlone };

const alone = (...script: ScriptItem[]): World => ({ knobs: majority, workload: bobAlone, script });
export const aloneCut = alone(cutAt(border));
/** What A and C send to B is lost; what B sends arrives. */
export const aloneOneWay = alone(
  cutAt([
    { from: 'A', to: 'B' },
    { from: 'C', to: 'B' },
  ]),
);
export const aloneCrashed = alone({ at: AT, command: crash('A') });

/** Calls that begin in this order where one client makes them; an exploration asks nothing else of their times. */
const calls = (of: Readonly<Record<string, readonly Call[]>>): Calls =>
  Object.entries(of).flatMap(([node, ops]) => ops.map((op, at) => ({ at, node, op })));

/** A world to explore: who approves, and what is asked. */
export const asked = (
  policy: 'leader' | 'majority' | 'available',
  of: Readonly<Record<string, readonly Call[]>>,
  params: Readonly<Record<string, string | boolean>> = {},
): World => ({ params: { policy, ...params }, workload: calls(of) });
