/** The `quorums` kind: a row of servers, and two groups of them that the learner tries to keep apart. */

import type { Status } from '#/engine/results/result';
import type { Variant } from '#/engine/scenario/builders/authored';
import type { PictureIcon, Token } from './cards';
import type { Tone } from './computed-picture';
import { type Controls, createControl, type NoControls, type Values } from './controls';
import {
  type Computed,
  definePicture,
  type PictureCheck,
  type PictureOptions,
  toVerdict,
  type Wording,
} from './definition';
import type { PictureRun } from './picture-run';

/** More don't fit on a phone. */
const MAX_SERVERS = 5;

type Pair<T> = readonly [T, T];
type Names = readonly string[];

interface GroupOptions {
  readonly label: string;
  /** The word on each member's button. About seven letters fit with five servers. */
  readonly chip: string;
  /** The members that the picture opens with. */
  readonly start: Names;
  /** Defaults to `stored` for the first group and `ok` for the second. */
  readonly tone?: Tone;
  /** Fixes the number of members, so that adding one removes another. */
  readonly size?: number;
  /** Servers that can't leave, and servers that can't join. */
  readonly always?: Names;
  readonly never?: Names;
}

interface Group {
  readonly members: Names;
  readonly isQuorum: boolean;
}

/** The groups at one position, and the value of the lesson's own control. */
type Selection<C extends Controls> = Values<C> & {
  readonly servers: Names;
  readonly first: Group;
  readonly second: Group;
  /** The servers in both groups. */
  readonly shared: Names;
};

interface QuorumsOptions<C extends Controls> extends Omit<PictureOptions<unknown>, 'checks'> {
  /** At most one, such as the size of the cluster. */
  readonly controls?: C;
  readonly servers: Names;
  /** Shows only the first so many servers. */
  readonly serverCount?: (values: Values<C>) => number;
  /** Defaults to `server`. */
  readonly icon?: PictureIcon;
  /** The first is drawn above the servers, the second below. */
  readonly groups: Pair<GroupOptions>;
  /** Puts each server that can join a group in exactly one, as with votes or the sides of a partition. */
  readonly isExclusive?: boolean;
  /** Draws the first group on the left and the second on the right, with a partition between them. */
  readonly hasPartition?: boolean;
  /** The members that each group needs in order to act. Defaults to a majority. */
  readonly quorums?: (values: Values<C>) => Pair<number>;
  /** The run that gives the status. Without one, or for null, `judgeGroups` gives it. */
  readonly variant?: (selection: Selection<C>) => Variant | null;
  /** A word or two on a server's card, and its icon. Defaults to "in both" for a shared server. */
  readonly describe?: (
    server: string,
    selection: Selection<C>,
    run: PictureRun | null,
  ) => Omit<Token, 'look'> | null;
  readonly verdict: (selection: Selection<C>, run: PictureRun | null) => Wording;
  /** `where` selects positions by their groups. `run.counts` can test `shared`, and `quorums` (0 to 2). */
  readonly checks: readonly (Omit<PictureCheck, 'at' | 'where'> & {
    readonly where?: (selection: Selection<NoInfer<C>>) => boolean;
  })[];
}

/** Two quorums without a shared server can contradict each other. A group that can't act only costs progress. */
function judgeGroups(quorumCount: number, sharedCount: number, isExclusive: boolean): Status {
  if (quorumCount === 2) return sharedCount > 0 ? 'ok' : 'violated';
  return isExclusive && quorumCount === 1 ? 'ok' : 'degraded';
}

function listMemberships(servers: Names, { size, always = [], never = [] }: GroupOptions): readonly Names[] {
  const unknown = [...always, ...never].find((name) => !servers.includes(name));
  if (unknown !== undefined) throw new Error(`There is no server called ${unknown}.`);
  return servers
    .reduce<readonly Names[]>((sets, name) => sets.flatMap((set) => [set, [...set, name]]), [[]])
    .filter((set) => size === undefined || set.length === size)
    .filter((set) => always.every((name) => set.includes(name)) && !never.some((name) => set.includes(name)));
}

export function quorums<C extends Controls = NoControls>(options: QuorumsOptions<C>) {
  const { controls = {}, servers: all, groups, isExclusive = false, icon = 'server' } = options;
  if (all.length > MAX_SERVERS) throw new Error(`At most ${MAX_SERVERS} servers fit.`);
  const active = all.filter((name) => !groups.every(({ never }) => never?.includes(name)));
  const pairs = listMemberships(all, groups[0])
    .flatMap((first) => listMemberships(all, groups[1]).map((second): Pair<Names> => [first, second]))
    .filter(([a, b]) => !isExclusive || active.every((name) => a.includes(name) !== b.includes(name)));
  const formatPair = (pair: readonly Names[]) =>
    pair.map((names) => all.filter((name) => names.includes(name)).join(' ') || 'none').join(' / ');
  const start = pairs.find((pair) => formatPair(pair) === formatPair(groups.map((group) => group.start)));
  if (!start) throw new Error('The groups start with members that their options rule out.');

  function select({ groups: pair, ...rest }: { readonly groups: Pair<Names> }): Selection<C> {
    const values = rest as Values<C>;
    const servers = all.slice(0, options.serverCount?.(values));
    const majority = Math.floor(servers.length / 2) + 1;
    const needed = options.quorums?.(values) ?? [majority, majority];
    const getGroup = (i: 0 | 1): Group => {
      const members = servers.filter((name) => pair[i].includes(name));
      return { members, isQuorum: members.length >= needed[i] };
    };
    const shared = servers.filter((name) => pair.every((names) => names.includes(name)));
    return { ...values, servers, first: getGroup(0), second: getGroup(1), shared };
  }

  const checks = options.checks.map(({ where, ...check }) =>
    where ? { ...check, where: (values: { groups: Pair<Names> }) => where(select(values)) } : check,
  );
  return definePicture(
    { ...options, checks },
    {
      kind: 'quorums',
      controls: { ...controls, groups: createControl('handle', 'Groups', pairs, start, formatPair) },
      draw: ({ simulate }) => ({
        shared: {
          groups: groups.map(({ label, chip, tone }, i) => ({
            label,
            chip,
            tone: tone ?? ((i === 0 ? 'stored' : 'ok') as Tone),
          })),
          /** The members of both groups, for each option of the control `groups`. */
          memberships: pairs,
          hasPartition: options.hasPartition ?? false,
        },
        getFrame(values) {
          const selection = select(values);
          const { servers, first, second, shared } = selection;
          const variant = options.variant?.(selection);
          const run = variant ? simulate(variant) : null;
          const quorumCount = Number(first.isQuorum) + Number(second.isQuorum);
          const status = run?.status ?? judgeGroups(quorumCount, shared.length, isExclusive);
          const formatSize = ({ members, isQuorum }: Group) => {
            const size = `${members.length} of ${servers.length}`;
            if (options.quorums) return isQuorum ? size : `${size}, too few`;
            return `${size}, ${isQuorum ? 'a' : 'no'} majority`;
          };
          return {
            drawing: {
              sizes: [first, second].map(formatSize),
              servers: servers.map((name) => {
                const note = options.describe?.(name, selection, run);
                const text = note?.text ?? (shared.includes(name) ? 'in both' : '');
                return { name, text, icon: note?.icon ?? icon, tone: note?.tone ?? ('plain' as Tone) };
              }),
            },
            verdict: toVerdict(status, options.verdict(selection, run)),
            runs: run ? [run] : [],
            numbers: { shared: shared.length, quorums: quorumCount },
          };
        },
      }),
    },
  );
}

export type QuorumsPicture = Computed<typeof quorums>;
