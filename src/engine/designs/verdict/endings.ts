/** Reads the different final states off a state space, each with the simplest run that leads there. */

import { applyMove } from '../apply-move';
import { isFailure, type Move } from '../moves';
import { isFinished, listBrokenInvariants, type Property } from '../promises';
import { createPathFinder, findCycle } from '../search/attacks';
import { INITIAL_STATE, type StateSpace } from '../search/state-space';
import { createInitialState, type State } from '../state';
import type { CauseFinder } from './cause-finder';
import { type Run, settle } from './serial-runs';

/** A design with this many is never green. */
export const MAX_ENDINGS = 1000;

/** A final state, with a run that leads there. */
export interface Ending extends Run {
  readonly key: string;
  readonly failures: number;
  readonly broken: readonly Property[];
  /** Nothing more happens until a row expires. */
  readonly isBeforeExpiry: boolean;
  /** It stands for all states that break its one property, so the rest of its state is only an example. */
  readonly isExample: boolean;
}

/** The states of one ending. */
interface Group extends Pick<Ending, 'key' | 'broken' | 'isExample'> {
  readonly ids: number[];
}

const isAboutFinalState = (property: Property): boolean =>
  typeof property === 'object' && ('then' in property || 'forbid' in property);

/** Tells the ways of breaking a property apart: work can be stuck in different queues. */
export const getViolationKey = (property: Property, { messages }: State): string =>
  JSON.stringify(property === 'completion' ? [property, messages[0]?.queue] : property);

/** Is the same for final states that the users and the operator can't tell apart. */
export function getResultKey(state: State): string {
  const users = state.users.map(({ told, askedAfter }) => [told, askedAfter]);
  return JSON.stringify([users, state.effects, state.rows, state.expiredSlots, isFinished(state)]);
}

function groupStates({ states, violations, endings, idleStates }: StateSpace): Map<string, Group> {
  const groups = new Map<string, Group>();
  const listed = new Set<Property>();
  function add(id: number, key: string, broken: Property[], isExample: boolean): void {
    if (!groups.has(key) && (groups.size < MAX_ENDINGS || broken.some((property) => !listed.has(property))))
      groups.set(key, { key, broken, isExample, ids: [] });
    groups.get(key)?.ids.push(id);
    for (const property of broken) listed.add(property);
  }
  const brokenById = new Map<number, Property[]>();
  for (const [property, ids] of violations)
    for (const id of ids)
      if (isAboutFinalState(property)) brokenById.set(id, [...(brokenById.get(id) ?? []), property]);
      else add(id, getViolationKey(property, states.get(id)), [property], true);
  const waiting = [...idleStates].filter((id) => isFinished(states.get(id)));
  // States are numbered layer by layer, so the limit drops those that need the most failures.
  for (const id of [...new Set([...brokenById.keys(), ...endings, ...waiting])].sort((a, b) => a - b))
    add(id, getResultKey(states.get(id)), brokenById.get(id) ?? [], false);
  return groups;
}

export class EndingReader {
  private readonly groups: ReadonlyMap<string, Group>;

  /** @param prefix The moves that lead to the space's root. */
  constructor(
    private readonly space: StateSpace,
    private readonly prefix: readonly Move[] = [],
  ) {
    this.groups = groupStates(space);
  }

  /** Lists about `MAX_ENDINGS` endings at most. */
  listEndings(): Ending[] {
    const findPath = createPathFinder(this.space);
    return [...this.groups.values()].map((group) => this.createEnding(group, findPath(group.ids).edges));
  }

  /** Takes the endings of `keys` for one harm, and lists a run for each of its causes that can lead to one of `endKeys`. */
  listCauses(keys: readonly string[], endKeys: readonly string[], finder: CauseFinder): Ending[] {
    const listIds = (some: readonly string[]) => some.flatMap((key) => this.groups.get(key)?.ids ?? []);
    const groups = endKeys.flatMap((key) => this.groups.get(key) ?? []);
    return finder
      .findPaths(listIds(keys), listIds(endKeys))
      .map((edges) =>
        this.createEnding(groups.find(({ ids }) => ids.includes(this.getEnd(edges))) as Group, edges),
      );
  }

  private getEnd(edges: readonly number[]): number {
    const last = edges.at(-1);
    return last === undefined ? INITIAL_STATE : this.space.graph.getTarget(last);
  }

  private createEnding({ key, broken, isExample }: Group, edges: readonly number[]): Ending {
    const { space } = this;
    const { program } = space;
    const end = this.getEnd(edges);
    const cycle = broken.includes('completion') ? findCycle(space, end) : [];
    const moves = [...this.prefix, ...space.getMoves([...edges, ...cycle])];
    const state = moves.reduce(
      (before, move) => applyMove(program, before, move).state,
      createInitialState(program),
    );
    // After a broken invariant, the run goes on to show what its users see, if the harm stays in sight.
    const breaksInvariant = (run: Run) =>
      listBrokenInvariants(program, run.state).some((each) => broken.includes(each));
    const settled = breaksInvariant({ moves, state }) && settle(program, { moves, state });
    return {
      ...(settled && breaksInvariant(settled) ? settled : { moves, state }),
      key,
      failures: moves.filter(isFailure).length,
      broken,
      isBeforeExpiry: space.idleStates.has(end) && !space.endings.includes(end),
      isExample,
    };
  }
}
