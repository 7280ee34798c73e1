/** Lists and names the messages that a learner can pick from a link's menu. */

import { formatNode } from '#/engine/presentation/labels';
import type { MessageName, Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { joins, type StageLink, type StageModel } from '#/web/stage/model/stage-model';

const MAX_LISTED_MESSAGES = 8;

/** Names a message by what it shows: “commit”, or else by its kind. */
export function formatSent(
  player: Player,
  model: StageModel,
  message: MessageName & { readonly body?: unknown },
): string {
  const sent = model.view.messages.find((other) => isSameMessage(other, message)) ?? message;
  const { text, glyph } = ('body' in sent && model.scene.drawMessage(sent as never, model.sceneRun)) || {};
  // Beside a drawing, the text is only a stamp.
  const name = text && !glyph ? `“${text}”` : `the ${player.labels.getMessage(message.kind).noun}`;
  // A bare "to" would read as part of the verb: "Drop the update to B".
  return `${name} from ${formatNode(player.scenario, message.from)} to ${formatNode(player.scenario, message.to)}`;
}

export const isSameMessage = (a: MessageName, b: MessageName) =>
  a.from === b.from && a.to === b.to && a.kind === b.kind && a.nth === b.nth && a.copy === b.copy;

/** Returns the visible messages that are on a link, and the first ones that it carries from a time on. */
export function listLinkMessages(
  player: Player,
  { scene, sceneRun, view }: StageModel,
  link: StageLink,
  fromUs: Micros,
) {
  if (scene.sampleEvery) return [];
  const planned = player.recording.trace.filter((entry) => entry.type === 'sent');
  const visible = planned.filter((sent) => joins(link, sent) && scene.drawMessage(sent, sceneRun));
  const notable = visible.filter((sent) => !player.isRoutine(sent));
  const omitsRoutine = visible.length > MAX_LISTED_MESSAGES && notable.length > 0;
  const listed = (omitsRoutine ? notable : visible)
    .filter(({ at }) => at >= fromUs)
    .slice(0, MAX_LISTED_MESSAGES);
  // The keyboard must reach each message that a click can.
  return visible.filter(
    (sent) => listed.includes(sent) || view.messages.some((other) => isSameMessage(other, sent)),
  );
}
