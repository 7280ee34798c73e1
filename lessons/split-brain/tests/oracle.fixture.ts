import { checkReason, type Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, isIncomplete } = run;
  const { getTexts, getId, getEffects, hasCrashed, hasLostDisk, lacksAnswer } = run;
  const told = history.flatMap((item) =>
    item.type === 'completed' && item.outcome === 'ok' ? [item.node as string] : [],
  );
  const hasLed = (server: string) =>
    history.some((item) => item.type === 'persisted' && item.node === server && item.key === 'leads');
  const [, booked] = /booked once, for (\w+)/.exec(result.text) ?? [];
  const causes: Reasons = {
    '* reached no majority': (server) => params.needsMajority === true && hasLed(server),
    '*’s answer didn’t come in time': hasLed,
    '(A|B|C) got no leader’s answer in time': isIncomplete,
  };
  const isCause = (clause: string) => !checkReason(clause, [causes]) || isTrueFault(run, clause);
  const reasons: Reasons = {
    '*. Leader *’s copy still says “free”.': (cause, server) =>
      isCause(cause) &&
      hasLed(server) &&
      !view.nodes.some(({ id, durable }) => id === server && durable.table),
    '* each acted as leader, with a copy that said “free”.': (servers) => splitList(servers).every(hasLed),
    'A server lost its disk, and its copy of the table with it.': hasLostDisk(),
    'It was already taken when *’s request reached the leader.': (guest) =>
      getEffects('table').some(({ value }) => value !== guest) && !told.includes(getId(guest)),
    '* can only ask *, which was down.': (guest, server) => lacksAnswer(guest) && hasCrashed(server),
    '(A|B|C) couldn’t get *’s booking stored by a majority.': (guest) =>
      params.needsMajority === true && lacksAnswer(guest),
    '* can only ask (A|B|C), and *.': (guest, fault) => lacksAnswer(guest) && isTrueFault(run, fault),
    '* crashed before getting an answer.': (guests) => splitList(guests).every(hasCrashed),
    '(A|B|C) wasn’t the leader, and no leader’s answer came through in time.': isIncomplete,
    '*, and *.': (...clauses) => told.length === 0 && clauses.every(isCause),
    '(A|B|C)’s answer didn’t come in time.': isIncomplete,
  };
  return [
    reasons,
    ...view.nodes.flatMap(({ id, role, durable, state }) => {
      const texts = getTexts(id);
      if (role === 'guest')
        return texts.includes('has the table') !== told.includes(id) && `is wrong about ${id}’s table`;
      const isLeader = (state as { role?: string } | null)?.role === 'leader';
      return [
        !texts.includes(String(durable.table ?? 'free')) && `${id} doesn’t show its copy`,
        (texts.includes('I lead') || texts.includes('Need 2 of 3')) !== isLeader &&
          `is wrong about whether ${id} leads`,
      ];
    }),
    told.length > 1 && result.status !== 'violated' && 'hides a double booking',
    booked !== undefined &&
      told.some((guest) => guest !== booked.toLowerCase()) &&
      `${booked} doesn’t have the table`,
  ];
};

export default oracle;
