/** The busy shop as a table of habits and storms, for tests. */

import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario } from '#/scenario/schema/scenario';
import { choicesOf, Grid } from './grid';
import type { GridSpec } from './schema/grid';

export const module = await loadProtocol('checkout');
export const busy = scenario.parse(await scenarioLoaders['busy-shop']()) as Scenario;

const storms = busy.knobs.find(({ id }) => id === 'storm')?.kind as readonly { readonly value: string }[];

export const spec: GridSpec = {
  says: '{met} of {all}',
  switches: ['timeouts', 'retries', 'breaker', 'outbox', 'review'],
  worlds: { knob: 'storm', values: storms.map(({ value }) => value).filter((value) => value !== 'none') },
  properties: [
    { property: 'everybody pays once', short: 'Paid once' },
    { property: 'one parcel per payment', short: 'One parcel' },
    { property: 'the shop is open', short: 'Open' },
    { property: 'no needless calls', short: 'Fair bill' },
  ],
  best: [0, 1, 2, 4, 6, 7],
  choice: ['timeouts', 'retries', 'breaker', 'outbox'],
};

/** The shop with other settings, such as a longer timeout. */
export const gridWith = (params: Scenario['params'] = {}, isWhole = false): Grid =>
  new Grid({ ...busy, params: { ...busy.params, ...params } }, module, spec, isWhole);

export const choices = choicesOf(spec.switches);

/** The choices of so many habits that survive the most storms, and how many those are. */
export function bestOf(
  grid: Grid,
  size: number,
): { readonly storms: number; readonly choices: readonly string[] } {
  const all = choices
    .filter(({ length }) => length === size)
    .map((choice) => ({ choice, met: grid.met(choice) }));
  const most = Math.max(...all.map(({ met }) => met));
  return {
    storms: most,
    choices: all.filter(({ met }) => met === most).map(({ choice }) => choice.join(' ')),
  };
}
