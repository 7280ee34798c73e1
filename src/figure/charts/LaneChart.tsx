/**
 * One chart on the time axis of a figure, in place of its lanes: what was wrong is shaded and named, and after a setting
 * was changed the old line stays, dashed.
 */

import { useMemo, useRef } from 'react';
import { type Run, useRun, useRunState } from '../run';
import { useTimeAxis } from '../timeline/lanes/AxisPicture';
import { textWidth } from '../timeline/tape/text-width';
import styles from './Chart.module.css';
import { Curves, Ends, Scale } from './ChartPicture';
import { curvesOf, type Load } from './curve';
import { SMALL } from './end-labels';
import { firstCharts } from './first';
import { type ChartName, charts } from './measures';
import { type Plan, planOf } from './plan';
import { linesOf, spellsOf } from './spells';
import { triggersOf } from './triggers';
import { useLoad } from './use-load';

/** The title has a line of its own. */
const TITLE = 18;

/** What the run had come to before a setting was changed; null where none was. */
function useBefore(run: Run, load: Load | null): Load | null {
  const number = useRunState((s) => s.run);
  const changed = useRunState((s) => s.before !== null);
  const kept = useRef<{ run: number; load: Load | null; before: Load | null }>({
    ...{ run: number, load: null, before: null },
  });
  if (kept.current.run !== number) {
    kept.current = { run: number, load: null, before: kept.current.load ?? kept.current.before };
  }
  if (load && load.count >= (kept.current.load?.count ?? 0)) kept.current.load = load;
  return changed && run.metered ? kept.current.before : null;
}

export interface LaneChartProps {
  /** The one that the scenario names first, where nobody says. */
  name?: ChartName | undefined;
  /** A second run in the same chart, and what the two are called. */
  twin?: { readonly run: Run; readonly names: readonly [string, string] } | undefined;
}

export function LaneChart({ name, twin }: LaneChartProps) {
  const run = useRun();
  const load = useLoad(run);
  const before = useBefore(run, load);
  const second = useLoad(twin?.run ?? run);
  return <LoadChart name={name} load={load} other={twin ? second : before} names={twin?.names} />;
}

interface LoadChartProps extends Pick<LaneChartProps, 'name'> {
  load: Load | null;
  /** Drawn dashed: the run before a setting was changed, unless `names` says otherwise. */
  other?: Load | null;
  names?: readonly [string, string] | undefined;
}

/** The same of a load that is there already. */
export function LoadChart({
  name,
  load,
  other = null,
  names: [own, others] = ['now', 'before'],
}: LoadChartProps) {
  const run = useRun();
  const { scenario } = run;
  const { frame, top, bottom, past } = useTimeAxis();
  const kind = charts[name ?? (firstCharts(scenario)[0] as ChartName)];
  const done = run.landmarks?.() ?? run.trace();
  const spells = useMemo(() => spellsOf(triggersOf(done, scenario)), [done, scenario]);
  const lines = useMemo(() => linesOf(spells), [spells]);
  const plan = useMemo((): Plan | null => {
    if (!load) return null;
    const sides = [{ load, name: other ? own : null }, ...(other ? [{ load: other, name: others }] : [])];
    return planOf(curvesOf(sides, kind), kind, frame, bottom - top - TITLE);
  }, [load, other, own, others, kind, frame, top, bottom]);
  return (
    <g fontSize={SMALL} data-chart={kind.id}>
      <text className={styles.heading} x={0} y={top + 10}>
        {kind.title}, {kind.unit}
      </text>
      {plan && (
        <g transform={`translate(0 ${top + TITLE})`}>
          <Scale plan={plan} frame={frame} />
          {spells.map(({ entry, at, to, words }, i) => {
            const x1 = Math.max(frame.left, frame.x(at));
            const x2 = to === null ? frame.right : Math.min(frame.right, frame.x(to));
            if (x2 <= x1) return null;
            return (
              <g key={entry} className={styles.spell} data-spell={entry}>
                <rect x={x1} y={plan.top} width={x2 - x1} height={plan.base - plan.top} clipPath={past} />
                <path d={`M${x1} ${plan.top}V${plan.base}`} />
                {textWidth(words, SMALL) < x2 - x1 - 8 && (
                  <text x={x1 + 6} y={plan.top + 14 + 16 * (lines[i] ?? 0)}>
                    {words}
                  </text>
                )}
              </g>
            );
          })}
          <Curves plan={plan} clip={past} />
          <Ends plan={plan} />
        </g>
      )}
    </g>
  );
}
