/** Says what became of an edit of the shopping list. Every cause is read from the lists that carried it. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Params } from '#/engine/sim';
import { capitalize, formatDuration, formatTimes } from '#/engine/text';
import type { Edit, EditAttempt, Fate, SentList } from './edit';
import { OTHER_PHONE, OWNERS, type Phone } from './phones-protocol';

type LaneMark = Explanation['marks'][number];

export const getOwnerName = (phone: Phone): string => capitalize(OWNERS[phone]);

export const describeEdit = ({ phone, f, item }: EditAttempt): string =>
  `${getOwnerName(phone)} ${f === 'add' ? 'added' : 'deleted'} ${item}`;

const getNames = ({ phone }: EditAttempt) => ({
  name: getOwnerName(phone),
  other: getOwnerName(OTHER_PHONE[phone]),
  their: phone === 'K' ? 'her' : 'his',
});

const getEnd = ({ end }: SentList) => end as NonNullable<SentList['end']>;

const markEdit = ({ phone, entry, f, item }: EditAttempt): LaneMark => ({
  node: phone,
  at: entry.at,
  label: `${f === 'add' ? 'adds' : 'deletes'} ${item}`,
  tone: 'plain',
});

const markItem = (node: Phone, at: number, item: string, isThere: boolean): LaneMark => ({
  node,
  at,
  label: `${isThere ? 'has' : 'no'} ${item}`,
  tone: 'stored',
});

const markEnd = (list: SentList, label: string, tone: LaneMark['tone']): LaneMark => ({
  node: list.sent.to,
  at: getEnd(list).at,
  label,
  tone,
});

const markStart = (edit: Edit): LaneMark[] => [
  markEdit(edit),
  markItem(OTHER_PHONE[edit.phone], edit.entry.at, edit.item, edit.otherHadItem),
];

/** Says why an edit's first list hadn't brought it to the other phone, up to an entry. */
function describeFirstList(edit: Edit, untilId = Infinity): string {
  const { other } = getNames(edit);
  const end = edit.first?.end;
  if (!end || end.id > untilId) return 'was still on its way';
  if (end.type === 'delivered') return `was ignored, because ${other}’s list was changed later`;
  if (end.reason === 'cut') return 'was stopped by the cut';
  return end.reason === 'receiver down' ? `came while ${other}’s phone was down` : 'was lost';
}

function describeCarrier(edit: Edit, { subject: reason }: SentList): string {
  const { name, other, their } = getNames(edit);
  switch (reason) {
    case 'edit':
      return `A later edit by ${name} sent ${their} whole list again.`;
    case 'resend':
      return `${name}’s phone had no confirmation, so it resent its list ${formatTimes(edit.resendCount)}.`;
    case 'reply':
      return `Then a list from ${other} arrived, and ${name}’s phone replied with its whole list.`;
    case 'restart':
      return `${name}’s phone sent its list again after a restart.`;
  }
}

function explainArrival(edit: Edit, list: SentList, isOutdated: boolean): Explanation {
  const { other, their } = getNames(edit);
  const end = getEnd(list);
  const company = isOutdated ? `, together with a later edit of the ${edit.item}` : '';
  const arrival = `The edit reached ${other}’s phone after ${formatDuration(end.at - edit.entry.at)}${company}.`;
  return {
    text:
      list === edit.first
        ? `${describeEdit(edit)}, and ${their} phone sent its whole list. ${arrival}`
        : `${describeEdit(edit)}, but ${their} list ${describeFirstList(edit, end.id)}. ${describeCarrier(edit, list)} ${arrival}`,
    entries: listEntries([edit.first, list]),
    marks: [...markStart(edit), markEnd(list, 'has the edit', 'ok')],
  };
}

function explainWait(edit: Edit, fate: Fate, { resends, resendUs }: Params): Explanation {
  const { name, other, their } = getNames(edit);
  const outlook = resends
    ? `A phone resends its list after ${formatDuration(Number(resendUs))} without a confirmation.`
    : 'A phone doesn’t resend, so the edit must wait for a later list.';
  const isStuck = fate.type === 'stuck';
  const ending = isStuck ? [markItem(OTHER_PHONE[edit.phone], fate.atUs, edit.item, edit.f !== 'add')] : [];
  const rest = isStuck
    ? `Only a later list could bring that edit to ${other}, and the edits had stopped. So the lists stay different until the next edit or restart, although the link is up.`
    : `So far, only ${name}’s phone knows of this edit. ${outlook}`;
  return {
    text: `${describeEdit(edit)}, but ${their} list ${describeFirstList(edit)}. ${rest}`,
    entries: listEntries([edit.first]),
    marks: [...markStart(edit), ...ending],
  };
}

