import type { Reasons } from '#/course/results/check-reason.fixture';
import { getClientLinkReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const CLIENTS = { Alice: 'alice', Bob: 'bob' };

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, hasCrashed, hasLostDisk, hasError, lacksAnswer } = run;
  const completions = history.flatMap((item) => (item.type === 'completed' ? item : []));
  const getAnswers = (value: boolean) => completions.filter(({ observation }) => observation.value === value);
  const getCash = (client: string) => 60 * getAnswers(true).filter(({ node }) => node === client).length;
  const paid = getCash('alice') + getCash('bob');

  /** Returns the balance on a replica's disk before an index of the history. */
  const getBalance = (replica: string, end = history.length) => {
    const last = history
      .slice(0, end)
      .findLast(
        (item) =>
          item.node === replica &&
          (item.type === 'persisted' || (item.type === 'crashed' && item.disk === 'lost')),
      );
    return last?.type === 'persisted' && JSON.stringify(last.value).includes('"value":40') ? 40 : 100;
  };
  /** Whether the replica stored this answer while its copy had this balance. */
  const hasDecided = (replica: string, answer: boolean, balance?: number) =>
    history.some(
      (item, i) =>
        item.type === 'persisted' &&
        item.node === replica &&
        JSON.stringify(item.value).includes(`"answer":${answer}`) &&
        (balance === undefined || getBalance(replica, i) === balance),
    );

  const hasPaidAgain = (replica: string) => paid > 100 && hasDecided(replica, true, 100);
  const reasons: Reasons = {
    ...getClientLinkReasons(run),
    'Replica *’s copy still said $100.': hasPaidAgain,
    'Replica * lost its disk, so its copy said $100 again.': (replica) =>
      hasLostDisk(replica) && hasPaidAgain(replica),
    'Replica *’s copy already said $40.': (replica) => hasDecided(replica, false, 40),
    'Replica * checked the balance with a majority.': (replica) =>
      params.policy !== 'available' && hasDecided(replica, false),
    'Replica * didn’t get 2 of 3 approvals in time.': params.policy === 'paxos' && hasError('unavailable'),
    'Replica * didn’t get 3 of 3 approvals in time.':
      params.policy === 'unanimous' && hasError('unavailable'),
    'Replica * declines without knowing the balance.': (replica) => hasDecided(replica, false),
    'Replica * refuses every request.': hasError('closed'),
    'Both were approved, but no customer can tell yet: no cash reached *.': (client) =>
      lacksAnswer(client) && (hasLostDisk() || (hasDecided('A', true) && hasDecided('B', true))),
    'Even a majority needs its leader: A is cut off, and this bank has no failover.':
      params.policy === 'majority' && run.isCut('A', 'B') && run.isCut('A', 'C'),
    'Replica A didn’t hear from a majority in time.': hasError('unavailable'),
    'Every withdrawal goes through A, which was down.': hasCrashed('A'),
    'Only the leader can decide, and (B|C) got no reply from A in time.': hasError(
      'the leader does not answer',
    ),
    'Replica * approved, but no answer reached * in time.': (replica, client) =>
      hasDecided(replica, true) && lacksAnswer(client),
    'Replica * declined, but no answer reached * in time.': (replica, client) =>
      hasDecided(replica, false) && lacksAnswer(client),
    '* can only ask *, which was down. CAP asks only working replicas to answer.': (client, replica) =>
      lacksAnswer(client) && hasCrashed(replica),
    'Two withdrawals were approved, but * crashed before the cash came.': (client) =>
      hasCrashed(client) && (hasLostDisk() || (hasDecided('A', true) && hasDecided('B', true))),
    '* crashed before asking.': run.isDown,
    '* crashed, and never got an answer.': hasCrashed,
  };
  return [
    reasons,
    run.checkNumbers({ paid, declinedCount: getAnswers(false).length }),
    ...Object.entries(CLIENTS).map(
      ([name, client]) =>
        (getTexts(client).find((text) => text.startsWith('$')) ?? '$0') !== `$${getCash(client)}` &&
        `${name} doesn’t hold $${getCash(client)}`,
    ),
    ...['A', 'B', 'C'].flatMap((replica) => [
      !getTexts(replica).includes(`$${getBalance(replica)}`) && `${replica} doesn’t show its balance`,
      getTexts(replica).some((text) => ['My copy said $100', 'Had $100, paid $60'].includes(text)) &&
        !hasDecided(replica, true, 100) &&
        `${replica} claims to have approved`,
      getTexts(replica).includes('My copy said $40') &&
        !hasDecided(replica, false, 40) &&
        `${replica} claims to have declined`,
    ]),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) =>
  ['alice', 'bob'].includes(node) ? !label : label === texts.find((text) => text.startsWith('$'));
