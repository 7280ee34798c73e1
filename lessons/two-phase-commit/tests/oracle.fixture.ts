import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, marks, getTexts, hasEffect, lacksAnswer } = run;
  const getWrites = (node: string, key: string) =>
    history.flatMap((item) =>
      item.type === 'persisted' && item.node === node && item.key === key ? item : [],
    );
  /** Returns the latest write that no wiped disk has erased. */
  const read = (node: string, key: string) => {
    const wipe = history.findLast(
      (item) => item.type === 'crashed' && item.node === node && item.disk === 'lost',
    );
    return getWrites(node, key).findLast(({ event }) => event > (wipe?.event ?? -1))?.value;
  };
  const shows = (alt: string) => marks.some((mark) => mark.alt === alt);
  const log = read('site', 'log');
  const isCommitLogged = getWrites('site', 'log').some(({ value }) => value === 'commit');
  const hasRestarted = history.some((item) => item.type === 'restarted' && item.node === 'site');
  const statuses = [read('hotel', 'status'), read('airline', 'status')];
  const bookedCount = statuses.filter((status) => status === 'committed').length;
  const hasBenSeat = history.some(
    (item) => item.type === 'completed' && item.node === 'ben' && item.outcome === 'ok',
  );
  const parts = [
    ['hotel', 'Hotel', 'room'],
    ['airline', 'Airline', 'seat'],
  ] as const;
  const reasons: Reasons = {
    'Ben asks only once, and *.': (fault) => lacksAnswer('ben') && isTrueFault(run, fault),
    'Only the coordinator can answer Nora, and *.': (fault) => lacksAnswer('site') && isTrueFault(run, fault),
    'Both voted yes, and kept their locks until “commit” arrived.': bookedCount === 2,
    '* gave up before “commit” arrived.': (names) =>
      isCommitLogged &&
      parts.every(([node, name]) => splitList(names).includes(name) === (read(node, 'status') === 'gave up')),
    '* committed without knowing the decision.': (names) =>
      run.params.guess === 'commit' &&
      splitList(names).every((name) => read(run.getId(name), 'status') === 'committed'),
    'After a yes vote, only the decision may release the lock.': statuses.includes('prepared'),
    'Site never got two yes votes, so giving up was right by luck.':
      statuses.includes('gave up') && !isCommitLogged,
    'The restarted site found no decision in its log, so it aborted.': hasRestarted && !isCommitLogged,
    'Site’s timeout ran out before it had both votes, so it aborted.': !isCommitLogged,
    'The lock stayed until the restarted site’s “commit” arrived.': hasRestarted && isCommitLogged,
    'A yes vote keeps its lock until the decision arrives.':
      hasEffect('status') && !statuses.includes('gave up'),
  };
  return [
    reasons,
    ...parts.flatMap(([node, name, item]) => {
      const status = read(node, 'status');
      const hasItem = status === 'committed';
      return [
        getTexts(node).includes(`${item} locked`) !== (status === 'prepared') &&
          `${name} is wrong about its lock`,
        getTexts(node).includes(`${item} booked`) !== hasItem && `${name} is wrong about its booking`,
        shows(`Nora has a ${item}`) !== hasItem && `Nora is wrong about her ${item}`,
        run.result.text.startsWith(`Nora has a ${item}, but`) &&
          !(hasItem && bookedCount === 1) &&
          `Nora doesn’t have only a ${item}`,
      ];
    }),
    run.result.status === 'ok' && statuses.includes('prepared') && 'is ok, but a lock is still held',
    /^(Booked|Nora has her trip)/.test(run.result.text) && bookedCount < 2 && 'the trip isn’t booked',
    run.result.text.startsWith('Nora has no trip') && bookedCount > 0 && 'hides a booking',
    shows('has the seat') !== hasBenSeat && 'Ben is wrong about the seat',
    !shows(`Site’s log: ${log === 'commit' || log === 'abort' ? log : 'no decision'}`) && 'the log is wrong',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  if (node === 'ben') return label === (texts.includes('Is it free or not?') ? 'waits' : '');
  return label === (texts.some((text) => text.endsWith(' locked')) ? 'locked' : '');
};
