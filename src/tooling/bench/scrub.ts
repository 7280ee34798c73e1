// Dragging the head of time through runs of lessons and of the lab: how long it takes until all is there that a figure
// draws of a moment. Leaves out the drawing.

import { scenarioLoaders } from '#/catalogue/loaders';
import { Player, stillness } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { median, quantile, type Row } from './measure';

const LESSONS = [
  '18-lamport',
  '21-central-time',
  '26-timeouts',
  '29-bulkheads',
  '33-raft',
  '38-starting-small',
];
const LAB = ['raft', 'cascading'] as const;
const PLACES = 400;
const MOST_MS = 16;

async function measured(what: string, written: unknown): Promise<Row> {
  const scenario = schema.parse(written) as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const player = new Player({ scenario, module, ticker: stillness });
  if (module.meter) await player.measuring();
  const began = performance.now();
  player.recording.advance(0);
  const events = player.recording.frontier(0);
  const perEvent = (performance.now() - began) / events;
  const { end } = player.film();
  let word = 7;
  const times = Array.from({ length: PLACES }, () => {
    word = (Math.imul(word, 1664525) + 1013904223) >>> 0;
    const from = performance.now();
    player.seek((word / 4_294_967_296) * end, true);
    player.view();
    player.trace();
    player.result();
    return performance.now() - from;
  });
  const p95 = quantile(times, 0.95);
  const inEvents = Math.round(p95 / perEvent);
  return {
    what: `${what}, ${events} events`,
    measured: `p95 ${p95.toFixed(1)} ms, median ${median(times).toFixed(1)} ms; p95 as long as ${inEvents} events take`,
    goal: `p95 under ${MOST_MS} ms`,
    met: p95 < MOST_MS,
  };
}

export async function run(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const lesson of LESSONS) {
    const { default: written } = await import(`../../lessons/${lesson}/scenario.ts`);
    rows.push(await measured(`lesson ${lesson}`, written));
  }
  for (const name of LAB) rows.push(await measured(`the lab’s ${name}`, await scenarioLoaders[name]()));
  return rows;
}
