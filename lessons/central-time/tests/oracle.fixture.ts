import { findStoreErrors, getStoredValue } from '#/course/results/clock-store-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, summary, getTexts } = run;
  const isCancelled = ['A', 'B'].every((replica) => getStoredValue(run, replica) === 'cancelled');
  return [
    ...findStoreErrors(run),
    summary.startsWith('cancelled') !== isCancelled && `the tile “${summary}” is wrong`,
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
