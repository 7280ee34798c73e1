import { findStoreErrors, getStoredValue } from '#/course/results/clock-store-oracle.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, getTexts } = run;
  const isCancelled = ['A', 'B'].every((replica) => getStoredValue(run, replica) === 'cancelled');
  return [
    ...findStoreErrors(run),
    run.result.text.startsWith('The order is cancelled') && !isCancelled && 'the order isn’t cancelled',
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
