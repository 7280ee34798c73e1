/** A shopping list on two phones, which Kim and Sam keep editing. Its designs differ in `merge`, `resends` and `keepsTombstones`. */

import { range } from 'd3-array';
import type { Mark, SceneRun } from '#/engine/contracts';
import { createLossSlider, setDelay } from '#/engine/running/network-sliders';
import type { Action, Request, RunningSystem } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatCount } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { drawList, LIST_SCENE_SIZE, type ListItem, placePhones } from '../../register/scenes/phones';
import { CORRECT_PARAMS } from '../mutants';
import { usesTombstones } from '../payload';
import crdts from '../scenarios/crdts';
import { describeEdit, getOwnerName } from './explain-edit';
import { GAP_US, INITIAL_LIST, type ListFacts, ListJudge, type ListTag } from './list-judge';
import { OTHER_PHONE, OWNERS, PHONES, type Phone, phonesModule } from './phones-protocol';

const RESEND_MS = 1800;
const PARAMS = { versions: 'wall clock', resendUs: RESEND_MS * ms };
const MINUTE_US = 60 * second;
const PHONE_LINKS = [PHONES];
/** In the order of a drawn list. Only a learner edits the flour. */
const ITEMS = ['flour', 'cheese', 'pizza', 'ham', 'sushi'];

const add = (node: string, value: string): Request => ({ node, op: { f: 'add', value } });
const remove = (node: string, value: string): Request => ({ node, op: { f: 'remove', value } });

/** Each edits only their own items, and twice in a row: in strict turns, slow lists would always be ignored. */
const SCRIPT = [
  add('kim', 'pizza'),
  remove('kim', 'cheese'),
  add('sam', 'sushi'),
  remove('sam', 'ham'),
  add('kim', 'cheese'),
  remove('kim', 'pizza'),
  add('sam', 'ham'),
  remove('sam', 'sushi'),
];

/** Spaces the edits evenly, and goes on in the script where it was when the rate changed. */
function listEdits(gap: number, editsPerMinute: number, count: number): Request[] {
  const countBefore = (index: number) => Math.ceil((index * GAP_US * editsPerMinute) / MINUTE_US);
  return range(countBefore(gap), countBefore(gap + 1)).map((slot, index) => ({
    ...(SCRIPT[(count + index) % SCRIPT.length] as Request),
    afterUs: Math.floor((slot * MINUTE_US) / editsPerMinute) - gap * GAP_US,
  }));
}

const createAction = (label: string, request: Request): Action<ListFacts> => ({ label, requests: [request] });

/** Deletes first, because a phone skips the addition of an item that it has. That would race with no deletion. */
const createReAddition = (phone: Phone): Action<ListFacts> => ({
  label: `${getOwnerName(phone)} re-adds flour`,
  requests: [remove(OWNERS[phone], 'flour'), add(OWNERS[phone], 'flour')],
});

const formatSeconds = (durationMs: number): string => `${durationMs / 1000} s`;

const listDifferences = ({ K, S }: ListFacts): string[] =>
  ITEMS.filter((item) => K.items.includes(item) !== S.items.includes(item));

const isOverdue = ({ K, S }: ListFacts, item: string): boolean =>
  K.overdue.includes(item) || S.overdue.includes(item);

function listRows(facts: ListFacts, phone: Phone): ListItem[] {
  const { items, undone } = facts[phone];
  return ITEMS.flatMap((text): ListItem[] => {
    const isThere = items.includes(text);
    if (undone.some(({ item, f }) => item === text && isThere !== (f === 'add')))
      return [
        { text, note: isThere ? 'is back' : 'lost', tone: 'failed', isMissing: !isThere, isUndone: true },
      ];
    if (!isThere) return [];
    // An edit whose first list is on its way gets no note, or every edit would flash one.
    const isOnlyHere = !facts[OTHER_PHONE[phone]].items.includes(text) && isOverdue(facts, text);
    return [isOnlyHere ? { text, note: 'only here', tone: 'waiting' } : { text }];
  });
}

function getSpeech({ lastAttempt: attempt }: ListFacts, phone: Phone): string | null {
  if (attempt?.phone !== phone || attempt.entry.type === 'dropped') return null;
  if (attempt.isSaved) return describeEdit(attempt);
  return attempt.f === 'add' ? `Already has ${attempt.item}` : `No ${attempt.item} to delete`;
}

const drawPhone = (facts: ListFacts, run: SceneRun, phone: Phone, stamp = ''): Mark[] =>
  drawList(run, phone, {
    owner: OWNERS[phone],
    title: run.getName(phone),
    stamp,
    rows: listRows(facts, phone),
    speech: getSpeech(facts, phone),
  });

