/**
 * The specs of the shopping list and the dinner plan: no confirmed edit is lost, and the copies converge. A
 * loss is only final at the end of the run, because a replica may still receive the edit.
 */

import { defineSpec, type RunSnapshot } from '#/engine/contracts/spec';
import { capitalize, formatList } from '#/engine/text';
import { unionItems } from './edits';
import {
  explainBlockedUpdate,
  explainDivergence,
  explainLostItem,
  explainLostPlan,
  explainMissingUpdate,
  explainUnanswered,
} from './explain-edits';
import {
  describeFailures,
  findFitting,
  formatClients,
  getCopies,
  getExecutedCalls,
  getOwnerName,
  isAnswered,
  toViolation,
} from './spec-facts';

const getConfirmedEdits = ({ requests }: RunSnapshot) =>
  requests.filter((request) => request.f !== 'read' && isAnswered(request));

/** Returns the edits that added or chose one of these values. */
export const getEdits = ({ requests }: RunSnapshot, values: readonly string[]) =>
  requests.filter(({ id, f, value }) => id !== null && f !== 'read' && values.includes(String(value)));

/** Returns the values that some copies have and others lack. */
export const findUnshared = (copies: readonly (readonly string[])[]): readonly string[] =>
  [...new Set(copies.flat())].filter((value) => copies.some((copy) => !copy.includes(value)));

const haveSameItems = (lists: readonly (readonly string[])[]): boolean =>
  new Set(lists.map((items) => items.toSorted().join())).size === 1;

/** Returns the confirmed items that are on no list. */
export function findLostItems(run: RunSnapshot, initial: string): readonly string[] {
  const stored = getCopies(run, initial).flatMap(({ values }) => unionItems(values));
  const added = getConfirmedEdits(run).map(({ value }) => String(value));
  return [...new Set(added)].filter((item) => !stored.includes(item));
}

export const createListSpec = (initial: string) =>
  defineSpec({
    requests: { noun: ['change', 'changes'] },
    measure(run) {
      const lists = getCopies(run, initial).map(({ values }) => unionItems(values));
      const lost = findLostItems(run, initial);
      const isPair = lists.length === 2;
      return {
        run,
        added: getConfirmedEdits(run).length,
        lost,
        lostCount: lost.length,
        /** The items on every list, sorted. Null while the lists differ. */
        items: haveSameItems(lists) ? lists[0]?.toSorted() : null,
        missing: lost.join(', '),
        lostEdits: getEdits(run, lost).filter(isAnswered),
        unsharedEdits: getEdits(run, findUnshared(lists)),
        subject: isPair ? 'The two lists' : 'The lists',
        /** Null while the lists differ. */
        contents: haveSameItems(lists)
          ? `${isPair ? 'Both' : 'All'} lists say ${lists[0]?.join(', ')}.`
          : null,
      };
    },
    safety: {
      'nothing added gets lost': {
        findViolation: ({ run, contents, missing, lostEdits }) =>
          toViolation(
            run.hasEnded &&
              missing &&
              findFitting(
                contents && `${contents} Missing: ${missing}.`,
                `Saved, but now on no list: ${missing}.`,
                'Saved items are now on no list.',
              ),
            lostEdits,
          ),
      },
    },
    liveness: {
      'the lists agree': {
        harm: 'lost',
        findViolation: ({ contents, subject, unsharedEdits }, isPermanent) =>
          toViolation(
            !contents && `${subject} ${isPermanent ? 'will never agree' : 'still differ'}.`,
            unsharedEdits,
          ),
      },
      'every change is confirmed': {
        findViolation({ run, contents }) {
          const failures = describeFailures(run);
          return toViolation(
            failures && findFitting(contents && `${contents} ${failures}`, failures),
            run.shortfall,
          );
        },
      },
    },
    describeProgress: ({ contents, missing, subject }) =>
      contents ? findFitting(missing && `${contents} Missing: ${missing}.`, contents) : `${subject} differ.`,
    describeSuccess: ({ run, contents, subject }) =>
      findFitting(
        run.abandoned.length > 0 && contents,
        `${contents} Nothing is missing.`,
        `${subject} agree. Nothing is missing.`,
      ),
    explain({ run, lost: [item], items, added }) {
      if (item) return explainLostItem(run, item);
      if (!items) return explainDivergence(run);
      if (run.shortfall.length > 0 || added < 2) return explainUnanswered(run);
      return run.view.params.merge === 'siblings'
        ? 'A union keeps every item of both lists.'
        : 'The last writer had already seen the other items.';
    },
  });

/** Says which phones have which plans: "Ann and Cem have pizza. Bob has sushi." */
function describeCopies(copies: ReturnType<typeof getCopies>, run: RunSnapshot): string {
  const getPlans = ({ values }: (typeof copies)[number]) => formatList(values.map(String));
  return [...new Set(copies.map(getPlans))]
    .map((plans) => {
      const names = copies.filter((copy) => getPlans(copy) === plans).map(({ id }) => getOwnerName(id, run));
      return `${formatList(names)} ${names.length === 1 ? 'has' : 'have'} ${plans}.`;
    })
    .join(' ');
}

/** A choice returns the plans that it replaced, whether or not its client got the answer. */
const getExecutedChoices = (run: RunSnapshot) =>
  [...getExecutedCalls(run)].flatMap(([id, result]) => {
    const request = run.requests.find((other) => other.id === id);
    return request
      ? [{ ...request, plan: String(request.value), replaced: [result].flat().map(String) }]
      : [];
  });

