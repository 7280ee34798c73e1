/** The place of the machines that nodes of a run hold. What draws one is fetched when one is in use. */

import { later } from '../../later';
import { useRun, useRunState } from '../../run';
import type { StatechartProps } from './Statechart';

const whole = later<StatechartProps>(() => import('./Statechart').then((m) => m.Statechart));
const small = later<StatechartProps>(() => import('./SmallStatechart').then((m) => m.SmallStatechart));

export const fetchStatechart = whole.fetch;

/** `lab`: in full, with every way and the last moves. */
export function LaterStatecharts({ lab }: { lab: boolean }) {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const view = run.view();
  const used = (run.statecharts ?? []).filter((chart) => chart.standing(view).length > 0);
  const One = lab ? Whole : Small;
  return used.map((chart) => <One key={chart.title} chart={chart} />);
}

function Whole(props: StatechartProps) {
  const Statechart = whole.useIt();
  return Statechart && <Statechart {...props} />;
}

function Small(props: StatechartProps) {
  const Statechart = small.useIt();
  return Statechart && <Statechart {...props} />;
}
