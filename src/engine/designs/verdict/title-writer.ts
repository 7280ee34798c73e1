/** Words what is wrong with an ending, as the title of a problem. */

import { formatList } from '#/engine/text';
import { listExpiries } from '../moves';
import { NO_USER } from '../program';
import { listFactItems, listFacts, lookUp, matchesFacts } from '../promises';
import type { State } from '../state';
import type { EndingClassifier, Finding } from './ending-classifier';
import type { Claim, Explainer } from './explainer';
import type { FactReader, View } from './fact-reader';
import { findStaleRead } from './races';
import { type Run, settle } from './serial-runs';

const describeRefusal = (name: string, isTrue: Claim['isTrue']): Claim => ({
  title: `${name} was refused unnecessarily, and that request changed nothing`,
  summary: 'an unnecessary refusal',
  isTrue,
});

const REFUSAL_OF_ANY_USER = describeRefusal('A user', ({ users }) =>
  users.some(({ told }) => told === 'refused'),
);

export class TitleWriter {
  constructor(
    private readonly reader: FactReader,
    private readonly classifier: EndingClassifier,
    private readonly explainer: Explainer,
  ) {}

  findGoodDay({ ending, view, pattern }: Finding): View {
    return this.classifier.findNearestGoodDay({ ...view, state: ending.state }, pattern);
  }

  /** Words a finding with the users and values of its own run. */
  describe(finding: Finding): Claim {
    const { severity, difference, pattern, property, ending } = finding;
    const { explainer } = this;
    const { state } = ending;
    const good = this.findGoodDay(finding);
    if (difference) return this.describeDifference(finding, difference, good.state);
    const claim =
      severity === 'broken'
        ? explainer.describeViolation(state, property, good.state)
        : explainer.describePattern({ ...finding.view, state }, pattern, good);
    return ending.isBeforeExpiry ? this.addExpiry(claim, state) : claim;
  }

  /** Words a finding so that it fits more runs, where there are such words. */
  describeGenerally(finding: Finding): Claim | undefined {
    const { severity, difference, property, pattern, ending } = finding;
    if (severity === 'broken') return this.explainer.describeAnyViolation(ending.state, property);
    if (difference) return difference === 'refusal' ? REFUSAL_OF_ANY_USER : undefined;
    const withoutAnswers = pattern.filter((fact) => !('told' in fact));
    const isWrong = !this.reader.matches(this.findGoodDay(finding), withoutAnswers);
    return isWrong ? this.describe({ ...finding, pattern: withoutAnswers }) : undefined;
  }

  /** Returns the field's name for a problem, where all of its runs show that the name fits. */
  getLabel({ property, severity }: Finding, runs: readonly Run[]): string {
    const { reader } = this;
    const { program } = reader;
    if (severity === 'minor' || typeof property === 'string') return '';
    const items = listFacts(property).flatMap(listFactItems);
    const copy = items.find((item) => reader.isCachedCopy(item));
    if (copy) {
      const originals = reader.roles.get(copy)?.originals.filter((item) => items.includes(item)) ?? [];
      const users = program.users.length > 0 ? [...program.users.keys()] : [NO_USER];
      const isStale = ({ state }: Run) =>
        users.some((user) => {
          const cached = lookUp(program, state, copy, user);
          return cached !== null && originals.some((item) => lookUp(program, state, item, user) !== cached);
        });
      return runs.every(isStale) ? 'Stale cache: ' : '';
    }
    const losesUpdate = ({ moves }: Run) => {
      const staleRead = findStaleRead(program, moves);
      return staleRead?.isLostUpdate && items.includes(staleRead.item);
    };
    if (runs.every(losesUpdate)) return 'Lost update: ';
    const order = listFacts(property).filter((fact) => 'askedAfter' in fact);
    const hasOrder = ({ state }: Run) => matchesFacts(program, state, order);
    return order.length > 0 && runs.every(hasOrder) ? 'Out of order: ' : '';
  }

  private listExpiring(state: State): string[] {
    return this.reader.listStored({ state, user: NO_USER }, true);
  }

  private describeDifference(
    { ending, pattern }: Finding,
    difference: NonNullable<Finding['difference']>,
    good: State,
  ): Claim {
    const { reader } = this;
    switch (difference) {
      case 'refusal': {
        const isRefused = ({ users }: State, user: number) => users[user]?.told === 'refused';
        const user = good.users.findIndex((_, i) => isRefused(ending.state, i) && !isRefused(good, i));
        const name = reader.program.users[user]?.name;
        return name ? describeRefusal(name, (state) => isRefused(state, user)) : REFUSAL_OF_ANY_USER;
      }
      case 'lease': {
        const leases = this.listExpiring(ending.state).filter((item) => reader.isLease(item));
        const [stays, expires] = leases.length > 1 ? ['stay', 'they expire'] : ['stays', 'it expires'];
        return {
          title: `${formatList(leases)} ${stays} taken, and work waits until ${expires}`,
          summary: 'work waits for an expiry',
          isTrue: (state) => leases.every((item) => this.listExpiring(state).includes(item)),
        };
      }
      case 'token': {
        const named = pattern.flatMap(listFactItems);
        const tokens = [...reader.roles.keys()].filter(
          (item) => reader.roles.get(item)?.isToken || (reader.isGuard(item) && named.includes(item)),
        );
        return {
          title: `Only ${formatList(tokens, 'or')} differs from a good day`,
          summary: 'a token differs',
          isTrue: () => true,
        };
      }
    }
  }

  /** Says that an expiry ends a harm, if it does. */
  private addExpiry(claim: Claim, example: State): Claim {
    const expiring = this.listExpiring(example);
    const { hasHarm = claim.isTrue } = claim;
    const endsWithExpiry = (state: State) => {
      const start: Run = { moves: [], state };
      const later = listExpiries(state).reduce(
        (run, expiry) => settle(this.reader.program, run, expiry),
        start,
      );
      return this.listExpiring(state).join() === expiring.join() && !hasHarm(later.state);
    };
    if (!endsWithExpiry(example)) return claim;
    return {
      ...claim,
      title: `${claim.title}, until ${formatList(expiring)} ${expiring.length > 1 ? 'expire' : 'expires'}`,
      isTrue: (state) => claim.isTrue(state) && endsWithExpiry(state),
    };
  }
}
