/** The spec of the shared list: nothing added is lost, nothing deleted comes back, and the lists converge. */

import { defineSpec, type RunSnapshot } from '#/engine/contracts/spec';
import { formatList } from '#/engine/text';
import { findUnshared } from '../register/edit-specs';
import { explainDivergence } from '../register/explain-edits';
import { findFitting, toViolation } from '../register/spec-facts';
import { findAnomalies, getConvergedItems, getPayloads } from './lists';
import { getItem, getItems, type Payload, usesTombstones } from './payload';

/** Returns the items that a merge brought back to a list they were deleted from, each with who deleted it. */
export function findResurrections({ effects, getName }: RunSnapshot): ReadonlyMap<string, string> {
  const editEvents = new Set(effects.filter(({ name }) => name === 'edit').map(({ event }) => event));
  const deleters = new Map<string, readonly string[]>();
  const resurrections = new Map<string, string>();
  for (const { name, node, event, value } of effects) {
    if (name === 'edit') {
      const { f, tags } = value as { f: string; tags: readonly string[] };
      for (const tag of tags) deleters.set(tag, f === 'add' ? [] : [...(deleters.get(tag) ?? []), node]);
    } else if (!editEvents.has(event)) {
      const payload = value as Payload;
      for (const item of getItems(payload)) {
        const byTag = payload.tags
          .filter((tag) => getItem(tag) === item)
          .map((tag) => deleters.get(tag) ?? []);
        const isBack = byTag.every((nodes) => nodes.length > 0) && byTag.flat().includes(node);
        if (isBack && !resurrections.has(item)) resurrections.set(item, getName(node));
      }
    }
  }
  return resurrections;
}

/** Returns the additions or removals of some items. Without `f`, returns both. */
export const getChanges = ({ operations }: RunSnapshot, items: readonly string[], f?: 'add' | 'remove') =>
  operations.filter((change) => change.f === (f ?? change.f) && items.includes(String(change.value)));

export const mergeSpec = defineSpec({
  requests: { noun: ['change', 'changes'] },
  measure(run) {
    const items = getConvergedItems(run.view);
    const { lost } = findAnomalies(run.view, run.operations);
    const resurrections = [...findResurrections(run)];
    const isPair = getPayloads(run.view).length === 2;
    return {
      run,
      'items lost': lost.length,
      'items resurrected': resurrections.length,
      items,
      resurrections,
      lost,
      // Until the end, a message in flight may still bring the item.
      missing: run.hasEnded ? formatList(lost) : '',
      subject: isPair ? 'The two lists' : 'The lists',
      /** Null while the lists differ. */
      contents:
        items &&
        `${isPair ? 'Both' : 'All'} lists ${items.length > 0 ? `say ${formatList(items)}` : 'are empty'}.`,
    };
  },
  safety: {
    'nothing deleted comes back': {
      findViolation({ run, resurrections, items, contents, missing }) {
        const [first] = resurrections;
        if (!first) return null;
        const [item, deleter] = first;
        const deletion = `${deleter} deleted the ${item}`;
        const isOnAllLists = items?.includes(item);
        const text = findFitting(
          missing && isOnAllLists && `${contents} Missing: ${missing}. Back: ${item}.`,
          isOnAllLists && `${contents} But ${deletion}.`,
          `${deletion}, but a merge brought it back.`,
        );
        return toViolation(
          text,
          getChanges(
            run,
            resurrections.map(([name]) => name),
            'remove',
          ),
        );
      },
    },
    'nothing added gets lost': {
      findViolation: ({ run, contents, missing, lost }) =>
        toViolation(
          missing &&
            findFitting(
              contents && `${contents} Missing: ${missing}.`,
              `Added, but now on no list: ${missing}.`,
              'Added items are now on no list.',
            ),
          getChanges(run, lost, 'add'),
        ),
    },
  },
  liveness: {
    'the lists agree': {
      harm: 'lost',
      // One exchange is enough to merge, and the grace period has room for several.
      mayRecover: () => false,
      findViolation: ({ run, contents, subject }, isPermanent) =>
        contents
          ? null
          : {
              text: `${subject} ${isPermanent ? 'will never agree' : 'still differ'}.`,
              involved: getChanges(run, findUnshared(getPayloads(run.view).map(getItems))),
            },
    },
    'a deletion finds its item': {
      // After losing its disk, a phone has nothing to delete, and then gets the item from its peer again.
      findViolation({ run: { requests, outages, getName }, items }) {
        const deletion = requests.find(
          ({ f, node, value, endedAt, observation }) =>
            f === 'remove' &&
            String(observation?.value) === '' &&
            items?.includes(String(value)) &&
            outages.some(
              (outage) => outage.isDiskLost && outage.node === node && outage.from <= Number(endedAt),
            ),
        );
        return deletion
          ? {
              text: `${getName(deletion.node)} found no ${deletion.value} to delete. Now it is back.`,
              involved: [deletion],
            }
          : null;
      },
    },
  },
  describeProgress: ({ contents, subject }) => (contents ? findFitting(contents) : `${subject} differ.`),
  describeSuccess: ({ contents }) => findFitting(`${contents} No edit was lost.`),
  explain({ run, items, lost: [lost], resurrections: [back] }) {
    const { merge, mutant } = run.view.params;
    const wipe = run.outages.find(({ isDiskLost }) => isDiskLost);
    if (mutant !== 'none') return null;
    if (wipe) return `${run.getName(wipe.node)}’s phone lost its disk, and all that it had stored.`;
    if (merge === 'last writer wins' && (back || lost))
      return `A whole list wins by its timestamp, and that list ${back ? `still had ${back[0]}` : `had no ${lost}`}.`;
    if (back && usesTombstones(merge)) return 'The tombstone had been erased, so an old copy looked new.';
    if (back) return 'A union can’t tell a deleted item from an item that is new.';
    if (!items) return explainDivergence(run, (node) => `${run.getName(node)}’s phone`);
    const [deleted] = getPayloads(run.view)[0]?.removed.map(getItem) ?? [];
    if (!deleted || merge !== 'observed-remove set') return null;
    return items.includes(deleted)
      ? `This ${deleted} has another tag, which no tombstone names.`
      : `A tombstone says that the ${deleted} was deleted, so no merge brings it back.`;
  },
});
