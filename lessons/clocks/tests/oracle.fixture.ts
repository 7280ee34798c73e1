import { findStoreErrors, getStoredValue } from '#/course/results/clock-store-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { marks } = run;
  const values = ['A', 'B'].map((replica) => getStoredValue(run, replica));
  const lamps = marks.flatMap((mark) => (mark.type === 'glyph' && mark.node !== 'ann' ? mark.glyph : []));
  const [first, second] = marks.flatMap((mark) =>
    mark.type === 'token' && mark.key
      ? { x: mark.at[0], ms: Number(mark.text?.replace('−', '-').replace(/[^\d-]/g, '')) }
      : [],
  );
  return [
    ...findStoreErrors(run),
    values.some((value, i) => (value === 'on') !== (lamps[i] === 'lamp-on')) && 'a lamp is wrong',
    run.result.text.startsWith('The lamp is off') && values.includes('on') && 'a lamp is still on',
    first !== undefined &&
      second !== undefined &&
      (first.x - second.x) * (first.ms - second.ms) < 0 &&
      'the ruler is out of order',
  ];
};

export default oracle;
