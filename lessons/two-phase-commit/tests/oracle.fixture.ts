import type { Reasons } from '#/course/results/check-reason.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = ({ history, summary, marks, getTexts, hasEffect }) => {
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
    '* gave up before “commit” arrived.': (names) =>
      isCommitLogged &&
      parts.every(([node, name]) => splitList(names).includes(name) === (read(node, 'status') === 'gave up')),
    'After a yes vote, only the decision may release the lock.': statuses.includes('prepared'),
    'Giving up was right by luck: Site hadn’t logged “commit”.':
      statuses.includes('gave up') && !isCommitLogged,
    'The restarted site found no decision in its log, so it aborted.': hasRestarted && !isCommitLogged,
    'Site hadn’t decided yet, so it could abort after its timeout.': !isCommitLogged,
    'The restarted site found “commit” in its log.': hasRestarted && isCommitLogged,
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
        summary.startsWith(`a ${item}, but`) &&
          !(hasItem && bookedCount === 1) &&
          `the tile says “${summary}”`,
      ];
    }),
    summary.endsWith('locked') !== statuses.includes('prepared') && 'the tile is wrong about the locks',
    /^(booked|room and seat$)/.test(summary) !== (bookedCount === 2) && 'the tile is wrong about the trip',
    summary.startsWith('no trip') && bookedCount > 0 && 'the tile hides a booking',
    shows('has the seat') !== hasBenSeat && 'Ben is wrong about the seat',
    !shows(`Site’s log: ${log === 'commit' || log === 'abort' ? log : 'no decision'}`) && 'the log is wrong',
  ];
};

export default oracle;
