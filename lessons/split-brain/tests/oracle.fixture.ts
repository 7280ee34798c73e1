import { checkReason, type Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';
import type { Mark } from '#/engine/contracts';

const hasCrown = (marks: readonly Mark[], node: string) =>
  marks.some((mark) => mark.node === node && mark.type === 'glyph' && mark.glyph === 'crown');

/** Lists the guests to whom the picture gives the table. */
const listOwners = (marks: readonly Mark[]) =>
  marks.flatMap((mark) =>
    'text' in mark && mark.alt?.endsWith('has the table') ? [mark.text?.replace('’s table', '')] : [],
  );

const checkReplicas: SceneOracle = (run) => {
  const { history, view, params, marks, result, isIncomplete } = run;
  const { getTexts, getId, getEffects, hasCrashed, hasLostDisk, lacksAnswer } = run;
  const told = history.flatMap((item) =>
    item.type === 'completed' && item.outcome === 'ok' ? [item.node as string] : [],
  );
  const hasLed = (server: string) =>
    history.some((item) => item.type === 'persisted' && item.node === server && item.key === 'leads');
  const [, booked] = /booked once, for (\w+)/.exec(result.text) ?? [];
  const needsCopies = params.writeQuorum ? Number(params.writeQuorum) > 1 : params.needsMajority === true;
  const causes: Reasons = {
    '(A|B|C) reached too few servers': params.writeQuorum === 3 && isIncomplete,
    '* had no majority to take over': (server) => run.hasEffect('lacked votes', server),
    '* reached no majority': (server) => needsCopies && hasLed(server),
    '*’s answer didn’t come in time': hasLed,
    '(A|B|C) got no leader’s answer in time': isIncomplete,
  };
  const isCause = (text: string) => {
    const clause = text.replace(/^Server /, '');
    return !checkReason(clause, [causes]) || isTrueFault(run, clause);
  };
  const reasons: Reasons = {
    '*. Leader *’s copy still says “free”.': (cause, server) =>
      isCause(cause) &&
      hasLed(server) &&
      !view.nodes.some(({ id, durable }) => id === server && durable.table),
    'Server(s|) * each acted as leader, with a copy that said “free”.': (servers) =>
      splitList(servers).every(hasLed),
    'A server lost its disk, and its copy of the table with it.': hasLostDisk(),
    'It was already taken when *’s request reached the leader.': (guest) =>
      getEffects('table').some(({ value }) => value !== guest) && !told.includes(getId(guest)),
    '* can only ask *, which was down.': (guest, server) => lacksAnswer(guest) && hasCrashed(server),
    'Server (A|B|C) couldn’t get *’s booking stored by a majority.': (guest) =>
      needsCopies && lacksAnswer(guest),
    '* can only ask (A|B|C), and *.': (guest, fault) => lacksAnswer(guest) && isTrueFault(run, fault),
    '* crashed before getting an answer.': (guests) => splitList(guests).every(hasCrashed),
    'Server (A|B|C) wasn’t the leader, and no leader’s answer came through in time.': isIncomplete,
    '*, and *.': (...clauses) => told.length === 0 && clauses.every(isCause),
    'Server (A|B|C) reached too few servers.': params.writeQuorum === 3 && isIncomplete,
    'Server * had no majority to take over.': (server) => run.hasEffect('lacked votes', server),
    'Neither guest’s server reached a majority in time.':
      told.length === 0 &&
      ['A', 'B'].every((id) => (needsCopies && hasLed(id)) || run.hasEffect('lacked votes', id)),
    'A delay alone made two leaders: * took over while A still led.': (server) =>
      hasLed(server) &&
      !hasCrashed() &&
      view.ledger.dropped === 0 &&
      isTrueFault(run, `the link A–${server} was slow`),
    'Server (A|B|C)’s answer didn’t come in time.': isIncomplete,
  };
  return [
    reasons,
    ...view.nodes.flatMap(({ id, role, durable, state }) => {
      const texts = getTexts(id);
      if (role === 'guest')
        return (
          listOwners(marks).some((name) => name?.toLowerCase() === id) !== told.includes(id) &&
          `is wrong about ${id}’s table`
        );
      const isLeader = (state as { role?: string } | null)?.role === 'leader';
      return [
        !texts.includes(String(durable.table ?? 'free')) && `${id} doesn’t show its copy`,
        hasCrown(marks, id) !== isLeader && `is wrong about whether ${id} leads`,
      ];
    }),
    told.length > 1 && result.status !== 'violated' && 'hides a double booking',
    booked !== undefined &&
      told.some((guest) => guest !== booked.toLowerCase()) &&
      `${booked} doesn’t have the table`,
  ];
};

const checkLock: SceneOracle = (run) => {
  const { history, view, params, marks, getTexts, getEffects, hasLostDisk, hasError } = run;
  type Bookings = readonly { guest: string; server: string; token: number }[];
  const written = getEffects<Bookings>('bookings').flatMap(({ value }) => value.slice(-1));
  const disk = view.nodes.find(({ id }) => id === 'storage')?.durable ?? {};
  const guests = ((disk.bookings ?? []) as Bookings).map(({ guest }) => guest);
  const told = history.filter((item) => item.type === 'completed' && item.outcome === 'ok');
  const highest = disk['highest lock number'];
  return [
    {
      'The storage lost its disk.': hasLostDisk('storage'),
      'The lock service lost its disk.': hasLostDisk('lock'),
      'The storage accepted *’s booking after *’s lease had ended.': (name) =>
        written.some(({ server, token }) => server === name && written.some((other) => other.token > token)),
      'These servers never send a lost message again.': view.ledger.dropped > 0,
      'The storage refused (A|B), because the table was taken.':
        hasError('refused') && params.checks === 'free table' && written.length > 0,
      'The storage refused *, because it had seen a higher token.': (name) =>
        hasError('refused') &&
        getEffects<number>('token received', name).some(({ value }) => value < Number(highest)),
    },
    run.checkNumbers({ bookings: written.length }),
    run.checkViolation('the table is booked at most once', written.length > 1),
    !getTexts('storage').includes(guests.join(', ') || 'free') && 'the storage doesn’t show its bookings',
    highest !== undefined &&
      !getTexts('storage').includes(`highest: #${highest}`) &&
      'hides the highest token',
    listOwners(marks).length !== told.length && 'is wrong about who was given the table',
  ];
};

const oracle: SceneOracle = (run) => (run.scene === 'lock' ? checkLock(run) : checkReplicas(run));

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts, allTexts, marks }) => {
  if (!allTexts.includes('Lock service')) return label === (hasCrown(marks, node) ? 'leads' : '');
  // A lease is a bar on the lock's lane. A crown there is only what a server believes.
  return (label === '') === (node !== 'lock' || texts.includes('no lease'));
};
