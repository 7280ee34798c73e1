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
import { drawOwner, getFood, type Row } from './phones';

const MAX_DISHES = 3;

const dominates = ({ vector: a = {} }: Cell, { vector: b = {} }: Cell) =>
  Object.entries(b).every(([writer, count]) => (a[writer] ?? 0) >= count);

function getSpeech(run: SceneRun, phone: NodeView): string | null {
  const { own, incoming } = findLastMerge(run, phone) ?? {};
  if (!own || !incoming) return null;
  if (incoming.vector) {
    if (dominates(own, incoming)) return `I’ve seen ${formatStamp(incoming)}`;
    return dominates(incoming, own) ? `${formatStamp(incoming)} dominates` : 'A conflict';
  }
  const [winner, loser] = mergeLatest(own, incoming) === own ? [own, incoming] : [incoming, own];
  return formatStamp(winner) === formatStamp(loser)
    ? `A tie, so ${getOwnerName(getLatestVersion(winner).writer, run)} wins`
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

function getDishes(run: SceneRun, phone: NodeView, initial: string): readonly Row[] {
  const { history, mark } = run;
  const lostPlans = findLostPlans(history, initial);
  const unshared = findUnshared(getCopies(history, initial).map(({ values }) => values.map(String)));
  const plans = (getCells(phone)['']?.versions ?? []).map((version): Row => {
    // A merged cell has one vector for all its siblings, so a version's own vector is in its first write.
    const first = getCellWrites(history).find(({ value }) => isEqual(value.versions, [version]));
    return { text: String(version.value), note: first && formatStamp(first.value) };
  });
  const missing = getEdits(history, [...lostPlans, ...unshared]).flatMap((edit): Row[] => {
    const text = String(edit.value);
    const isLost = lostPlans.includes(text);
    const isShown = isLost
      ? edit.node === getOwner(phone.id, run)?.id
      : mark(edit, false) && !hasReceived(run, phone, text);
    return isShown && !plans.some((plan) => plan.text === text)
      ? [{ text, note: isLost ? 'lost' : 'missed', tone: mark(edit, 'waiting'), isMissing: true, isLost }]
      : [];
  });
  return [...plans.slice(0, MAX_DISHES - Math.min(1, missing.length)), ...missing].slice(0, MAX_DISHES);
}

function drawPhone(run: SceneRun, phone: NodeView, initial: string): Mark[] {
  const { at, pick } = run;
  const node = phone.id;
  const dishes = getDishes(run, phone, initial);
  const pitch = pick(176, 130) / Math.max(2, dishes.length);
  const isDense = dishes.length === MAX_DISHES;
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, pick(-56, -44)), text: run.getName(node), size: pick(18, 15) },
    {
      type: 'text',
      node,
      at: at(node, 0, 10),
      text: dishes.length > 0 ? '' : initial,
      size: pick(18, 16),
      isLight: true,
    },
    ...dishes.flatMap(({ text, note = '', tone, isMissing }, i): Mark[] => {
      const dx = (i - (dishes.length - 1) / 2) * pitch;
      return [
        {
          type: 'glyph',
          node,
          at: at(node, dx, pick(-10, -10)),
          glyph: getFood(text),
          size: isDense ? pick(50, 36) : pick(60, 40),
          count: isMissing ? 0 : 1,
          tone,
        },
        { type: 'text', node, at: at(node, dx, pick(33, 23)), text, size: pick(16, 14), tone, isLight: true },
        {
          type: 'text',
          node,
          at: at(node, dx, pick(57, 44)),
          text: note,
          size: isDense ? pick(16, 14) : pick(20, 16),
          tone: tone ?? 'stored',
        },
      ];
    }),
  ];
  const owner = getOwner(node, run);
  const ownerAt =
    node === 'C'
      ? at(node, pick(-140, -100), pick(36, 34))
      : at(node, node === 'A' ? -30 : 30, pick(126, 96));
  if (owner) marks.push(drawOwner(run, owner.id, dishes, ownerAt, pick(82, 58)));
  const text = getSpeech(run, phone);
  if (!text) return marks;
  const [x] = at(node);
  const place =
    node === 'C'
      ? pick(
          { at: at(node, 106, 40), align: 'start' as const, tail: at(node, 0, 40) },
          { at: [x, 385] as const, tail: at(node) },
        )
      : { at: [pick(x, x < 180 ? 84 : 276), pick(17, 15)] as const, tail: at(node) };
  return [...marks, { type: 'token', node, ...place, text, size: pick(17, 14) }];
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
    : `${phone} now shows ${formatList(plans)}.`;
}

/** Expects the phones A, B and C. */
export const createPlanScene = (initial: string): Scene => ({
  place(pick) {
    const phone = (at: Point): NodePlace => ({ at, shape: 'box', size: pick([184, 156], [134, 124]) });
    return {
      A: phone(pick([100, 120], [70, 100])),
      B: phone(pick([660, 120], [290, 100])),
      C: phone(pick([380, 298], [180, 300])),
    };
  },

  draw: (run) => getRoleNodes(run.view, 'replica').flatMap((phone) => drawPhone(run, phone, initial)),

  drawMessage(message) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if (kind !== 'replicate') return null;
    const { versions } = body.cell;
    return versions.length > 1
      ? { text: formatCount(versions.length, 'plan'), tone: 'stored' }
      : {
          glyph: getFood(String(versions[0]?.value)),
          text: formatStamp(body.cell),
          tone: 'stored',
          size: 17,
        };
  },

  describeEvent: (event) => describeEvent(event, initial),
});
