/** Judges a dinner plan, choice by choice. A plan is wrong once it is gone although no person has replaced it. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { type Cell, getLatestVersion } from '../cell';
import type { RegisterMessages, ReplicaRecord } from '../types';
import { explainChoice, explainPhoneOff } from './explain-choice';
import { type Choice, PEOPLE, type Plan } from './plan';

/**
 * `older-wins`: it was erased by a plan that was chosen before it.
 * `sibling`: a phone has kept it beside another plan.
 * `new-conflict`: it replaced siblings, and then became one.
 */
export type PlanTag = Status | 'older-wins' | 'sibling' | 'new-conflict';

export interface PlanFacts {
  /** By phone. */
  readonly copies: Readonly<Record<string, readonly Plan[]>>;
  /** The turns of the plans that were erased since their chooser's last choice. */
  readonly erasedTurns: readonly number[];
  /** How many plans a phone has kept as a sibling. */
  readonly siblingCount: number;
}

const listTurns = ({ versions }: Cell) =>
  versions.flatMap(({ writer, value }) => (writer ? Number(value) : []));
const isUpdate = ({ sent }: LoggedMessage) => sent.kind === 'replicate';
const getSentCell = ({ sent }: LoggedMessage) => (sent.body as unknown as RegisterMessages['replicate']).cell;

function listTags({ plan, seen, defeat, conflict }: Choice, status: Status): PlanTag[] {
  const tags: PlanTag[] = [status];
  if (status === 'wrong' && defeat?.rivals.every(({ turn }) => turn < plan.turn)) tags.push('older-wins');
  if (conflict) tags.push('sibling');
  if (conflict && seen.length > 1) tags.push('new-conflict');
  return tags;
}

export function createPlanJudge(
  params: Params,
  report: (outcome: Outcome<PlanTag>) => void,
): RunningJudge<PlanFacts> {
  /** By turn: the choices whose plan is on a phone or in an update. */
  const choices = new Map<number, Choice>();
  const ledger = new Ledger(() => null);
  let facts: PlanFacts = { copies: {}, erasedTurns: [], siblingCount: 0 };
  let invoked: EntryOf<'invoked'>;
  let latest: Choice | undefined;
  /** The update that a phone is merging, and the plans that the phone had before. */
  let arrival: { readonly update: LoggedMessage; readonly before: readonly Plan[] } | undefined;

  const getCopy = (phone: string) => facts.copies[phone] ?? [];
  const getChoice = (turn: number) => choices.get(turn) as Choice;

  function decide(choice: Choice, status: Status, endUs: Micros): void {
    const { op: id, node, at: startUs } = choice.invoked;
    const tags = listTags(choice, status);
    const then = { ...choice, reached: new Set(choice.reached) };
    choice.status = status;
    report({
      id,
      node,
      startUs,
      endUs,
      status,
      listTags: () => tags,
      explain: () => explainChoice(then, status, endUs, params),
    });
  }

  function addChoice(cell: Cell, phone: string, at: Micros): void {
    const turn = Number(getLatestVersion(cell).value);
    const plan = { turn, cell, at, updates: [], isResent: false };
    const seen = getCopy(phone);
    for (const other of seen) getChoice(other.turn).isReplaced = true;
    latest = { invoked, plan, seen, reached: new Set([phone]), isReplaced: false };
    choices.set(turn, latest);
    facts = { ...facts, erasedTurns: facts.erasedTurns.filter((old) => (turn - old) % PEOPLE.length !== 0) };
  }

  function onSave({ value, node, at }: EntryOf<'persisted'>): void {
    const phone = String(node);
    const cell = (value as unknown as ReplicaRecord).cells[''] as Cell;
    if (!arrival) addChoice(cell, phone, at);
    const copy = listTurns(cell).map((turn) => getChoice(turn).plan);
    facts = { ...facts, copies: { ...facts.copies, [phone]: copy } };
  }

  function onMerged(phone: string, at: Micros): void {
    if (!arrival) return;
    const { update, before } = arrival;
    const kept = getCopy(phone);
    arrival = undefined;
    for (const turn of new Set([...before.map((plan) => plan.turn), ...listTurns(getSentCell(update))])) {
      const choice = getChoice(turn);
      const comparison = { phone, at, update, rivals: kept.filter((plan) => plan !== choice.plan) };
      choice.reached.add(phone);
      if (!kept.includes(choice.plan)) {
        if (!choice.isReplaced) choice.defeat ??= comparison;
      } else if (comparison.rivals.length > (choice.conflict?.rivals.length ?? 0)) {
        if (!choice.conflict) facts = { ...facts, siblingCount: facts.siblingCount + 1 };
        choice.conflict = comparison;
        decide(choice, 'unsynced', at);
      }
    }
    const [only] = kept;
    const isAgreed = PEOPLE.every((person) => getCopy(person.phone).every((plan) => plan === only));
    const choice = only && isAgreed ? getChoice(only.turn) : undefined;
    if (choice?.reached.size === PEOPLE.length && choice.status !== 'right') decide(choice, 'right', at);
    removeGonePlans(at);
  }

  /** An update that is under way can still bring a plan back. */
  function removeGonePlans(at: Micros): void {
    const stored = Object.values(facts.copies).flatMap((copy) => copy.map(({ turn }) => turn));
    const sent = ledger
      .listUnderWay()
      .filter(isUpdate)
      .flatMap((update) => listTurns(getSentCell(update)));
    for (const [turn, choice] of choices) {
      if (stored.includes(turn) || sent.includes(turn)) continue;
      choices.delete(turn);
      if (choice.isReplaced) continue;
      facts = { ...facts, erasedTurns: [...facts.erasedTurns, turn].slice(-PEOPLE.length) };
      decide(choice, 'wrong', at);
    }
  }

  function onUpdate(update: LoggedMessage): void {
    const { end } = update;
    if (!end) {
      for (const { plan } of listTurns(getSentCell(update)).map(getChoice)) {
        if (plan.updates.length < PEOPLE.length - 1) plan.updates.push(update);
        else plan.isResent = true;
      }
      return;
    }
    if (end.type === 'delivered') arrival = { update, before: getCopy(end.to) };
    else removeGonePlans(end.at);
  }

  function onPhoneOff(drop: EntryOf<'dropped'>): void {
    const { op: id, node, at: startUs } = invoked;
    const explain = () => explainPhoneOff(drop);
    report({ id, node, startUs, endUs: drop.at, status: 'error', listTags: () => ['error'], explain });
  }

  function onEntry(entry: Entry): void {
    if (entry.type === 'invoked') {
      if (latest && !latest.status) decide(latest, 'unsynced', entry.at);
      invoked = entry;
    }
    if (entry.type === 'persisted') onSave(entry);
    const message = ledger.read(entry);
    if (message && isUpdate(message)) onUpdate(message);
    // A phone acknowledges each update as soon as it has merged it.
    if (entry.type === 'sent' && entry.kind === 'replicated') onMerged(entry.from, entry.at);
    if (entry.type === 'dropped' && entry.kind === 'choose') onPhoneOff(entry);
  }

  return { onEntry, getFacts: () => facts };
}
