import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

type Order = { id: number; number: number };

const CUSTOMERS = 'Ada Raj Mia Eli Ida Kai Zoe Leo Eva Ben'.split(' ');

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, marks, getEffects } = run;
  const { hasEffect, isDown, isStopped, isCut, isLossy, hasCrashed, hasLostDisk } = run;
  const { replicasToWaitFor, ordersPerSecond } = params;
  const receiptCount = history.filter((item) => item.type === 'persisted' && item.key === 'receipts').length;
  const { lost } = result.numbers;
  const databases = view.nodes.filter(({ role }) => role === 'database');
  const hasTakenOver = (name: string) =>
    lost === 0 && getEffects<{ node: string }>('primary').some(({ value }) => value.node === name);
  const isUnreachable = ({ id }: { id: string }) => isStopped(id) || isCut(id) || isLossy(id);
  const reasons: Reasons = {
    'The shop keeps trying, but *.': (fault) => isTrueFault(run, fault),
    'Now * is down. The shop fails over only when an order gets no answer.': (name) =>
      isDown(name) && name === (getEffects<{ node: string }>('primary').at(-1)?.value.node ?? 'A'),
    'The primary said “saved” without waiting for a replica.': replicasToWaitFor === 0,
    'The primary had waited for a replica, but not for *.': (name) =>
      replicasToWaitFor !== 0 && hasEffect('promotion', name),
    'A database lost its disk, and its copy with it.': databases.some(({ id }) => hasLostDisk(id)),
    'Every database with a copy is down.': databases.some(({ id }) => isDown(id)),
    'The shop crashed(|, and forgot which orders were waiting).': hasCrashed('shop'),
    'A failover needs an answer from both replicas.': params.needsAllReplicas === true,
    'The shop can’t reach a running database.': databases.every(isUnreachable),
    'Database (A|B|C) waits for * replica(|s), and can reach too few.': (count) =>
      replicasToWaitFor !== 0 && Number(count) === replicasToWaitFor && databases.some(isUnreachable),
    'That was luck: * happened to have every confirmed order.': (name) =>
      replicasToWaitFor === 0 && hasTakenOver(name),
    'Database * had every confirmed order, and the shop sent the others again.': hasTakenOver,
  };
  return [
    reasons,
    ...databases.map(({ id, durable }) => {
      const log = ((durable.log ?? []) as Order[]).map(
        (order, i) => `${id} #${i + 1}: ${CUSTOMERS[order.id - 1]}`,
      );
      const drawn = marks.flatMap(({ alt }) => (alt?.startsWith(`${id} #`) ? alt : []));
      return (
        ordersPerSecond === CUSTOMERS.length &&
        drawn.join() !== log.join() &&
        `${id}’s log is drawn as ${drawn}`
      );
    }),
    marks.some((mark) => 'glyph' in mark && mark.glyph === 'crown' && mark.node && isDown(mark.node)) &&
      'a crashed database has the crown',
    run.checkNumbers({ confirmed: receiptCount }),
    Number(lost) > 0 && result.status !== 'violated' && 'a loss is no violation',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, marks }) => {
  if (node === 'shop') return !label;
  return Boolean(label) === marks.some(({ alt }) => alt?.startsWith(`${node} #`) && alt.endsWith('Raj'));
};
