import type { SceneOracle } from '#/course/results/scene-oracle.fixture';
import checkShop from '#/course/results/shop-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const isGreen = run.marks.some((mark) => mark.type === 'text' && mark.text === '0 errors');
  const hasDashboard = run.marks.some((mark) => mark.type === 'text' && mark.text === 'Dashboard');
  const check = run.result.properties.find(({ property }) => property === 'nobody sees an error');
  return [
    ...checkShop(run),
    hasDashboard && isGreen === (check?.verdict === 'violated') && 'the dashboard contradicts its badge',
  ];
};

export default oracle;
