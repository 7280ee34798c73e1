/** Scripts for eight incidents, one for each fallacy. Each occurs twice, for 5 s. */

import { bothWays, constantLatency, crash, invoke, restart, rule, second, set } from '#/course/author';
import type { Incident } from '#/protocols/checkout/params';

const START_TIMES_US = [5_000_000, 20_000_000] as const;
const DURATION_US = 5_000_000;

export const DEFAULT_LATENCY_US = 20_000;

type Command = ReturnType<typeof crash | typeof invoke | typeof restart | typeof rule | typeof set>;

interface Fault {
  readonly command: Command;
  readonly endCommand: Command;
  readonly durationUs?: number;
}

const paramFault = (param: string, value: number | boolean, normal: number | boolean): Fault => ({
  command: set(param, value),
  endCommand: set(param, normal),
});

const linkFault = (
  links: Parameters<typeof rule>[0],
  rules: Parameters<typeof rule>[1],
  normal: Parameters<typeof rule>[1],
): Fault => ({
  command: rule(links, rules),
  endCommand: rule(links, normal),
});

/** Crashes the shop `afterEffect` effects into handling a receipt, and restarts it soon after. */
const crashFault = (afterEffect: number): Fault => ({
  command: crash('shop', { afterEffect, on: 'receipt' }),
  endCommand: restart('shop'),
  durationUs: 1.5 * second,
});

const addressChange: Fault = {
  command: invoke('payments', 'move'),
  // The team notices a moment later.
  endCommand: invoke('shop', 'search'),
  durationUs: 1_000,
};

const faults: Readonly<Record<Incident, readonly [Fault, Fault]>> = {
  'replies lost': twice(linkFault(bothWays('shop', 'payments'), { loss: 0.2 }, { loss: 0 })),
  'slow charges': twice(paramFault('chargeUs', 5_000_000, 60_000)),
  'full link': twice(
    linkFault(
      [{ from: 'shop', to: 'warehouse' }],
      { loss: 0.5, ...constantLatency(3_000_000) },
      { loss: 0, ...constantLatency(DEFAULT_LATENCY_US) },
    ),
  ),
  'fake amounts': twice(paramFault('tampered', true, false)),
  'new address': twice(addressChange),
  restarts: [crashFault(0), crashFault(1)],
  'no payments': twice(paramFault('refuses', true, false)),
  'slow phones': twice(
    linkFault(bothWays('train', 'shop'), constantLatency(2_500_000), constantLatency(DEFAULT_LATENCY_US)),
  ),
};

function twice(fault: Fault): readonly [Fault, Fault] {
  return [fault, fault];
}

export const incidentScript = Object.entries(faults).flatMap(([incident, occurrences]) =>
  occurrences.map(({ command, endCommand, durationUs = DURATION_US }, i) => ({
    id: `${incident}, ${i === 0 ? 'first' : 'second'} strike`,
    at: START_TIMES_US[i] as number,
    durationUs,
    command,
    endCommand,
    only: { param: 'storm', is: incident },
  })),
);
