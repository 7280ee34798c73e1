/** The list of drills. It imports no generator, so that any page can link to them. */

export interface Drill {
  readonly id: string;
  /** New cases come from this version of its generator. Raise it whenever a seed would give another case. */
  readonly version: number;
  readonly title: string;
  /** The slugs of the lessons that offer it. */
  readonly lessons: readonly [string, ...string[]];
}

/** In course order. The ids are in links and in saved progress. */
export const DRILLS = [
  { id: 'linearizable-order', version: 2, title: 'Find a linearizable order', lessons: ['linearizability'] },
  { id: 'sequential-order', version: 2, title: 'Find a sequential order', lessons: ['sequential'] },
  { id: 'strongest-model', version: 2, title: 'Name the strongest model', lessons: ['spectrum', 'causal'] },
  { id: 'lamport-stamps', version: 2, title: 'Give Lamport timestamps', lessons: ['lamport'] },
  { id: 'lamport-concurrent', version: 2, title: 'Find concurrent events', lessons: ['lamport'] },
  { id: 'vector-stamps', version: 2, title: 'Give vector timestamps', lessons: ['vector-clocks'] },
  { id: 'vector-concurrent', version: 2, title: 'Find concurrent vectors', lessons: ['vector-clocks'] },
] as const satisfies readonly Drill[];

export type ListedDrill = (typeof DRILLS)[number];
export type DrillId = ListedDrill['id'];

export const findDrill = (id: string) => DRILLS.find((drill) => drill.id === id);

export const listDrills = (slug: string): readonly Drill[] =>
  DRILLS.filter(({ lessons }: Drill) => lessons.includes(slug));

/** Returns the path of a drill's page, relative to the base. */
export const getDrillPath = ({ id }: Drill): string => `practice/${id}/`;