const scenario = {
  ...crdts,
  nodes: PHONES.flatMap((id) => [
    { id, role: 'replica', label: `${getOwnerName(id)}’s phone` },
    { id: OWNERS[id], role: 'owner', label: getOwnerName(id), host: id },
  ]),
  links: [PHONES, ...PHONES.map((id) => [OWNERS[id], id] as const)].map(([a, b]) =>
    link(a, b, constantLatency(0)),
  ),
  params: PARAMS,
  durable: { K: { list: INITIAL_LIST }, S: { list: INITIAL_LIST } },
  playbackUsPerSecond: second,
  workload: [],
  script: [],
  knobs: [],
} as typeof crdts as Scenario;

export const shoppingList: RunningSystem<ListFacts, ListTag> = {
  module: phonesModule,
  scenario,
  scene: {
    size: LIST_SCENE_SIZE,
    place: () => placePhones(...PHONES),
    draw: (facts, run) => PHONES.flatMap((phone) => drawPhone(facts, run, phone)),
    drawMessage({ kind }) {
      if (kind === 'edit') return null;
      // A reply is a dot, because a slow link holds many of them.
      return kind === 'list' ? { text: 'list', tone: 'stored', look: 'solid', size: 14 } : { tone: 'stored' };
    },
  },
  lanes: [OWNERS.K, ...PHONES, OWNERS.S],
  nameMessage: ({ kind }) => (kind === 'list' ? 'list' : 'reply'),
  clientGroups: PHONES.map((id) => ({ label: getOwnerName(id), nodes: [OWNERS[id]] })),
  statusNames: {
    right: 'on both phones',
    unsynced: 'only on one phone',
    error: 'edit without effect',
    wrong: 'edit undone',
  },
  gapUs: GAP_US,
  recentCount: 3,
  getRequests: (index, { edits = 0 }, count) => listEdits(index, edits, count),
  gauges: {
    differences: {
      read(facts) {
        const items = listDifferences(facts);
        const tone = items.some((item) => isOverdue(facts, item)) ? 'waiting' : 'plain';
        return { value: items.length, text: String(items.length), tone };
      },
    },
    resends: {
      isTotal: true,
      read: ({ resendCount }) => ({ value: resendCount, text: String(resendCount), tone: 'plain' }),
    },
  },
  actions: {
    'kim-deletes': createAction('Kim deletes flour', remove('kim', 'flour')),
    'sam-deletes': createAction('Sam deletes flour', remove('sam', 'flour')),
    'sam-re-adds': createReAddition('S'),
    'kim-re-adds': createReAddition('K'),
  },
  sliders: {
    delay: {
      label: 'Link delay',
      min: 250,
      max: 3000,
      step: 250,
      defaultValue: 500,
      format: formatSeconds,
      getCommands: (delayMs) => [setDelay(PHONE_LINKS, delayMs)],
      describeLimit: ({ delay = 0 }) => ({
        text: `A list and its reply take ${formatSeconds(2 * delay)}. Resends start after ${formatSeconds(RESEND_MS)}.`,
        isCrossed: 2 * delay >= RESEND_MS,
      }),
    },
    edits: {
      label: 'Edits per minute',
      isSetting: true,
      min: 0,
      // With more, a slow link would keep the last writer from ever merging, and its row would count no harm.
      max: 30,
      step: 10,
      defaultValue: 30,
      format: String,
      getCommands: (value) => [{ verb: 'set', param: 'editsPerMinute', value }],
    },
    loss: createLossSlider(PHONE_LINKS),
  },
  crashable: { K: [72, -68], S: [-72, -68] },
  cuttable: PHONE_LINKS,
  createJudge: (params, report) => new ListJudge({ ...CORRECT_PARAMS, ...PARAMS, ...params }, report),
};

function drawWithTombstones(facts: ListFacts, run: SceneRun, phone: Phone): Mark[] {
  const stamp = usesTombstones(run.params.merge) ? formatCount(facts[phone].tombstoneCount, 'tombstone') : '';
  return drawPhone(facts, run, phone, stamp);
}

/** The same list, which also counts its tombstones. */
export const listWithTombstones: RunningSystem<ListFacts, ListTag> = {
  ...shoppingList,
  scene: {
    ...shoppingList.scene,
    draw: (facts, run) => PHONES.flatMap((phone) => drawWithTombstones(facts, run, phone)),
  },
  gauges: {
    tombstones: {
      read({ K, S }) {
        const value = K.tombstoneCount + S.tombstoneCount;
        return { value, text: String(value), tone: 'plain' };
      },
    },
  },
  actions: {
    'sam-re-adds': createReAddition('S'),
    'kim-deletes': createAction('Kim deletes flour', remove('kim', 'flour')),
  },
};
