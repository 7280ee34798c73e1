import { findStoreErrors, getStoredValue } from '#/course/results/clock-store-oracle.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { marks } = run;
  const values = ['A', 'B'].map((replica) => getStoredValue(run, replica));
  const lamps = marks.flatMap((mark) => (mark.type === 'glyph' && mark.node !== 'ann' ? mark.glyph : []));
  const [first, second] = marks.flatMap((mark) =>
    mark.type === 'token' && mark.key
      ? Number(
          mark.text
            ?.split(':')[1]
            ?.replace('−', '-')
            .replace(/[^\d-]/g, ''),
        )
      : [],
  );
  return [
    ...findStoreErrors(run),
    values.some((value, i) => (value === 'on') !== (lamps[i] === 'lamp-on')) && 'a lamp is wrong',
    run.result.text.startsWith('The lamp is off') && values.includes('on') && 'a lamp is still on',
    first !== undefined &&
      second !== undefined &&
      first !== second &&
      !marks.some((mark) => mark.type === 'text' && mark.text === (first > second ? 'beats' : 'loses to')) &&
      'the wrong write is said to win',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const value = texts.map((text) => /^(on|off)$/.exec(text)?.[1]).find(Boolean);
  return label === (value ? `lamp ${value}` : '');
};
