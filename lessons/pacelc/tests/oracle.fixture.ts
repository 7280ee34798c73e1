import type { Reasons } from '#/course/results/check-reason.fixture';
import { getRegisterReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getCalls, getStaleReads, getStoredValues } from '#/course/results/register-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const CITIES = { 'New York': 'york', Dublin: 'dublin', Singapore: 'singapore' };

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts } = run;
  const calls = getCalls(history);
  const staleCount = getStaleReads(history, '$10').length;
  const [, leoMs] = /Leo waited (\d+) ms/.exec(run.result.text) ?? [];
  const quorumSum = Number(params.readQuorum) + Number(params.writeQuorum);
  const mustOverlap = quorumSum > Object.keys(CITIES).length;
  const reasons: Reasons = {
    ...getRegisterReasons(run),
    'R + W is only *, and * answered without the update.': (sum) =>
      Number(sum) === quorumSum && !mustOverlap && staleCount > 0,
    'R + W is *, so each read quorum overlaps the write quorum.': (sum) =>
      Number(sum) === quorumSum && mustOverlap && staleCount === 0,
    'That was luck: R + W is only *, but the update arrived in time.': (sum) =>
      Number(sum) === quorumSum && !mustOverlap && staleCount === 0,
    'A read that overlaps the write may return either price.': staleCount === 0,
  };
  return [
    reasons,
    ...Object.values(CITIES).map((city) => {
      const [price = ''] = getStoredValues(history, city, '$10').at(-1) ?? [];
      return !getTexts(city).includes(price) && `${city} doesn’t show ${price}`;
    }),
    ...['ann', 'bob'].map((client) => {
      const shown = getTexts(client).find((text) => text.startsWith('read '));
      const isTrue = calls.some(({ node, result: got }) => node === client && `read ${got}` === shown);
      return shown !== undefined && !isTrue && `${client} didn’t ${shown}`;
    }),
    run.checkNumbers({ stale: staleCount }),
    leoMs !== undefined &&
      Math.abs(Number(calls.find(({ f }) => f === 'write')?.waitMs) - Number(leoMs)) > 1 &&
      `Leo didn’t wait ${leoMs} ms`,
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) =>
  Boolean(label) === texts.some((text) => /^\d of \d /.test(text));
