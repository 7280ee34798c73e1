import type { Reasons } from '#/course/results/check-reason.fixture';
import { getRegisterReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getCalls, getStaleReads, getStoredValues } from '#/course/results/register-history.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getTexts, getId, hasEffect } = run;
  const calls = getCalls(history);
  const staleCount = getStaleReads(history, '0').length;
  const hasOneWrite = calls.filter(({ f }) => f === 'write').length === 1;
  const [, value] = /^\w+ read (\d)\b/.exec(run.result.text) ?? [];
  const reasons: Reasons = {
    ...getRegisterReasons(run),
    'Server (A|B) answered from its own copy, which didn’t have the write.': staleCount > 0 || !hasOneWrite,
    'No write had ended when the read began, so the old value is allowed.': staleCount === 0,
    'Server * already had the write.': (replica) => staleCount === 0 && hasEffect('register', replica),
    'Server B asked A, and * waited *.': (client, wait) =>
      params.policy === 'leader' &&
      calls.some((call) => call.node === getId(client) && isAbout(wait, 1000 * Number(call.waitMs))),
  };
  return [
    reasons,
    ...['A', 'B'].map((replica) => {
      const [stored = ''] = getStoredValues(history, replica, '0').at(-1) ?? [];
      const isLit = marks.some(
        (mark) => mark.node === replica && mark.type === 'glyph' && mark.glyph === 'lamp-on',
      );
      return (
        (!getTexts(replica).includes(stored) || isLit !== (stored !== '0')) &&
        `${replica} doesn’t show ${stored}`
      );
    }),
    ...['alice', 'bob'].map((client) => {
      const shown = getTexts(client).find((text) => text.startsWith('read '));
      const isTrue = calls.some(({ node, f, result: got }) => node === client && `${f} ${got}` === shown);
      return shown !== undefined && !isTrue && `${client} didn’t ${shown}`;
    }),
    hasOneWrite && run.checkNumbers({ stale: staleCount }),
    value !== undefined &&
      !calls.some(({ f, result }) => f === 'read' && result === value) &&
      `nobody read ${value}`,
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  if (node === 'B') return label === (texts.includes('1') ? 'on' : 'off');
  return !label || !texts.some((text) => /^(wrote|read) /.test(text));
};
