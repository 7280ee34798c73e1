/** Faults at a given time, as the failure table and `lab run --fault` inject them. */

import type { Command, LinkRef, Micros, NodeId } from '#/engine/sim';
import type { Scenario } from './schema/scenario';

/** A user's command. It is applied after all events up to and including its time. */
export interface TimedCommand {
  readonly at: Micros;
  readonly command: Command;
}

export type FaultDefaults = NonNullable<Scenario['faultDefaults']>;

/** Returns the scenario's suggested moment, downtime and delay, or else values that suit its time limit. */
export function getFaultDefaults({ faultDefaults, workload = [], stop }: Scenario): FaultDefaults {
  const tenthUs = Math.ceil(stop.atUs / 10_000) * 1000;
  return faultDefaults ?? { atUs: workload[0]?.at ?? tenthUs, downtimeUs: tenthUs, delayUs: tenthUs };
}

/** Returns both directions of a node's links, or only of its link to `peer`. */
export const getNodeLinks = ({ links }: Scenario, node: NodeId, peer?: NodeId): readonly LinkRef[] =>
  links
    .filter(({ between }) => between.includes(node) && (peer === undefined || between.includes(peer)))
    .flatMap(({ between: [a, b] }) => [
      { from: a, to: b },
      { from: b, to: a },
    ]);

/** Picks the links that cut a node off. A user who can reach only this server stays on its side. */
export function listLinksToIsolate<Link extends { readonly a: NodeId; readonly b: NodeId }>(
  scenario: Scenario,
  clientRole: string | null | undefined,
  node: NodeId,
  links: readonly Link[],
): readonly Link[] {
  const ownLinks = links.filter(({ a, b }) => a === node || b === node);
  const isOwnClient = (id: NodeId) =>
    id !== node &&
    scenario.nodes.some((other) => other.id === id && other.role === clientRole) &&
    getNodeLinks(scenario, id).length === 2;
  const serverLinks = ownLinks.filter(({ a, b }) => !isOwnClient(a) && !isOwnClient(b));
  return serverLinks.length > 0 ? serverLinks : ownLinks;
}

/** A link's longest delay is this many times the scenario's suggested delay. */
export const MAX_DELAY_FACTOR = 3;

/** The share of a link's messages that the Drop tool loses. Losing all would be the same as a partition. */
export const LINK_LOSS = 0.5;

export const NODE_FAULTS = ['crash', 'restart', 'partition', 'delay'] as const;

/**
 * `crash`: the node stays down.
 * `restart`: it crashes, and restarts after the scenario's default downtime.
 * `partition`: all its links are cut.
 * `delay`: all its links get the scenario's default delay.
 */
export type NodeFault = (typeof NODE_FAULTS)[number];

export function getFaultCommands(
  scenario: Scenario,
  node: NodeId,
  fault: NodeFault,
  at: Micros = getFaultDefaults(scenario).atUs,
): readonly TimedCommand[] {
  const { downtimeUs, delayUs } = getFaultDefaults(scenario);
  const links = getNodeLinks(scenario, node);
  const crash: TimedCommand = { at, command: { verb: 'crash', node, disk: 'kept' } };
  switch (fault) {
    case 'crash':
      return [crash];
    case 'restart':
      return at + downtimeUs > scenario.stop.atUs
        ? [crash]
        : [crash, { at: at + downtimeUs, command: { verb: 'restart', node } }];
    case 'partition':
      return links.length === 0 ? [] : [{ at, command: { verb: 'cut', links } }];
    case 'delay':
      return links.length === 0 ? [] : [{ at, command: { verb: 'rule', links, rules: { delayUs } } }];
  }
}