/** Returns the confirmed plans that are on no phone, although no later choice has seen and replaced them. */
export function findLostPlans(run: RunSnapshot, initial: string): readonly string[] {
  const stored = getCopies(run, initial).flatMap(({ values }) => values.map(String));
  const executed = getExecutedChoices(run);
  const isReplacedAfter = (plan: string, index: number) =>
    executed.slice(index + 1).some(({ replaced }) => replaced.includes(plan));
  return executed
    .filter((choice, i) => isAnswered(choice) && !isReplacedAfter(choice.plan, i))
    .flatMap(({ plan }) => (stored.includes(plan) ? [] : [plan]));
}

export function createPlanSpec(initial: string) {
  function measure(run: RunSnapshot) {
    const copies = getCopies(run, initial);
    const stored = copies.map(({ values }) => values.map(String));
    const plans = haveSameItems(stored) ? (stored[0] ?? []) : [];
    const lost = findLostPlans(run, initial);
    const choices = getConfirmedEdits(run);
    return {
      run,
      copies,
      /** Empty while the phones differ. */
      agreedPlans: plans,
      plans: plans.length,
      lost: [...new Set(lost)],
      lostCount: lost.length,
      unsharedEdits: getEdits(run, findUnshared(stored)),
      /** Milliseconds from the first choice to the last. */
      gapMs: ((choices.at(-1)?.startedAt ?? 0) - (choices[0]?.startedAt ?? 0)) / 1000,
      lastChoice: getExecutedChoices(run).findLast(({ plan }) => plans.includes(plan)),
    };
  }
  type Facts = ReturnType<typeof measure>;

  function describePlans({ agreedPlans: plans }: Facts): string | null {
    if (plans.length > 1) return `All phones show ${plans.length} plans: ${formatList(plans)}.`;
    if (plans.length === 0) return null;
    return plans[0] === initial ? 'No phone has a plan.' : `The plan is ${plans[0]}.`;
  }

  function describeLoss(facts: Facts): string | null {
    if (facts.lost.length === 0) return null;
    const gone = `${capitalize(formatList(facts.lost))} ${facts.lost.length === 1 ? 'is' : 'are'} gone`;
    const plans = describePlans(facts);
    return findFitting(
      plans && `${plans} ${gone}, and nobody was told.`,
      plans && `${plans} ${gone}.`,
      `${gone}, and nobody was told.`,
      'Several plans are gone, and nobody was told.',
    );
  }

  function describeAgreement(facts: Facts): string | null {
    const { run, lastChoice, plans } = facts;
    const replaced =
      lastChoice?.replaced.filter((plan) => plan !== initial && plan !== lastChoice.plan) ?? [];
    return findFitting(
      plans === 1 &&
        lastChoice &&
        replaced.length > 0 &&
        `${describePlans(facts)} ${formatClients(run, [lastChoice])} chose to replace ${formatList(replaced)}.`,
      describePlans(facts),
    );
  }

  return defineSpec({
    requests: { noun: ['choice', 'choices'] },
    measure,
    safety: {
      'a plan is only replaced knowingly': {
        label: 'a plan is seen before it is replaced',
        findViolation: (facts) =>
          toViolation(
            facts.run.hasEnded && describeLoss(facts),
            getEdits(facts.run, facts.lost).filter(isAnswered),
          ),
      },
    },
    liveness: {
      'the phones agree': {
        // Each plan still exists on some phone, so nothing is lost.
        harm: 'stuck',
        findViolation({ run, plans, copies, unsharedEdits }, isPermanent) {
          if (plans > 0) return null;
          const summary = isPermanent
            ? 'The phones will never agree: an update never arrives.'
            : 'The phones disagree.';
          const text = findFitting(
            `${summary} ${describeCopies(copies, run)}`,
            !isPermanent && describeCopies(copies, run),
            summary,
          );
          return toViolation(text, unsharedEdits);
        },
      },
      'every choice is confirmed': {
        findViolation(facts) {
          const [plans, failures] = [describePlans(facts), describeFailures(facts.run)];
          return toViolation(
            failures && findFitting(plans && `${plans} ${failures}`, failures),
            facts.run.shortfall,
          );
        },
      },
    },
    describeProgress(facts) {
      if (facts.run.requests.length === 0) return 'Nobody has made a plan yet.';
      if (facts.plans === 0) return 'The phones don’t agree yet.';
      return describeLoss(facts) ?? describeAgreement(facts);
    },
    describeSuccess: describeAgreement,
    explain({ run, lost: [plan], plans, lastChoice }) {
      if (plan) return explainLostPlan(run, plan);
      if (plans === 0)
        return explainBlockedUpdate(run, initial) ?? explainDivergence(run) ?? explainMissingUpdate(run);
      if (run.counts.answered < run.counts.total) return explainUnanswered(run);
      if (run.view.params.merge === 'keep all') return 'These phones never drop a plan.';
      if (plans > 1 && run.view.params.merge === 'keep ties')
        return 'The numbers are equal, so the phones keep these plans.';
      if (plans > 1) return 'Each version has a count that the others lack, so the phones keep them all.';
      if (!lastChoice?.replaced.some((old) => old !== initial)) return null;
      return run.view.params.merge === 'siblings'
        ? 'The new version has every count of the old ones, so it dominates them.'
        : 'The old plan had already arrived, so the new plan got a higher number.';
    },
  });
}
