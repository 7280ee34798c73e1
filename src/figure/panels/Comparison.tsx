/**
 * Two runs of one world with one thing changed, side by side and on one time axis. It says the one difference and what came
 * of each, and opens at the end; played again, it begins just before the runs part.
 */

import { useRef } from 'react';
import type { Micros } from '#/sim';
import { LaterLaneChart } from '../charts/LaterCharts';
import { PlayRow } from '../controls/PlayRow';
import { nodeName } from '../format/names';
import { timeText } from '../format/time';
import { Network } from '../network/Network';
import { isRow } from '../network/places';
import { useOnScreen } from '../network/use-on-screen';
import { type Run, RunProvider } from '../run';
import { useTimeAxis } from '../timeline/lanes/AxisPicture';
import { Lanes } from '../timeline/lanes/Lanes';
import { LanesPicture } from '../timeline/lanes/LanesPicture';
import { namesWidth } from '../timeline/lanes/rows';
import { TimeAxis } from '../timeline/lanes/TimeAxis';
import styles from './Comparison.module.css';
import { Says } from './Says';

export interface ComparisonProps {
  left: Run;
  right: Run;
  /** The one that moves both. */
  leading: Run;
  /** The one difference, as a clause: "in the second run, the browser asks once more". */
  differs: string;
  names: { readonly left: string; readonly right: string };
  /** When the runs part. */
  partsAt: Micros | null;
}

export function Comparison({ left, right, leading, differs, names, partsAt }: ComparisonProps) {
  const box = useRef<HTMLElement>(null);
  useOnScreen(box, leading);
  return (
    <RunProvider value={leading}>
      <figure
        ref={box}
        className={styles.comparison}
        aria-label={`${names.left} and ${names.right}`}
        data-part="twin"
      >
        <p className={styles.differs}>
          <b>One difference:</b> {differs}.
        </p>
        <div className={styles.panes}>
          <Pane run={left} leader={leading} number="1" name={names.left} />
          <Pane run={right} leader={leading} number="2" name={names.right} />
        </div>
        <div className={styles.time}>
          {left.metered ? (
            <Lanes height={CHART} film={leading.film()}>
              <RunProvider value={left}>
                <LaterLaneChart twin={{ run: right, names: [names.left, names.right] }} />
              </RunProvider>
            </Lanes>
          ) : (
            <div className={styles.both}>
              <div className={styles.numbers} aria-hidden="true">
                <i>1</i>
                <i>2</i>
              </div>
              <Both left={left} right={right} leading={leading} partsAt={partsAt} />
            </div>
          )}
        </div>
        <PlayRow primary={false} both />
      </figure>
    </RunProvider>
  );
}

function Pane({ run, leader, number, name }: { run: Run; leader: Run; number: string; name: string }) {
  return (
    <RunProvider value={run}>
      {/* biome-ignore lint/a11y/useSemanticElements: one landmark a run would be too many. */}
      <section role="group" className={styles.pane} aria-label={`${number}: ${name}`}>
        <p className={styles.name}>
          <i>{number}</i>
          {name}
        </p>
        <Network height={isRow(run.scenario) ? NETWORK.row : NETWORK.spread} leader={leader} readOnly />
        <Says />
      </section>
    </RunProvider>
  );
}

const NETWORK = { row: 140, spread: 180 };
const CHART = 260;
const FOOT = 52;
const GAP = 26;

function Both({
  left,
  right,
  leading,
  partsAt,
}: Pick<ComparisonProps, 'left' | 'right' | 'leading' | 'partsAt'>) {
  const { scenario } = left;
  const each = scenario.truth ? 92 : Math.min(150, 34 * scenario.nodes.length);
  const names = [...scenario.nodes.map(({ id }) => nodeName(scenario, id)), 'knows'];
  const height = 2 * each + GAP + FOOT;
  return (
    <TimeAxis
      height={height}
      left={(width) => namesWidth(names, width)}
      film={leading.film()}
      marks={partsAt === null ? undefined : [partsAt]}
      over={partsAt !== null && <SameUntil at={partsAt} middle={each + GAP / 2} />}
    >
      {partsAt !== null && <Same at={partsAt} />}
      <RunProvider value={left}>
        <LanesPicture top={4} bottom={each} />
      </RunProvider>
      <RunProvider value={right}>
        <LanesPicture top={each + GAP} bottom={2 * each + GAP} />
      </RunProvider>
    </TimeAxis>
  );
}

/** What “the same until 1,100 ms” needs, in pixels. */
const ROOM = 170;

/** What is the same in both runs lies on a ground of its own, up to the line at which they part. */
function Same({ at }: { at: Micros }) {
  const { frame, top, bottom } = useTimeAxis();
  const x = frame.x(at);
  return (
    <g>
      <rect
        className={styles.same}
        x={frame.left}
        y={top}
        width={Math.max(0, x - frame.left)}
        height={bottom - top}
      />
      <path className={styles.parts} d={`M${x} ${top}V${bottom + 14}`} />
    </g>
  );
}

function SameUntil({ at, middle }: { at: Micros; middle: number }) {
  const { frame } = useTimeAxis();
  const x = frame.x(at);
  const isBefore = x - frame.left > ROOM || frame.right - x < ROOM;
  return (
    <text
      className={styles.until}
      x={isBefore ? Math.max(ROOM, x) - 10 : x + 10}
      y={middle + 5}
      textAnchor={isBefore ? 'end' : 'start'}
    >
      the same until {timeText(at)}
    </text>
  );
}
