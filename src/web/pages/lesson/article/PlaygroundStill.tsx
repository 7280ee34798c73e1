/** A playground for paper and for a page without scripts: its last step solved, and its whole curves. */

import { useMemo } from 'react';
import { solveStep } from '#/course/playground/judge-task';
import {
  formatRowLabel,
  narrowPlayground,
  type Playground,
  type Row,
  type Step,
} from '#/course/playground/playground';
import { readMeter } from '#/course/playground/read-meter';
import type { EndlessRun } from '#/engine/running/endless-run';
import type { Slider } from '#/engine/running/running-system';
import { formatList } from '#/engine/text';
import { CurveChart, SeriesMark } from '#/web/playground/CurveChart';
import { describeLine, getSeries, getTop, listLines } from '#/web/playground/read-curve';
import { RunSource } from '#/web/playground/run-source';
import { attachUnits } from '#/web/ui';
import styles from './PlaygroundStill.module.css';
import { StillDrawing } from './StillDrawing';

/** How many gaps the still lets pass after its step is done, so that the numbers have settled. */
const SETTLING_GAPS = 8;

function StepCurves({ playground, step }: { playground: Playground; step: Step }) {
  if (!step.curve) return null;
  const { system, rows, meters, curves } = narrowPlayground(playground, step);
  const slider = system.sliders[step.curve.slider] as Slider;
  const lines = listLines(meters, curves?.[step.id] ?? [], step.curve.labels);
  return (
    <div className={styles.block}>
      <p>
        <b>{attachUnits(`${step.guess?.facts ?? ''} ${step.guess?.question ?? step.text}`)}</b>{' '}
        {attachUnits(step.conclusion)}
      </p>
      <div className={styles.designs}>
        {rows.map(({ id, label }, row) => (
          <div key={id} className={styles.curve}>
            <b>{label}</b>
            <CurveChart
              series={lines.map((line) => getSeries(line, row))}
              slider={slider}
              top={getTop(lines)}
              value={null}
            />
            <span className="visually-hidden">
              {lines.map((line) => describeLine(line, getSeries(line, row), slider)).join(' ')}
            </span>
          </div>
        ))}
      </div>
      <p className={styles.legend}>
        By “{slider.label}”, {step.curve.unit}:
        {lines.map(({ meter, look, suffix }) => (
          <span key={`${meter.label} ${suffix}`}>
            <SeriesMark look={look} /> {meter.label} {suffix}
          </span>
        ))}
      </p>
    </div>
  );
}

export function PlaygroundStill({ playground }: { playground: Playground }) {
  const { system, rows, meters, steps } = playground;
  const step = steps.at(-1) as Step;
  const session = useMemo(() => {
    const solved = solveStep(playground, step);
    solved?.advance(solved.nowUs + SETTLING_GAPS * playground.system.gapUs - 1);
    return solved;
  }, [playground, step]);
  if (!session) return null;
  const faults = formatList(session.marks.map(({ label }) => label));
  return (
    <div className={styles.still}>
      <div className={styles.block}>
        <p>{attachUnits(`All designs got the same requests, and the same faults: ${faults}.`)}</p>
        <div className={styles.designs} data-part="playground-numbers">
          {rows.map((row: Row, index) => {
            const numbers = meters.map(
              (meter) => `${meter.label}: ${readMeter(meter, session)[index]?.text}`,
            );
            return (
              <div key={row.id}>
                <p>
                  <b>{formatRowLabel(row, session.settings.values)}.</b> {row.rule}{' '}
                  {attachUnits(`(${numbers.join(', ')})`)}
                </p>
                <StillDrawing
                  player={new RunSource(system, session.runs[index] as EndlessRun, undefined, false)}
                />
              </div>
            );
          })}
        </div>
      </div>
      {steps.map((other) => (
        <StepCurves key={other.id} playground={playground} step={other} />
      ))}
    </div>
  );
}
