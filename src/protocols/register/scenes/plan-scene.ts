/** The scene of a dinner plan on three phones: each phone's dishes with their versions, and how it compared them. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { type Cell, getLatestVersion, isEqual, mergeLatest } from '../cell';
import { formatStamp } from '../describe';
import { findLostPlans, findUnshared, getEdits } from '../edit-specs';
import { getCopies, getOwner, getOwnerName } from '../spec-facts';
import { getCells, getCellWrites } from '../stored-cells';
import type { RegisterMessages } from '../types';
import { getCopyChange } from './events';
import { findLastMerge } from './find-last-merge';
import { drawOwner, getFood, type ListItem } from './phones';

const MAX_DISHES = 3;

const dominates = ({ vector: a = {} }: Cell, { vector: b = {} }: Cell) =>
  Object.entries(b).every(([writer, count]) => (a[writer] ?? 0) >= count);

function getSpeech(run: SceneRun, phone: NodeView): string | null {
  const { own, incoming } = findLastMerge(run, phone) ?? {};
  if (!own || !incoming || run.params.merge === 'keep all') return null;
  if (incoming.vector) {
    if (dominates(own, incoming)) return 'Nothing new';
    return dominates(incoming, own) ? `${formatStamp(incoming)} dominates` : 'Conflict';
  }
  const [winner, loser] = mergeLatest(own, incoming) === own ? [own, incoming] : [incoming, own];
  const survivors =
    run.params.merge === 'keep ties'
      ? 'both stay'
      : `${getOwnerName(getLatestVersion(winner).writer, run)} wins`;
  return getLatestVersion(winner).versionNumber === getLatestVersion(loser).versionNumber
    ? `A tie, so ${survivors}`
    : `${formatStamp(winner)} beats ${formatStamp(loser)}`;
}

/** Whether a plan has reached a phone since it last lost its disk. */
function hasReceived(run: SceneRun, { id }: NodeView, plan: string): boolean {
  const last = run.getRecentEntries(run.now).findLast((entry) => {
    if (entry.node !== id) return false;
    if (entry.type !== 'delivered') return entry.type === 'crashed' && entry.disk === 'lost';
    const { body } = asMessage<RegisterMessages>(entry);
    return 'cell' in body
      ? body.cell.versions.some(({ value }) => value === plan)
      : 'f' in body && body.value === plan;
  });
  return last?.type === 'delivered';
}

function getDishes(run: SceneRun, phone: NodeView, initial: string): readonly ListItem[] {
  const { history, mark } = run;
  const lostPlans = findLostPlans(history, initial);
  const unshared = findUnshared(getCopies(history, initial).map(({ values }) => values.map(String)));
  const plans = (getCells(phone)['']?.versions ?? []).map((version): ListItem => {
    // A merged cell has one vector for all its siblings, so a version's own vector is in its first write.
    const first = getCellWrites(history).find(({ value }) => isEqual(value.versions, [version]));
    return {
      text: String(version.value),
      note: formatStamp(first?.value ?? { versions: [version] }),
    };
  });
  const missing = getEdits(history, [...lostPlans, ...unshared]).flatMap((edit): ListItem[] => {
    const text = String(edit.value);
    const isLost = lostPlans.includes(text);
    const isShown = isLost
      ? edit.node === getOwner(phone.id, run)?.id
      : mark(edit, false) && !hasReceived(run, phone, text);
    return isShown && !plans.some((plan) => plan.text === text)
      ? [
          {
            text,
            note: isLost ? 'lost' : 'missed',
            tone: mark(edit, 'plain'),
            isMissing: true,
            isUndone: isLost,
          },
        ]
      : [];
  });
  return [...plans.slice(0, MAX_DISHES - Math.min(1, missing.length)), ...missing].slice(0, MAX_DISHES);
}

function drawPhone(run: SceneRun, phone: NodeView, initial: string): Mark[] {
  const { at } = run;
  const node = phone.id;
  const dishes = getDishes(run, phone, initial);
  const pitch = 51 / Math.max(2, dishes.length);
  const label = { type: 'text', node, size: 15 } as const;
  const marks: Mark[] = [
    { ...label, at: at(node, 0, -24), text: run.getName(node) },
    { ...label, at: at(node, 0, 10), text: dishes.length > 0 ? '' : initial, isLight: true },
    ...dishes.flatMap(({ text, note = '', tone, isMissing }, i): Mark[] => {
      const dy = 10 + (i - (dishes.length - 1) / 2) * pitch;
      return [
        {
          type: 'glyph',
          node,
          at: at(node, -57, dy),
          glyph: getFood(text),
          size: pitch - 1,
          count: isMissing ? 0 : 1,
          tone: isMissing ? tone : undefined,
        },
        { ...label, at: at(node, -40, dy), align: 'start', text, tone, isLight: true },
        { ...label, at: at(node, 68, dy), align: 'end', text: note, tone: tone ?? 'stored' },
      ];
    }),
  ];
  const owner = getOwner(node, run);
  const side = node === 'B' ? 1 : -1;
  const ownerAt = node === 'C' ? at(node, 102, -4) : at(node, 56 * side, 62);
  if (owner) marks.push(...drawOwner(run, owner.id, dishes, ownerAt));
  // The phone at the bottom has no room for a bubble.
  const text = node !== 'C' && getSpeech(run, phone);
  if (!text) return marks;
  const align = node === 'A' ? 'start' : 'end';
  return [
    ...marks,
    { ...label, type: 'token', at: at(node, 77 * side, -55), align, tail: at(node), text, height: 22 },
  ];
}

const getPlans = ({ versions }: Cell) =>
  versions.flatMap(({ writer, value }) => (writer ? String(value) : []));

function describeEvent(event: SceneEvent, initial: string): string | null {
  const { trigger, getName } = event;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<RegisterMessages>(trigger);
  const phone = getName(trigger.to);
  const [before, after] = getCopyChange(event, initial);
  const plans = getPlans(after);
  if ('f' in body) return `${phone} saves ${formatList(plans)} with the version ${formatStamp(after)}.`;
  if (kind !== 'replicate' || !body.cell.vector) return null;
  const stamp = formatStamp(body.cell);
  if (isEqual(before, after)) return `${phone} changes nothing: its version already includes ${stamp}.`;
  const replaced = getPlans(before).filter((plan) => !plans.includes(plan));
  if (replaced.length > 0)
    return `${phone} drops ${formatList(replaced)}, which the new version ${stamp} replaces.`;
  return plans.length > 1
    ? `${phone} keeps ${formatList(plans)}: no version includes another.`
    : `${phone} receives ${formatList(plans)}.`;
}

/**
 * Expects the phones A, B and C.
 * Two messages that wait on one link need a height of about 320, and a wide flag beside C a width of 430.
 */
export const createPlanScene = (initial: string, [width, height]: Point): Scene => ({
  size: [width, height],
  maxBend: 4,

  place() {
    const phone = (at: Point): NodePlace => ({ at, shape: 'box', size: [156, 76] });
    return { A: phone([81, 67]), B: phone([width - 81, 67]), C: phone([width / 2, height - 39]) };
  },

  draw: (run) => getRoleNodes(run.view, 'replica').flatMap((phone) => drawPhone(run, phone, initial)),

  drawMessage(message) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if (kind !== 'replicate') return null;
    const { versions } = body.cell;
    return versions.length > 1
      ? { text: formatCount(versions.length, 'plan') }
      : {
          glyph: getFood(String(versions[0]?.value)),
          text: formatStamp(body.cell),
          tone: 'stored',
          size: 17,
        };
  },

  describeEvent: (event) => describeEvent(event, initial),
});
