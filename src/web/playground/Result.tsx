/** What one design makes of the faults: live counts beside its strip, or long-run numbers beside its curve. */

import { memo, useDeferredValue } from 'react';
import { useStore } from 'zustand';
import { formatRowLabel, type Row } from '#/course/playground/playground';
import { countsTrouble, type MeterReading, readMeter } from '#/course/playground/read-meter';
import type { Slider } from '#/engine/running/running-system';
import styles from './Cards.module.css';
import { CurveChart } from './CurveChart';
import { Numbers } from './Numbers';
import type { PlaygroundPlayer } from './playground-player';
import { type CurveLine, describeLine, getSeries, readNumber } from './read-curve';
import { Strip } from './Strip';

export interface ShownCurve {
  /** The slider's id. */
  readonly slider: string;
  readonly lines: readonly CurveLine[];
  readonly top: number;
  /** Says what its numbers count. */
  readonly caption: string;
}

interface ResultProps {
  player: PlaygroundPlayer;
  row: number;
}

/** The session changes in place, so `revision` tells when to draw again. */
const LiveNumbers = memo(function LiveNumbers({ player, row }: ResultProps & { revision: number }) {
  const { session, playground } = player;
  const { explained } = player.store.getState();
  const numbers = playground.meters.flatMap((meter, index) => {
    const readings = readMeter(meter, session, explained);
    const isNone = ({ value }: MeterReading) => value === 0 && countsTrouble(playground.system, meter);
    const reading = readings[row] as MeterReading;
    // The harm is always named. Other trouble appears once some design has it.
    return index > 0 && readings.every(isNone) ? [] : { meter, reading, isNone: isNone(reading) };
  });
  return (
    <>
      <Numbers numbers={numbers} />
      <Strip
        session={session}
        run={player.getRun(row)}
        label={`Explain a request under “${formatRowLabel(playground.rows[row] as Row, session.settings.values)}”`}
        markedId={explained?.[row]?.id}
        trouble={player.troubles[row]}
        onExplain={(outcome) => player.explain(row, outcome)}
      />
    </>
  );
});

/** Renders between two frames, because a slow CPU can't both render the numbers and lay them out within one. */
function LiveResult({ player, row }: ResultProps) {
  const revision = useDeferredValue(useStore(player.store, (state) => state.revision));
  return <LiveNumbers player={player} row={row} revision={revision} />;
}

/** It stays as it is during a drag, because its layout costs as much as the chart's. */
function CurveText({ player, row, curve }: ResultProps & { curve: ShownCurve }) {
  const visited = useStore(player.store, (state) => (state.isDragging ? null : state.visited));
  const slider = player.playground.system.sliders[curve.slider] as Slider;
  const sentences = curve.lines.map((line) =>
    visited ? describeLine(line, getSeries(line, row, player.step && visited), slider) : '',
  );
  return <p className="visually-hidden">{`The curve, by “${slider.label}”. ${sentences.join(' ')}`}</p>;
}

function CurveNumbers({ player, row, curve: { slider, lines, top } }: ResultProps & { curve: ShownCurve }) {
  const { system, rows } = player.playground;
  const value = useStore(player.store, ({ settings }) => settings.values[slider] as number);
  const visited = useStore(player.store, (state) => player.step && state.visited);
  // A number appears once some design has it, and then stays.
  const isSeen = (line: CurveLine) =>
    rows.some((_, other) => getSeries(line, other, visited).points.some(([, reading]) => reading));
  const shown = lines.filter((line, index) => index === 0 || isSeen(line));
  // Several lines at zero would only cover each other.
  const series = lines
    .filter(({ isDrawn }) => isDrawn)
    .map((line) => getSeries(line, row, visited))
    .filter(({ points }, index) => index === 0 || points.some(([, reading]) => reading));
  return (
    <>
      <Numbers
        title="Measured in other runs:"
        numbers={shown.map((line) => readNumber(system, line, row, value))}
      />
      <CurveChart
        series={series.toReversed()}
        slider={system.sliders[slider] as Slider}
        top={top}
        value={value}
      />
    </>
  );
}

export function Result({ player, row, curve }: ResultProps & { curve: ShownCurve | null }) {
  return (
    <div className={styles.result} data-part="result">
      {curve ? (
        <CurveNumbers player={player} row={row} curve={curve} />
      ) : (
        <LiveResult player={player} row={row} />
      )}
      {curve && <CurveText player={player} row={row} curve={curve} />}
    </div>
  );
}
