/**
 * One client and one server: above, what the client knows; below, what the server did; between them their messages, and
 * where the two part. Never ahead of the head, but for what is promised: until when the client waits.
 */

import { useMemo } from 'react';
import { capitalize, formatNode } from '../../format/names';
import { useRun } from '../../run';
import { useRelation } from '../events/causal-relation';
import { useTimeAxis } from './AxisPicture';
import { drawingOf } from './drawing';
import { Labels } from './Labels';
import { Cuts, LaneLines } from './LaneLines';
import { Heads, Lines } from './Messages';
import { fittedName, type Row } from './rows';
import styles from './Truth.module.css';
import { Apart, Did, Knows } from './TruthBars';
import { truthOf } from './truth';
import { barsOf, getDivergenceLabels, takenBy } from './truth-bars';
import { type LanesDiagramProps, usePosition } from './use-position';

export function TruthPicture({ top, bottom }: LanesDiagramProps) {
  const run = useRun();
  const { scenario } = run;
  const axis = useTimeAxis();
  const { viewport, elapsedClip } = axis;
  const [from, to] = [top ?? axis.top, bottom ?? axis.bottom];
  const bars = useMemo(() => barsOf(from, to), [from, to]);
  const { client, server, unit } = scenario.groundTruth as NonNullable<typeof scenario.groundTruth>;
  const rows = useMemo(
    (): readonly Row[] => [
      { id: client, name: capitalize(formatNode(scenario, client)), y: bars.asks, calls: false, side: -1 },
      { id: server, name: capitalize(formatNode(scenario, server)), y: bars.answers, calls: false, side: 1 },
    ],
    [scenario, client, server, bars],
  );
  const position = usePosition();
  const operations = run.operations();
  const { truth, drawing } = useMemo(() => {
    const known = truthOf(
      position.trace,
      operations,
      scenario.groundTruth as NonNullable<typeof scenario.groundTruth>,
    );
    const more = {
      calls: false,
      labelCandidates: getDivergenceLabels(rows[0]?.name ?? '', known, bars, viewport),
      taken: takenBy(known, bars, viewport),
    };
    const place = { viewport, top: from, bottom: to };
    return { truth: known, drawing: drawingOf(position, scenario, place, rows, more) };
  }, [position, operations, scenario, viewport, from, to, bars, rows]);
  const relationOf = useRelation();
  const lines = { rows, drawing, axis };
  const drawn = { truth, bars, viewport, elapsedClip };
  const room = viewport.left - 6;
  return (
    <>
      <Cuts {...lines} top={bars.asks} bottom={bars.answers} />
      <Name name={rows[0]?.name ?? ''} verb="knows" y={bars.knows} room={room} />
      <Name name={rows[1]?.name ?? ''} verb="did" y={bars.did - 6} room={room} />
      <Apart {...drawn} />
      <LaneLines {...lines} />
      <Lines arrows={drawing.arrows} crowded={drawing.crowded} {...{ viewport, elapsedClip, relationOf }} />
      <Knows {...drawn} />
      <Did {...drawn} unit={unit} />
      <Labels drawing={drawing} relationOf={relationOf} />
      {!drawing.crowded && <Heads arrows={drawing.arrows} viewport={viewport} />}
    </>
  );
}

function Name({ name, verb, y, room }: { name: string; verb: string; y: number; room: number }) {
  return (
    <text className={styles.who}>
      <tspan className={styles.name} x={0} y={y + 11}>
        {fittedName(name, room)}
      </tspan>
      <tspan x={0} y={y + 28}>
        {verb}
      </tspan>
    </text>
  );
}
