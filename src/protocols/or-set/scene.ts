/** The scene of a list on two phones: each phone's items, its tombstones, and what its last merge did. */

import type { Mark, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { findUnshared } from '../register/edit-specs';
import {
  drawList,
  formatClock,
  LIST_SCENE_SIZE,
  type ListItem,
  MAX_MESSAGE_LENGTH,
  placePhones,
} from '../register/scenes/phones';
import { findPreviousWrite } from '../register/stored-cells';
import { findAnomalies, getPayloads } from './lists';
import { formatUpdate, getItem, getItems, type Payload, usesTombstones } from './payload';
import { getPayload, type ListMessages } from './replica';
import { findResurrections, getChanges } from './spec';

/** The initial items are shown as Kim's, because a bare 0 would read as a quantity. */
const getTagName = (tag: string): string => tag.slice(tag.lastIndexOf(' ') + 1).replace(/^0$/, 'kim0');

/** Says what the last change of a phone's items was. */
function getSpeech({ history, params, getName }: SceneRun, phone: NodeView): string | null {
  const writes = getEffects<Payload>(history, 'list').filter(({ node }) => node === phone.id);
  const crashedAt = history.outages.findLast(({ node }) => node === phone.id)?.from ?? -1;
  const edits = getEffects<{ f: string; tags: readonly string[] }>(history, 'edit');
  for (const write of writes.filter(({ at }) => at > crashedAt).reverse()) {
    const edit = edits.find(({ event }) => event === write.event)?.value;
    if (edit)
      return edit.tags[0]
        ? `${getName(phone.id)} ${edit.f === 'add' ? 'added' : 'deleted'} ${getItem(edit.tags[0])}`
        : null;
    const before = findPreviousWrite(history, writes, write)?.value;
    if (!before) return null;
    // A late message can bring an erased tombstone back.
    if (write.value.removed.length < before.removed.length)
      return getPayload(getNodeDisk(phone)).removed.length > write.value.removed.length
        ? null
        : 'Tombstone erased';
    const [had, has] = [getItems(before), getItems(write.value)];
    const [dropped, gained] = [
      had.filter((item) => !has.includes(item)),
      has.filter((item) => !had.includes(item)),
    ];
    if (dropped.length + gained.length === 0) continue;
    if (params.merge === 'last writer wins') return `I take ${getName(write.value.last.replica)}’s list`;
    if (dropped.length > 0) return `I remove ${dropped[0]}`;
    return `New to me: ${gained.length > 1 ? formatCount(gained.length, 'item') : formatList(gained)}`;
  }
  return null;
}

function drawPhone(run: SceneRun, phone: NodeView): Mark[] {
  const { view, history, params, mark } = run;
  const payload = getPayload(getNodeDisk(phone));
  const { lost, resurrected } = findAnomalies(view, history.operations);
  const isOwn = (item: string, f: 'add' | 'remove') =>
    getChanges(history, [item], f).some(({ node }) => node === phone.id);
  const returned = [...findResurrections(history).keys()].filter((item) => isOwn(item, 'remove'));
  const unshared = findUnshared(getPayloads(view).map(getItems));
  const hasTags = params.merge === 'observed-remove set';
  const markChanges = (item: string, f: 'add' | 'remove') =>
    mark(getChanges(history, [item], f), 'waiting' as const);
  const items = (hasTags ? payload.tags : getItems(payload).map((item) => `${item} `)).map(
    (tag): ListItem => {
      const text = getItem(tag);
      if (returned.includes(text))
        return {
          text,
          note: resurrected.includes(text) ? 'is back' : 'was back',
          isUndone: resurrected.includes(text),
          tone: markChanges(text, 'remove'),
        };
      const tagNote = hasTags ? `tag ${getTagName(tag)}` : undefined;
      return unshared.includes(text)
        ? {
            text,
            note: tagNote ?? 'only here',
            tone: mark(getChanges(history, [text]), hasTags ? undefined : 'waiting'),
          }
        : { text, note: tagNote };
    },
  );
  const tombstones = (usesTombstones(params.merge) ? payload.removed : []).map(
    (tag): ListItem => ({
      text: `−${getItem(tag)}`,
      glyph: 'tombstone',
      note: hasTags ? `tag ${getTagName(tag)}` : 'deleted',
      tone: 'plain',
    }),
  );
  const gone = [
    ...lost
      .filter((item) => isOwn(item, 'add'))
      .map(
        (text): ListItem => ({
          text,
          note: 'lost',
          tone: markChanges(text, 'add'),
          isMissing: true,
          isUndone: true,
        }),
      ),
    // A later deletion doesn't undo that the item was back.
    ...returned
      .filter((item) => !getItems(payload).includes(item))
      .map(
        (text): ListItem => ({ text, note: 'was back', tone: markChanges(text, 'remove'), isMissing: true }),
      ),
  ];
  const hasTime =
    payload.last.replica && params.merge === 'last writer wins' && params.versions === 'wall clock';
  return drawList(run, phone.id, {
    owner: phone.id,
    title: `${run.getName(phone.id)}’s phone`,
    stamp: hasTime ? `changed at ${formatClock(payload.last.at)}` : '',
    rows: [...gone, ...items, ...tombstones],
    speech: getSpeech(run, phone),
  });
}

function describeEvent({ trigger, before, after, getName }: SceneEvent): string | null {
  const name = getName(trigger.node as string);
  if (trigger.type === 'invoked')
    return `${name} ${trigger.f === 'add' ? 'adds' : 'deletes'} ${trigger.value}, and the phone sends its whole list.`;
  if (trigger.type !== 'delivered') return null;
  const read = ({ nodes }: View) =>
    getPayload(getNodeDisk(nodes.find(({ id }) => id === trigger.to) as NodeView));
  const [old, merged] = [read(before), read(after)];
  const { body } = asMessage<ListMessages>(trigger);
  const subtract = (a: Payload, b: Payload) => getItems(a).filter((item) => !getItems(b).includes(item));
  const changes = [
    ...subtract(merged, old).map((item) => `adds ${item}`),
    ...subtract(old, merged).map((item) => `deletes ${item}`),
    ...subtract(body, merged).map((item) => `ignores the deleted ${item}`),
  ];
  if (merged.removed.length < body.removed.length)
    changes.push(`erases the tombstone, because ${getName(trigger.from)} is up to date`);
  return `${name}’s phone ${changes.length > 0 ? formatList(changes) : 'keeps the same items'}.`;
}

/** Expects the phones kim and sam. */
export const listScene: Scene = {
  size: LIST_SCENE_SIZE,
  maxBend: 14,

  place: () => placePhones('kim', 'sam'),

  draw: (run) => getRoleNodes(run.view, 'replica').flatMap((phone) => drawPhone(run, phone)),

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<ListMessages>(message);
    const hasTombstone = usesTombstones(params.merge) && body.removed.length > 0;
    // Where tombstones are erased, a reply matters as a confirmation, and mustn't look like the list that it answers.
    if (kind === 'merged' && params.keepsTombstones === false)
      return { text: 'reply', glyph: hasTombstone ? 'tombstone' : undefined, size: 14 };
    const text = formatUpdate(params.merge, body);
    const summary = usesTombstones(params.merge)
      ? formatCount(body.tags.length + body.removed.length, 'change')
      : formatCount(getItems(body).length, 'item');
    return {
      text: text.length > MAX_MESSAGE_LENGTH ? summary : text,
      tone: hasTombstone ? 'plain' : 'stored',
      look: hasTombstone ? 'outline' : 'solid',
      size: 14,
    };
  },

  describeEvent,
};
