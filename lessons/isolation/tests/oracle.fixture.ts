import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, getId } = run;
  const { getEffects, hasCrashed, hasLostDisk, hasTimedOut, lacksAnswer } = run;
  const commits = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'commits'
      ? { event: item.event, ...(item.value as { call: string; client: string; value: number }) }
      : [],
  );
  const wipe = history.findLast(
    (item) => item.type === 'crashed' && item.node === 'database' && item.disk === 'lost',
  );
  const kept = commits.filter(({ event }) => event > (wipe?.event ?? -1));
  const isSelling = params.job === 'sell';
  const [sold, counter] = [new Set(commits.map(({ call }) => call)).size, kept.at(-1)?.value ?? 0];
  const onDuty = `${2 - new Set(kept.map(({ client }) => client)).size} on duty`;
  const getCommits = (name: string) => commits.filter(({ client }) => client === getId(name));
  const hasOverwritten = (name: string) =>
    getCommits(name).some(({ event, value }) =>
      commits.some((other) => other.event < event && other.value >= value),
    );
  const isRolledBack = (name: string) => hasCrashed(name) && getCommits(name).length === 0;
  const reasons: Reasons = {
    '* read the counter before an earlier try had committed.': hasOverwritten,
    '* read the counter before (Ann|Ben)’s commit, and then overwrote it.': hasOverwritten,
    'Each counted two cooks on duty, and they changed different rows.': !isSelling && sold === 2,
    'The second cook saw that the first had gone, and stayed.': !isSelling && sold === 1,
    'A COMMIT worked but wasn’t confirmed, so the client ran the sale again.': commits.length > sold,
    'Its disk was wiped.': hasLostDisk('database'),
    '*’s COMMIT worked, but * never learned that.': (name, client) =>
      getCommits(name).length > 0 && lacksAnswer(client),
    '* crashed. The database rolled that transaction back, and freed its lock.': isRolledBack,
    '* crashed, and that transaction didn’t commit.': isRolledBack,
    '* gave up, because the database’s answer didn’t come in time.': (names) =>
      splitList(names).every(hasTimedOut),
    '* gave up, because *.': (names, fault) => splitList(names).every(hasTimedOut) && isTrueFault(run, fault),
    '* crashed before starting a transaction.': isRolledBack,
    'The data changed after *’s snapshot, so the database aborted that try.': (name) =>
      getEffects<{ client: string; result: unknown }>('statement').some(
        ({ value }) => value.client === getId(name) && value.result === '40001',
      ),
    'Each UPDATE added 1 to the newest value.': params.fix === 'atomic' && counter === sold,
    'The second sale was computed from a read after the first commit.': sold > 1 && counter === sold,
  };
  return [
    reasons,
    run.checkNumbers(isSelling ? { sold, counter } : { onDuty: Number.parseInt(onDuty, 10) }),
    !getTexts('database').includes(isSelling ? String(counter) : onDuty) && 'the database is wrong',
    ...['Ann', 'Ben'].flatMap((name) => {
      const own = commits.filter(({ client }) => client === name.toLowerCase());
      return [
        getTexts(name.toLowerCase()).some((text) => /^(Sold|Off duty)$/.test(text)) &&
          own.length === 0 &&
          `${name} didn’t commit`,
      ];
    }),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  if (texts.includes('Sold')) return label === 'done';
  // A client without a sale in progress says nothing, or why it has failed.
  return !label || (label.startsWith('thinks') && texts.length > 1 && !texts.includes('No answer'));
};
