import { border, cashMachines, take } from '#/catalogue/register/systems/cash-machines';
import { adapt, crash, cut, ms, type ScriptItem, type World, ways } from '#/course/author';

export default adapt(cashMachines, {
  name: 'cap',
  title: 'One account, two cash machines',
  summary:
    'Three replicas, A, B and C, each keep a copy of an account with 100 in it. Alice takes out 60 through A. 80 ms later Bob takes out 60 through B. Messages between replicas take 50 ms.',
  front: ['cut', 'latency', 'policy'],
  until: { type: 'completed', nth: 2 },
  opening: { atUs: 5 * ms },
  verdicts: [
    { model: 'linearizable', yes: 'Consistent', no: 'Not consistent' },
    { property: 'no call ends in an error', yes: 'Available', no: 'Not available' },
  ],
  explore: {
    depth: 80,
    states: 400_000,
    // Nobody gives up and nothing is told twice: what stays unanswered at the end is unanswered for ever.
    params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0 },
  },
});

const AT = 15_000;
const cutAt = (links: typeof border): ScriptItem => ({ at: AT, command: cut(links) });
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

const bobAlone = [{ id: 'bob-withdraws', at: 90 * ms, node: 'bob', op: take }];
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

const look = { f: 'read' };
/** A search of all runs keeps the order of each client's calls, and ignores their times. */
const calls = (node: string, ...ops: (typeof look)[]) => ops.map((op, at) => ({ at, node, op }));
export const twice = (policy: string): World => ({
  params: { policy },
  workload: [...calls('alice', take), ...calls('bob', take)],
});
export const busy = (policy: string, more: World['params'] = {}): World => ({
  params: { policy, ...more },
  workload: [...calls('alice', take, look), ...calls('bob', look, take)],
});
export const anyReplicaReads = busy('leader', { followerReads: true });
export const keepsBoth = busy('available', { merge: 'siblings' });
