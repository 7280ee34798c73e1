import type { MouseEvent } from 'react';
import type { Position } from '#/course/pictures/computed-picture';
import type { CurvePicture } from '#/course/pictures/curve/curve';
import { getStatusTone, toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { PictureFrame } from '../PictureFrame';
import { Handle } from '../primitives/Handle';
import { Reserve } from '../primitives/Reserve';
import { findNearest } from '../primitives/use-handle-props';
import { type PictureState, usePicture } from '../use-picture';
import styles from './Curve.module.css';
import { type Label, Plot, type PlotLine, toY } from './Plot';

type Drawing = CurvePicture['frames'][number]['drawing'];

/** With more points, only the references get a dot. */
const MAX_DOTS = 30;

export function Curve({ picture }: { readonly picture: CurvePicture }) {
  const state = usePicture(picture);
  const { tally } = state.frame.drawing;
  const getSize = (other: Drawing['tally']) =>
    (other?.text.length ?? 0) + 2 * (other?.groups.reduce((sum, { count }) => sum + count, 0) ?? 0);
  const largest = picture.frames
    .map(({ drawing }) => drawing.tally)
    .reduce((a, b) => (getSize(b) > getSize(a) ? b : a));
  return (
    <PictureFrame state={state}>
      {picture.shared.plots.map(({ title }, index) => (
        <CurvePlot key={title} shared={picture.shared} state={state} index={index} />
      ))}
      <p className={styles.setting}>{state.getControl('x').label}</p>
      {tally && largest && (
        <Reserve alternatives={[<Tally key="largest" {...largest} />]}>
          <Tally {...tally} />
        </Reserve>
      )}
    </PictureFrame>
  );
}

interface CurvePlotProps {
  readonly shared: CurvePicture['shared'];
  readonly state: PictureState<Drawing>;
  readonly index: number;
}

function CurvePlot({ shared, state, index }: CurvePlotProps) {
  const { stops, plots, lineControl, lineNames, mark } = shared;
  const { title, ticks, limit, references } = plots[index] as (typeof plots)[number];
  const singlePlotHeight = state.frame.drawing.tally ? 180 : 210;
  const height = plots.length > 1 ? 104 : singlePlotHeight;
  const handle = state.getControl('x');
  const readLine = (changes: Position) =>
    stops.map((x, i) => {
      const { drawing, verdict } = state.peek({ ...changes, x: i });
      const point = drawing.points[index];
      return point ? { x, y: point.at, label: point.label, status: verdict.status } : null;
    });
  const points = readLine({});
  const lines: readonly PlotLine[] =
    lineControl !== null && lineNames.length > 0
      ? lineNames.map((name, option) => ({
          name,
          variant: option === state.getControl(lineControl).index ? 'primary' : 'secondary',
          points: readLine({ [lineControl]: option }),
        }))
      : [{ name: '', variant: 'primary', points }];
  const createLabel = (i: number, isReadout: boolean): readonly Label[] => {
    const point = points[i];
    if (!point) return [];
    const text = `${point.label} at ${handle.options[i]}`;
    const anchors = [[point.x, toY(point.y, height)] as const];
    return [{ text, anchors, isReadout, className: isReadout ? styles.readout : styles.primary }];
  };
  const [x, y] = [`${stops[handle.index]}%`, toY(points[handle.index]?.y ?? 0, height)];
  const jump = ({ currentTarget, clientX }: MouseEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    handle.select(findNearest(stops, (100 * (clientX - left)) / width));
  };
  return (
    <>
      <p className={styles.title}>{title}</p>
      <Plot
        height={height}
        lines={lines}
        xTicks={index === plots.length - 1 ? shared.ticks : []}
        yTicks={ticks}
        mark={mark && index > 0 ? { ...mark, label: '' } : mark}
        limit={limit}
        labels={[
          ...references.flatMap((i) => (i === handle.index ? [] : createLabel(i, false))),
          ...createLabel(handle.index, true),
        ]}
      >
        <line className={styles.drop} x1={x} x2={x} y1={y} y2={height} />
        {points.map(
          (point, i) =>
            point &&
            (stops.length <= MAX_DOTS || references.includes(i)) && (
              <circle
                key={point.x}
                className={cx(styles.dot, toneClass(getStatusTone(point.status)))}
                cx={`${point.x}%`}
                cy={toY(point.y, height)}
                r="5"
              />
            ),
        )}
        {/* biome-ignore lint/a11y/noStaticElementInteractions: a shortcut for pointers; keys move the handle. */}
        <rect className={styles.target} width="100%" height={height} onClick={jump} />
        <Handle control={handle} stops={stops} across={y} />
      </Plot>
    </>
  );
}

function Tally({ text, groups }: NonNullable<Drawing['tally']>) {
  const blocks = groups.flatMap((group, i) =>
    Array.from({ length: group.count }, (_, n) => ({ ...group, key: `${i} ${n}` })),
  );
  return (
    <p className={styles.tally}>
      <span>{text}</span>
      <span className={styles.blocks}>
        {blocks.map(({ key, tone, isHollow }) => (
          <i key={key} className={toneClass(tone)} data-hollow={isHollow || undefined} />
        ))}
      </span>
    </p>
  );
}
