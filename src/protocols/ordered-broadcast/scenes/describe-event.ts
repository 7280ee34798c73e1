/** Says what a screen does in an event, for the puzzles on all three scenes. */

import type { SceneEvent } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { getCoordinator, getHeldPosts, getNodePosts, isSamePost } from '../posts';
import type { BroadcastMessages, Post } from '../types';

const quote = ({ text }: Post) => `“${text}”`;

/** Adds a full stop, unless a quoted post already ends the sentence. */
const endSentence = (text: string) => (/[.?]”$/.test(text) ? text : `${text}.`);

/** @param formatDevice Turns a node's name into that of its device: "Ann’s phone". */
export function describeScreenEvent(
  { trigger, before, after, getName }: SceneEvent,
  formatDevice: (name: string) => string,
): string | null {
  const getScreen = ({ nodes }: View) => nodes.find(({ id }) => id === trigger.node) as NodeView;
  const screen = getScreen(after);
  const name = getName(screen.id);
  const posts = getNodePosts(screen);
  const shown = posts.slice(getNodePosts(getScreen(before)).length);
  const [first] = shown;
  if (trigger.type === 'invoked' && trigger.f === 'get') return `${name} reads the chat.`;
  if (trigger.type === 'invoked' && trigger.f === 'buzz') return `${trigger.value} presses in ${name}.`;
  if (trigger.type === 'invoked') return endSentence(`${name} writes “${trigger.value}”`);
  if (trigger.type !== 'delivered') return first ? endSentence(`${name} writes ${quote(first)}`) : null;

  const device = formatDevice(name);
  const { kind, body } = asMessage<BroadcastMessages>(trigger);
  if (kind === 'request' && first?.position !== undefined)
    return `${device} gives ${quote(first)} the next free number, ${first.position + 1}.`;
  if (first) return endSentence(`${device} shows ${formatList(shown.map(quote))}`);
  if (kind === 'request' && getCoordinator(after) !== screen)
    return `${device} is no longer the sequencer, and passes the request on.`;
  if (kind === 'read')
    return endSentence(`${device} answers with ${formatList(posts.map(quote)) || 'an empty chat'}`);
  if (kind === 'readReply') return `${name} sees the chat.`;
  if (kind !== 'post' || !getHeldPosts(screen).some((post) => isSamePost(post, body))) return null;
  const reason =
    body.position === undefined
      ? `${getName(body.author)} had seen a message that isn’t on this screen`
      : `number ${posts.length + 1} is missing`;
  return `${device} holds ${quote(body)} back: ${reason}.`;
}
