/** Lists the faults that are in effect at a position, whether a user, a script or a slider caused them. */

import type { TimedCommand } from '#/engine/scenario/faults';
import { formatLinks } from '#/engine/scenario/format-command';
import type { FormatContext } from '#/engine/scenario/labels';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, LinkView, NodeView, View } from '#/engine/sim';
import { capitalize, formatList, formatPercent } from '#/engine/text';
import { formatMessage, formatNode, toPossessive } from '../format/names';
import { formatSkew, formatTime } from '../format/time';
import { findCutOffSide, toLinkRef } from './partition';
import { type Tool, toMessageRef } from './tools';

export type ActiveFault = {
  /** The tool that causes such a fault, for its icon and colour. */
  readonly tool: Tool;
  readonly label: string;
} & (
  | { readonly repair: Command }
  /** A user's command on one message. It can't be repaired, only removed from the run. */
  | { readonly cause: TimedCommand }
);

/** More links with the same fault share one entry. */
const MAX_LISTED_LINKS = 2;

export function getActiveFaults(
  view: View,
  context: FormatContext,
  userCommands: readonly TimedCommand[],
): readonly ActiveFault[] {
  const { scenario } = context;
  return [
    ...view.nodes.flatMap((node) => getNodeFaults(node, scenario)),
    ...getCuts(view, scenario),
    ...getRuleFaults(view, scenario),
    ...view.messages
      .filter(({ status }) => status === 'held')
      .map(
        (message): ActiveFault => ({
          tool: 'hold',
          label: `${capitalize(formatMessage(context, message))} held`,
          repair: { verb: 'release', message: toMessageRef(message) },
        }),
      ),
    ...userCommands.filter(({ at }) => at <= view.at).flatMap((cause) => getMessageFaults(cause, context)),
  ];
}

function getNodeFaults(nodeView: NodeView, scenario: Scenario): readonly ActiveFault[] {
  const { id: node, status, slowdown, offsetUs, driftPpm } = nodeView;
  const name = formatNode(scenario, node);
  if (status === 'crashed')
    return [{ tool: 'crash', label: `${name} crashed`, repair: { verb: 'restart', node } }];
  const faults: ActiveFault[] = [];
  if (status === 'paused')
    faults.push({ tool: 'pause', label: `${name} paused`, repair: { verb: 'resume', node } });
  if (slowdown > 1) {
    const label = `${name} ${slowdown}× slower`;
    faults.push({ tool: 'slow', label, repair: { verb: 'slow', node, factor: 1 } });
  }
  if (offsetUs !== 0 || driftPpm !== 0) {
    faults.push({
      tool: offsetUs < 0 ? 'clock-back' : 'clock-forward',
      label: `${toPossessive(name)} clock ${driftPpm === 0 ? formatSkew(offsetUs) : 'drifts'}`,
      repair: { verb: 'clock', node, offsetUs: 0, driftPpm: 0 },
    });
  }
  return faults;
}

function groupBy<T>(items: readonly T[], getKey: (item: T) => string | number): readonly (readonly T[])[] {
  return [...new Set(items.map(getKey))].map((key) => items.filter((item) => getKey(item) === key));
}

/** Puts the two directions of a link together. */
const groupByLink = (links: readonly LinkView[]) =>
  groupBy(links, ({ from, to }) => [from, to].sort().join());

/** Returns the node whose links these are, if they are all of its links. */
const findHub = (view: View, links: readonly LinkView[]) =>
  view.nodes.find(({ id }) =>
    view.links.every((link) => links.includes(link) === (link.from === id || link.to === id)),
  )?.id;

function getCuts(view: View, scenario: Scenario): readonly ActiveFault[] {
  const toFault = (label: string, links: readonly LinkView[]): ActiveFault => ({
    tool: 'partition',
    label,
    repair: { verb: 'heal', links: links.map(toLinkRef) },
  });
  const cutLinks = view.links.filter(({ cut }) => cut);
  const groups = groupByLink(cutLinks);
  // Cutting off a node in the middle leaves more than two groups.
  const hub = groups.length > 1 ? findHub(view, cutLinks) : undefined;
  const side = findCutOffSide(view) ?? (hub && [hub]);
  // If one link separates two halves, neither half is more cut off than the other.
  if (side && (groups.length > 1 || 2 * side.length < view.nodes.length))
    return [toFault(`${formatList(side.map((id) => formatNode(scenario, id)))} cut off`, cutLinks)];
  return groups.map((links) => toFault(`${formatLinks(scenario, links)} cut`, links));
}

const RULE_FAULTS = [
  { rule: 'delayUs', tool: 'delay', format: (us: number) => `${formatTime(us)} delay` },
  { rule: 'loss', tool: 'drop', format: (share: number) => `${formatPercent(share, 1)} lost` },
  {
    rule: 'duplicate',
    tool: 'duplicate',
    format: (share: number) => `${formatPercent(share, 1)} duplicated`,
  },
] as const;

function getRuleFaults(view: View, scenario: Scenario): readonly ActiveFault[] {
  const formatScope = (links: readonly LinkView[]) => {
    if (links.length === view.links.length) return '';
    // With one link, the receiver is enough, and the chip fits more often.
    if (view.links.length === 2 && links[0]) return `To ${formatNode(scenario, links[0].to)}: `;
    const count = groupByLink(links).length;
    const hub = findHub(view, links);
    if (count > 1 && hub) return `${formatNode(scenario, hub)}: `;
    return count === 1 ? `${formatLinks(scenario, links)}: ` : `${count} links: `;
  };
  return RULE_FAULTS.flatMap(({ rule, tool, format }) => {
    const affected = view.links.filter(({ rules }) => rules[rule] > 0);
    return groupBy(affected, ({ rules }) => rules[rule])
      .flatMap((links) =>
        groupByLink(links).length > MAX_LISTED_LINKS || findHub(view, links) ? [links] : groupByLink(links),
      )
      .map(
        (links): ActiveFault => ({
          tool,
          label: `${formatScope(links)}${format(links[0]?.rules[rule] ?? 0)}`,
          repair: { verb: 'rule', links: links.map(toLinkRef), rules: { [rule]: 0 } },
        }),
      );
  });
}

function getMessageFaults(cause: TimedCommand, context: FormatContext): readonly ActiveFault[] {
  const { command } = cause;
  if (command.verb !== 'drop' && command.verb !== 'delay' && command.verb !== 'duplicate') return [];
  const outcome = { drop: 'dropped', delay: 'delayed', duplicate: 'duplicated' }[command.verb];
  const label = `${capitalize(formatMessage(context, command.message))} ${outcome}`;
  return [{ tool: command.verb, label, cause }];
}
