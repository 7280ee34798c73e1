/** Eight storms, one for each fallacy, as scripts. Each strikes twice, for 5 s. */

import { crash, invoke, restart, rule, second, set, steady, ways } from '#/course/author';
import type { Storm } from '#/protocols/checkout/params';

const STRIKES = [5_000_000, 20_000_000] as const;
const LASTS = 5_000_000;

export const USUAL_US = 20_000;

type Command = ReturnType<typeof crash | typeof invoke | typeof restart | typeof rule | typeof set>;

interface Fault {
  readonly command: Command;
  readonly ends: Command;
  readonly lastsUs?: number;
}

const changes = (param: string, value: number | boolean, usual: number | boolean): Fault => ({
  command: set(param, value),
  ends: set(param, usual),
});

const link = (
  links: Parameters<typeof rule>[0],
  rules: Parameters<typeof rule>[1],
  usual: Parameters<typeof rule>[1],
): Fault => ({
  command: rule(links, rules),
  ends: rule(links, usual),
});

/** The shop crashes as soon as a card is charged, so many writes later, and is back soon after. */
const crashes = (afterEffect: number): Fault => ({
  command: crash('shop', { afterEffect, on: 'receipt' }),
  ends: restart('shop'),
  lastsUs: 1.5 * second,
});

const moves: Fault = {
  command: invoke('payments', 'move'),
  // A moment later, people notice.
  ends: invoke('shop', 'search'),
  lastsUs: 1_000,
};

const faults: Readonly<Record<Storm, readonly [Fault, Fault]>> = {
  'replies lost': twice(link(ways('shop', 'payments'), { loss: 0.2 }, { loss: 0 })),
  'slow charges': twice(changes('chargeUs', 5_000_000, 60_000)),
  'full link': twice(
    link(
      [{ from: 'shop', to: 'warehouse' }],
      { loss: 0.5, ...steady(3_000_000) },
      { loss: 0, ...steady(USUAL_US) },
    ),
  ),
  'fake amounts': twice(changes('tampered', true, false)),
  'new address': twice(moves),
  restarts: [crashes(0), crashes(1)],
  'no payments': twice(changes('refuses', true, false)),
  'slow phones': twice(link(ways('train', 'shop'), steady(2_500_000), steady(USUAL_US))),
};

function twice(fault: Fault): readonly [Fault, Fault] {
  return [fault, fault];
}

export const stormScript = Object.entries(faults).flatMap(([storm, strikes]) =>
  strikes.map(({ command, ends, lastsUs = LASTS }, i) => ({
    id: `${storm}, ${i === 0 ? 'first' : 'second'} strike`,
    at: STRIKES[i] as number,
    lastsUs,
    command,
    ends,
    only: { param: 'storm', is: storm },
  })),
);
