import { describeCommand, getCommandNames } from '#/engine/presentation/format-command';
import { type FormatContext, formatNode } from '#/engine/presentation/labels';
import { quoteName } from '#/engine/results/format-result';
import { LINK_FAILURES } from '#/engine/runs/repair';
import type { Command, LinkRef, MessageRef } from '#/engine/sim';
import { formatDuration, formatPercent } from '#/engine/text';

/** Names a fault in the past tense, as in "Shop crashed". Returns null for a repair, a call or a setting. */
export function formatCause(command: Command, context: FormatContext): string | null {
  const { scenario } = context;
  const getName = (id: string) => quoteName(formatNode(scenario, id));
  const describeMessage = ({ from, to }: MessageRef) => `a message from ${getName(from)} to ${getName(to)}`;
  const describeLinks = (links: readonly LinkRef[]): string => {
    const pairs = new Set(links.map(({ from, to }) => [from, to].sort().join()));
    const [first] = links;
    if (first && pairs.size === 1)
      return `the link ${getName(first.from)}${links.length > 1 ? '–' : '→'}${getName(first.to)}`;
    const hub = scenario.nodes.find(({ id }) => links.every(({ from, to }) => from === id || to === id));
    return hub ? `${pairs.size} links of ${getName(hub.id)}` : `${pairs.size} links`;
  };
  const be = (links: string) => `${links} ${links.startsWith('the link ') ? 'was' : 'were'}`;
  switch (command.verb) {
    case 'crash':
      return `${getName(command.node)} ${command.disk === 'lost' ? 'lost its disk' : 'crashed'}`;
    case 'pause':
      return `${getName(command.node)} froze`;
    case 'slow':
      return command.factor > 1 ? `${getName(command.node)} ran ${command.factor}× slower` : null;
    case 'clock':
      if (describeCommand(command, getCommandNames(context)).isRepair) return null;
      return `the clock of ${getName(command.node)} was changed`;
    case 'cut':
      return `${be(describeLinks(command.links))} cut`;
    case 'rule': {
      const { links, rules } = command;
      const where = describeLinks(links);
      const phrases = {
        loss: `${where} lost ${formatPercent(rules.loss ?? 0)} of messages`,
        delayUs: `${be(where)} delayed by ${formatDuration(rules.delayUs ?? 0)}`,
        duplicate: `${where} duplicated messages`,
        reorder: `${where} reordered messages`,
      };
      const failure = LINK_FAILURES.find((rule) => rules[rule]);
      return failure ? phrases[failure] : null;
    }
    case 'drop':
      return `${describeMessage(command.message)} was lost`;
    case 'duplicate':
      return `${describeMessage(command.message)} was duplicated`;
    case 'hold':
    case 'delay':
      return `${describeMessage(command.message)} was delayed`;
    case 'set':
    case 'heal':
    case 'release':
    case 'disarm':
    case 'restart':
    case 'resume':
    case 'invoke':
    case 'repair':
      return null;
  }
}
