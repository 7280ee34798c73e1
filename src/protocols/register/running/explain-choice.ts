/** Explains what became of a dinner plan, in at most two sentences. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros, Params } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { getLatestVersion } from '../cell';
import { formatStamp } from '../describe';
import { type Choice, type Comparison, getChooser, getPhoneOwner, type Plan } from './plan';

const getDish = ({ turn }: Plan) => getChooser(turn).dish;
const getName = ({ turn }: Plan) => getChooser(turn).name;
const getVersionNumber = ({ cell }: Plan) => getLatestVersion(cell).versionNumber;
/** A vector is too heavy for a sentence. The lanes have it. */
const formatPlan = (plan: Plan) =>
  plan.cell.vector ? getDish(plan) : `${getDish(plan)} (${formatStamp(plan.cell)})`;
const formatPhone = (phone: string) => `${getPhoneOwner(phone).name}’s phone`;

/** Names one plan with its version, and several without. */
const formatPlans = (plans: readonly Plan[]) =>
  formatList(plans.map(plans.length > 1 ? getDish : formatPlan));

function describeChoice({ plan, seen }: Choice): string {
  const choice = `${getName(plan)} chose ${formatPlan(plan)}`;
  if (seen.length > 1) return `${choice} to end a conflict.`;
  return seen.some((other) => getName(other) !== getName(plan))
    ? `${choice} after seeing ${formatPlans(seen)}.`
    : `${choice}.`;
}

function describeDefeat({ plan }: Choice, { rivals, phone }: Comparison, isErased: boolean): string {
  const rival = rivals[0] as Plan;
  const verb = getVersionNumber(rival) === getVersionNumber(plan) ? 'lost a tie to' : 'lost to';
  const winner = `${getName(rival)}’s ${rival.turn < plan.turn ? 'older' : 'newer'} ${formatPlan(rival)}`;
  const defeat = `${getName(plan)}’s ${formatPlan(plan)} ${verb} ${winner}`;
  return isErased
    ? `${defeat}, and is gone. ${getName(rival)} hadn’t seen ${getName(plan)}’s plan, and nobody was told.`
    : `${defeat} on ${formatPhone(phone)}.`;
}

function describeConflict({ plan }: Choice, { phone, rivals }: Comparison, { merge }: Params): string {
  const leads = [plan, ...rivals].map(
    (other, index) =>
      `${getDish(other)} ${index === 0 ? 'has the higher counter for' : 'for'} ${getChooser(other.turn).phone}`,
  );
  const reason = merge === 'siblings' ? formatList(leads) : 'the numbers are equal';
  return `${formatPhone(phone)} kept it beside ${formatPlans(rivals)}, because ${reason}.`;
}

const DROP_CAUSES: Partial<Record<EntryOf<'dropped'>['reason'], string>> = {
  lost: 'the update was lost',
  cut: 'the link was cut',
  'receiver down': 'that phone was off',
};

function describeMiss({ plan, reached }: Choice, endUs: Micros): string {
  const { sent, end } = plan.updates.find((update) => !reached.has(update.sent.to)) as LoggedMessage;
  const cause =
    end?.type === 'dropped' && end.at < endUs ? DROP_CAUSES[end.reason] : 'the update was too slow';
  return `By the next turn, it hadn’t reached ${formatPhone(sent.to)}, because ${cause}.`;
}

/** Returns the sentences, and the comparison that they are about. */
function describeOutcome(choice: Choice, status: Status, endUs: Micros, params: Params) {
  const { defeat, conflict } = choice;
  const opening = describeChoice(choice);
  if (status === 'right') return { text: `${opening} All three phones then had only this plan.` };
  if (defeat && (status === 'wrong' || !conflict))
    return { text: describeDefeat(choice, defeat, status === 'wrong'), comparison: defeat };
  if (conflict)
    return { text: `${opening} ${describeConflict(choice, conflict, params)}`, comparison: conflict };
  return { text: `${opening} ${describeMiss(choice, endUs)}` };
}

/** @param choice As it was at `endUs`. */
export function explainChoice(choice: Choice, status: Status, endUs: Micros, params: Params): Explanation {
  const { text, comparison } = describeOutcome(choice, status, endUs, params);
  const isDefeat = comparison === choice.defeat;
  const plans = [choice.plan, ...(comparison?.rivals.slice(0, isDefeat ? 1 : undefined) ?? [])];
  const phones = plans.map(({ turn }): string => getChooser(turn).phone);
  // The updates between the rivals show why neither had seen the other's plan, and the rest how the plans met.
  const updates = plans
    .flatMap((plan) => plan.updates)
    .filter(({ sent }) => !comparison || phones.includes(sent.to) || sent.to === comparison.phone);
  const marks: Explanation['marks'][number][] = plans.map((plan) => ({
    node: getChooser(plan.turn).phone,
    at: plan.at,
    label: `${getDish(plan)} ${formatStamp(plan.cell)}`,
    tone: 'stored',
  }));
  if (comparison) {
    const label = isDefeat ? `drops ${getDish(choice.plan)}` : `keeps ${plans.length} plans`;
    if (!updates.includes(comparison.update)) updates.push(comparison.update);
    marks.push({
      node: comparison.phone,
      at: comparison.at,
      label,
      tone: status === 'wrong' ? 'failed' : 'waiting',
    });
  }
  return {
    text,
    entries: listEntries(updates),
    marks,
    omitsRepeats: plans.some((plan) => plan.isResent),
  };
}

export const explainPhoneOff = ({ to, at }: EntryOf<'dropped'>): Explanation => ({
  text: `${formatPhone(to)} was off, so no plan was saved.`,
  entries: [],
  marks: [{ node: to, at, label: 'can’t choose', tone: 'failed' }],
});
