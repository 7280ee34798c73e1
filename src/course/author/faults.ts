/** What people may do to a run of a scenario, by the verbs of the commands. */

import type { Verb } from '#/sim';

export type Fault = Verb;

const IS_NETWORK_FAULT: Readonly<Record<Fault, boolean>> = {
  drop: true,
  hold: true,
  release: true,
  delay: true,
  duplicate: true,
  cut: true,
  mend: true,
  rule: true,
  crash: false,
  disarm: false,
  restart: false,
  pause: false,
  resume: false,
  slow: false,
  clock: false,
  set: false,
  invoke: false,
};
const ALL = Object.keys(IS_NETWORK_FAULT) as Fault[];

/** All that can happen to messages on their way. */
export const toMessages: readonly Fault[] = ALL.filter((fault) => IS_NETWORK_FAULT[fault]);
/** All that can happen to a node, except that its clock is wrong. */
export const toNodes: readonly Fault[] = ['crash', 'restart', 'pause', 'resume', 'slow'];

/** `faults(toMessages, toNodes, 'clock')`. They always come in the same order, so that links to runs stay the same. */
export function faults(...some: readonly (Fault | readonly Fault[])[]): readonly Fault[] {
  const wanted = new Set<Fault>(some.flat());
  return ALL.filter((fault) => wanted.has(fault));
}
