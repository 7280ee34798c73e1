/** The cards of the shopping list and the dinner plan. Each card is a phone, and has the name of its owner. */

import {
  type Card,
  type Display,
  type DisplayRun,
  type Field,
  fields,
  fitMessage,
  type GlyphName,
  type Item,
  list,
  shelf,
  type Thing,
} from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import { getEffects, hasLostDisk } from '#/engine/contracts/spec';
import type { Json, NodeView } from '#/engine/sim';
import { formatCount, formatDuration, formatValue } from '#/engine/text';
import { type Cell, createCell, getLatestVersion, isEqual } from './cell';
import { formatCell } from './describe';
import { findLostItems, findLostPlans, findUnshared, getEdits } from './edit-specs';
import { unionItems } from './edits';
import { getCopies, getOwner, getOwnerName } from './spec-facts';
import { getCells, getCellWrites } from './stored-cells';
import type { RegisterMessages, ReplicaRecord } from './types';

type Version = Cell['versions'][number];

const getPhoneHeader = (node: NodeView, run: DisplayRun): Pick<Card, 'icon' | 'title' | 'role'> => ({
  icon: 'phone',
  title: getOwnerName(node.id, run),
  role: 'phone',
});

const markValue = ({ history, mark }: DisplayRun, value: Json) =>
  mark(getEdits(history, [String(value)]), 'waiting' as const);

const createMessageFormatter =
  (format: (cell: Cell) => string): NonNullable<Display['formatMessage']> =>
  (message) => {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if ('cell' in body) return format(body.cell);
    if ('f' in body && body.f !== 'read') return `${body.f} ${formatValue(body.value)}`;
    return kind === 'replicated' ? 'received' : null;
  };

const getListItems = ({ versions }: Cell): readonly string[] =>
  unionItems(versions.map(({ value }) => value));

export const createListDisplay = (initial: string): Display => ({
  cards: {
    replica(node, run) {
      const { history, params } = run;
      const cell = getCells(node)[''] ?? createCell(initial);
      const lists = getCopies(history, initial).map(({ values }) => unionItems(values));
      const note = hasLostDisk(history, 'replica') ? undefined : 'in the merge';
      const items = [
        ...getListItems(cell).map(
          (text): Item =>
            lists.every((other) => other.includes(text))
              ? { text }
              : { text, note: 'only here', status: markValue(run, text) },
        ),
        ...findLostItems(history, initial).map(
          (item): Item => ({ text: `${item} is lost`, note, status: markValue(run, item) }),
        ),
      ];
      const { writer, versionNumber } = getLatestVersion(cell);
      const isByClock = params.merge === 'last writer wins' && params.versions === 'wall clock';
      const writers = cell.versions.map((version) => getOwnerName(version.writer, run)).join(' and ');
      const value = writer ? `${writers}${isByClock ? `, at ${formatDuration(versionNumber)}` : ''}` : '–';
      return {
        ...getPhoneHeader(node, run),
        width: 232,
        views: [list({ label: 'shopping list', rows: 4, items }), fields([{ label: 'last writer', value }])],
      };
    },
  },
  formatMessage: createMessageFormatter((cell) => {
    const items = getListItems(cell);
    return fitMessage(items.join(', '), formatCount(items.length, 'item'));
  }),
});

const DISHES: Readonly<Record<string, GlyphName>> = { pizza: 'pizza', sushi: 'sushi', tacos: 'taco' };

/** A learner can choose any dish in the lab. */
const getDish = (value: Json): GlyphName => DISHES[String(value)] ?? 'dish';

const formatVector = (vector: NonNullable<Cell['vector']>): string =>
  Object.entries(vector)
    .map(([writer, count]) => `${writer}${count}`)
    .sort()
    .join(' ');

/** A merged cell has one vector for all its siblings, so a version's own vector is in its first disk write. */
function formatVersion(version: Version, { history }: DisplayRun): string {
  const vector = getEffects<ReplicaRecord>(history, 'register')
    .map(({ value }) => value.cells[''])
    .find((cell) => cell && isEqual(cell.versions, [version]))?.vector;
  return vector ? formatVector(vector) : `v${version.versionNumber}`;
}

export const createPlanDisplay = (initial: string): Display => ({
  cards: {
    replica(node, run) {
      const current = getCells(node)['']?.versions ?? [];
      const lostPlans = findLostPlans(run.history, initial);
      const earlier = getCellWrites(node, run.history)
        .flatMap(({ cell }) => cell.versions)
        .filter((version, i, all) => all.findLastIndex(({ value }) => value === version.value) === i)
        .filter((version) => !current.some(({ value }) => value === version.value))
        .reverse();
      const lost = earlier.filter(({ value }) => lostPlans.includes(String(value)));
      const toThing = ({ value }: Version): Thing => ({ glyph: getDish(value), text: formatValue(value) });
      const plans: Thing[] = [
        ...lost.map((version) => ({
          ...toThing(version),
          count: 0,
          note: 'lost',
          status: markValue(run, version.value),
        })),
        ...current.map((version) => ({ ...toThing(version), note: formatVersion(version, run) })),
      ];
      const summary = ((): Field => {
        // A phone that has lost its disk no longer has the plan that its owner chose.
        const ownLoss = getEdits(run.history, lostPlans).find(
          (edit) => edit.node === getOwner(node.id, run)?.id,
        );
        const lostPlan = (lost[0] ?? ownLoss)?.value;
        if (lostPlan)
          return {
            label: '',
            value: `${formatValue(lostPlan)} lost silently`,
            status: markValue(run, lostPlan),
          };
        const lacking = findUnshared(
          getCopies(run.history, initial).map(({ values }) => values.map(String)),
        ).filter((plan) => !current.some(({ value }) => value === plan));
        const missed = getEdits(run.history, lacking).find((edit) => run.mark(edit, false));
        if (missed)
          return {
            label: '',
            value: `lacks ${formatValue(missed.value)}`,
            status: markValue(run, missed.value),
          };
        if (current.length > 1)
          return { label: '', value: `${current.length} are concurrent`, status: 'waiting' };
        return { label: 'plan', value: current[0] ? formatValue(current[0].value) : 'none yet' };
      })();
      return {
        ...getPhoneHeader(node, run),
        width: 190,
        narrowWidth: 170,
        views: [
          shelf({
            columns: 3,
            hasNotes: true,
            items: plans.length > 0 ? plans : [{ glyph: 'dish', count: 0, text: '' }],
          }),
          fields([summary]),
        ],
      };
    },
  },
  formatMessage: createMessageFormatter((cell) => {
    if (cell.versions.length > 1) return formatCount(cell.versions.length, 'plan');
    return `${formatCell(cell)} ${formatVector(cell.vector ?? {}) || `v${getLatestVersion(cell).versionNumber}`}`;
  }),
});
