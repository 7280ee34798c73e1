import { findStoreErrors, getStoredValue } from '#/course/results/clock-store-oracle.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, getTexts } = run;
  const isCancelled = ['A', 'B'].every((replica) => getStoredValue(run, replica) === 'cancelled');
  return [
    ...findStoreErrors(run),
    run.result.text.startsWith('The order is cancelled') && !isCancelled && 'the order isn’t cancelled',
    ...['A', 'B'].map(
      (replica) =>
        run.marks.some((mark) => mark.type === 'glyph' && mark.node === replica && mark.glyph === 'pizza') !==
          (getStoredValue(run, replica) === 'ordered' &&
            !getTexts(replica).some((text) => /^(waits|asks T)$/.test(text))) &&
        `${replica} shows the wrong pizza`,
    ),
    getTexts('B').some((text) => text.includes(' beat ')) &&
      getStoredValue(run, 'B') !== 'ordered' &&
      'B lost no write',
    ...['shop', 'bank'].map(
      (client) =>
        getTexts(client).some((text) => text.startsWith('done')) !==
          history.some(
            (item) => item.type === 'completed' && item.node === client && item.outcome === 'ok',
          ) && `${client} shows the wrong answer`,
    ),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label }) => !label;
