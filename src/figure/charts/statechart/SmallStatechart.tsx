/**
 * A machine in the little room that a lesson has beside its network: its states in a row, the ways between them, and one
 * sentence. Leaves out what each way waits for, and every machine but the first; the lab draws them in full.
 */

import type { StateGraph } from '#/protocols';
import { cx } from '#/ui';
import { textWidth } from '../../network/type-setting';
import { useRun, useRunState } from '../../run';
import type { StatechartProps } from './Statechart';
import styles from './Statechart.module.css';

const NAME = 14;
const GAP = 30;
const BOX = { y: 4, height: 30 };
const HEIGHT = 64;

interface Pill {
  readonly id: string;
  readonly x: number;
  readonly width: number;
}

function rowOf({ states }: StateGraph): readonly Pill[] {
  let x = 2;
  return states.map((id) => {
    const width = Math.ceil(textWidth(id, NAME, true)) + 20;
    const pill = { id, x, width };
    x += width + GAP;
    return pill;
  });
}

/** Straight to a neighbour, those back a little lower; in an arc under the others. */
function track(from: Pill, to: Pill, isNext: boolean): { readonly d: string; readonly head: string } {
  const forth = to.x > from.x;
  if (isNext) {
    const [a, b] = forth ? [from.x + from.width, to.x - 2] : [from.x, to.x + to.width + 2];
    const y = BOX.y + (forth ? 9 : 21);
    return { d: `M${a} ${y}H${b}`, head: `translate(${b} ${y}) rotate(${forth ? 0 : 180})` };
  }
  const [a, b] = [from.x + from.width / 2, to.x + to.width / 2];
  const [top, low] = [BOX.y + BOX.height, HEIGHT - 6];
  return { d: `M${a} ${top}V${low}H${b}V${top + 2}`, head: `translate(${b} ${top + 2}) rotate(-90)` };
}

export function SmallStatechart({ chart }: StatechartProps) {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const [machine] = chart.standing(run.view());
  if (!machine) return null;
  const row = rowOf(chart.graph);
  const last = row.at(-1);
  const width = last ? last.x + last.width + 2 : 0;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a page with several figures would have as many landmarks of one name.
    <div
      role="group"
      aria-label={chart.title}
      className={cx(styles.chart, styles.small)}
      data-part="statechart"
    >
      <p className={styles.title}>{chart.title}</p>
      <svg
        className={styles.picture}
        aria-hidden="true"
        focusable="false"
        {...{ width, height: HEIGHT }}
        viewBox={`0 0 ${width} ${HEIGHT}`}
        fontSize={NAME}
      >
        {chart.graph.ways.map(({ id, from, to }) => {
          const [a, b] = [row.findIndex((p) => p.id === from), row.findIndex((p) => p.id === to)];
          if (a === b) return null;
          const { d, head } = track(row[a] as Pill, row[b] as Pill, Math.abs(a - b) === 1);
          return (
            <g key={id} className={cx(styles.way, machine.taken?.way === id && styles.taken)}>
              <path className={styles.track} d={d} />
              <path className={styles.head} d="M0 0L-8 -4.5V4.5z" transform={head} />
            </g>
          );
        })}
        {row.map(({ id, x, width: across }) => (
          <g key={id} className={cx(styles.state, id === machine.state && styles.now)} data-state={id}>
            <rect {...BOX} x={x} width={across} rx={8} />
            <text x={x + across / 2} y={BOX.y + 20} textAnchor="middle" className={styles.name}>
              {id}
            </text>
          </g>
        ))}
      </svg>
      <p className={styles.words}>
        It is <strong>{machine.state}</strong>. {machine.words}
      </p>
    </div>
  );
}