function explainReplacement(edit: Edit, list: SentList, isHarm: boolean): Explanation {
  const { name, other, their } = getNames(edit);
  const { f, item } = edit;
  const later = edit.laterEdit as EditAttempt;
  const waitUs = later.entry.at - edit.entry.at;
  const conflict = `${describeEdit(edit)}, but ${their} list ${describeFirstList(edit, later.entry.id)}. So ${formatDuration(waitUs)} later, ${other} edited a list without that change.`;
  const replacement = `The last writer wins: ${other}’s list replaced ${name}’s`;
  const harm = f === 'add' ? `the ${item} vanished` : `the ${item} came back`;
  const luck = edit.isSuperseded
    ? `${name} had already ${f === 'add' ? 'deleted' : 'added'} the ${item} again`
    : `by luck it ${f === 'add' ? 'had' : 'lacked'} the ${item} too`;
  const harmMark = markEnd(list, `${item} ${f === 'add' ? 'lost' : 'is back'}`, 'harm');
  return {
    text: `${conflict} ${replacement}, ${isHarm ? `and ${harm}` : `but ${luck}`}.`,
    entries: listEntries([edit.first, list]),
    marks: [...markStart(edit), markEdit(later), isHarm ? harmMark : markEnd(list, 'replaced', 'plain')],
  };
}

function explainAddWin(edit: Edit, list: SentList, addition: EditAttempt): Explanation {
  const { name, other, their } = getNames(edit);
  const { item } = edit;
  const isBack = list.sent.to === edit.phone;
  const result = isBack ? `came back on ${name}’s phone` : `stayed on ${other}’s phone`;
  return {
    text: `${describeEdit(edit)}, but ${their} phone hadn’t seen ${other}’s new addition of ${item}. A deletion removes only the additions that its phone has seen, so the ${item} ${result}. That is the price of never losing an addition.`,
    entries: listEntries([edit.first, list]),
    marks: [
      markEdit(edit),
      markEdit(addition),
      markEnd(list, `${item} ${isBack ? 'is back' : 'stays'}`, 'harm'),
    ],
  };
}

function explainReturn(edit: Edit, list: SentList): Explanation {
  const { item } = edit;
  const { other, their } = getNames(edit);
  const owner = list.sent.to === edit.phone ? their : `${other}’s`;
  return {
    text: `${describeEdit(edit)}, and ${owner} phone erased the tombstone. Then an older list from ${getOwnerName(list.sent.from as Phone)} arrived late. It still had that ${item}, so the ${item} looked new.`,
    entries: listEntries([edit.first, list]),
    marks: [markEdit(edit), markEnd(list, `${item} is back`, 'harm')],
  };
}

function explainFate(edit: Edit, fate: Fate, params: Params): Explanation {
  switch (fate.type) {
    case 'arrived':
      return explainArrival(edit, fate.list, fate.isOutdated);
    case 'waiting':
    case 'stuck':
      return explainWait(edit, fate, params);
    case 'replaced':
      return explainReplacement(edit, fate.list, fate.isHarm);
    case 'returned':
      return explainReturn(edit, fate.list);
    case 'add won':
      return explainAddWin(edit, fate.list, fate.addition);
  }
}

export function explainEdit(edit: Edit, fate: Fate, params: Params): Explanation {
  const drawsResend = 'list' in fate && fate.list.subject === 'resend' && fate.list.sent.from === edit.phone;
  return { ...explainFate(edit, fate, params), omitsRepeats: edit.resendCount > Number(drawsResend) };
}

export function explainSkippedEdit(attempt: EditAttempt): Explanation {
  const { phone, entry, f, item } = attempt;
  const { name, their } = getNames(attempt);
  const isDown = entry.type === 'dropped';
  const reason = isDown ? 'phone was down' : `list ${f === 'add' ? 'already had' : 'had no'} ${item}`;
  return {
    text: `${name} wanted to ${f === 'add' ? 'add' : 'delete'} ${item}, but ${their} ${reason}. So nothing was changed or sent.`,
    entries: [],
    marks: [
      isDown
        ? { node: phone, at: entry.at, label: 'down', tone: 'waiting' }
        : markItem(phone, entry.at, item, f === 'add'),
    ],
  };
}
