/** A space-time diagram in which the learner picks an event, or drags an event or a cut. */

import type { CausalityPicture } from '#/course/pictures/causality/causality';
import type { Diagram } from '#/course/pictures/causality/diagram';
import { toneClass } from '#/web/drawing/tones';
import { PictureFrame } from '../PictureFrame';
import { Handle } from '../primitives/Handle';
import primitives from '../primitives/primitives.module.css';
import { findNearest, useHandleProps } from '../primitives/use-handle-props';
import { type ControlState, usePicture } from '../use-picture';
import styles from './Causality.module.css';
import { type Geometry, SpaceTime } from './SpaceTime';

export function Causality({ picture }: { readonly picture: CausalityPicture }) {
  const state = usePicture(picture);
  const { lanes, drag, isPicked, shadeLabel, outcomeLabel } = picture.shared;
  const diagram = state.frame.drawing;
  const picker = isPicked ? state.getControl('event') : null;
  const eventCount = Math.max(...picture.frames.map(({ drawing }) => drawing.events.length));

  function renderDragHandle({ getPoint, isNarrow, height }: Geometry) {
    if (!drag) return null;
    const control = state.getControl(drag.control);
    const points = control.options.map((_, i) => {
      const { events, cut } = state.peek({ [control.name]: i }).drawing;
      const { lane = -0.5, at = cut?.at ?? 100 } = events.find(({ id }) => id === drag.event) ?? {};
      return getPoint(lane, at);
    });
    const { x = 0, y = 0 } = points[control.index] ?? {};
    return isNarrow ? (
      <Handle
        control={control}
        stops={points.map((point) => (100 * point.y) / height)}
        across={`${x}%`}
        orientation="vertical"
      />
    ) : (
      <Handle control={control} stops={points.map((point) => point.x)} across={y} />
    );
  }

  return (
    <PictureFrame state={state}>
      <p className="visually-hidden">{describe(lanes, diagram)}</p>
      <div className={styles.legend}>
        {(isPicked || shadeLabel) && <p className={toneClass('stored')}>{shadeLabel || 'Past'}</p>}
        {isPicked && (
          <>
            <p className={toneClass('waiting')} data-hollow="true">
              Concurrent
            </p>
            <p className={toneClass('ok')}>Future</p>
          </>
        )}
      </div>
      <SpaceTime
        lanes={lanes}
        diagram={diagram}
        length={Math.max(320, 34 * eventCount)}
        active={picker ? picker.options[picker.index] : drag?.event}
        outcomeLabel={outcomeLabel}
      >
        {(geometry) => (
          <>
            {picker && <Picker control={picker} diagram={diagram} geometry={geometry} />}
            {renderDragHandle(geometry)}
          </>
        )}
      </SpaceTime>
    </PictureFrame>
  );
}

/** A handle that snaps to the nearest event. A click on an event moves it there too. */
function Picker({
  control,
  diagram,
  geometry,
}: {
  control: ControlState;
  diagram: Diagram;
  geometry: Geometry;
}) {
  const points = control.options.map((id) => {
    const { lane = 0, at = 0 } = diagram.events.find((event) => event.id === id) ?? {};
    return geometry.getPoint(lane, at);
  });
  const { x = 0, y = 0 } = points[control.index] ?? {};
  const props = useHandleProps(control, ({ currentTarget, clientX, clientY }) => {
    const svg = currentTarget.closest('svg');
    if (!svg) return control.index;
    const box = svg.getBoundingClientRect();
    const zoom = box.height / svg.clientHeight || 1;
    const getDistance = (point: (typeof points)[number]) =>
      Math.hypot(box.left + (point.x * box.width) / 100 - clientX, box.top + point.y * zoom - clientY);
    return findNearest(points.map(getDistance), 0);
  });
  return (
    <>
      {points.map((point, i) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: the handle serves the keyboard.
        <circle
          key={control.options[i]}
          className={styles.target}
          cx={`${point.x}%`}
          cy={point.y}
          r="22"
          onClick={() => control.select(i)}
        />
      ))}
      <foreignObject x={`${x}%`} y={y} width="44" height="44" transform="translate(-22 -22)">
        <div {...props} className={primitives.handle} />
      </foreignObject>
    </>
  );
}

/** Tells the diagram in time order, for screen readers. */
function describe(lanes: readonly string[], { events, messages }: Diagram): string {
  return [
    ...messages.map(({ sender, receiver, until, text, reach }) => ({
      at: until,
      text: `${lanes[receiver]} ${reach === 1 ? 'receives' : 'never receives'} ${text || 'a message'} from ${lanes[sender]}.`,
    })),
    ...events.map(({ id, lane, at, label, stamp }) => ({
      at,
      text: `${lanes[lane]}: ${[label || id, stamp].filter(Boolean).join(', ')}.`,
    })),
  ]
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text)
    .join(' ');
}
