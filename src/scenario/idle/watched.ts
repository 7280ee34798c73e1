/** One run from its beginning, and which parameters its nodes looked at: what nobody looks at can change nothing. */

import {
  type Context,
  type Entry,
  type OperationRecord,
  operationsOf,
  type Params,
  type Protocol,
  type Role,
  type View,
  World,
  type WorldConfig,
} from '#/sim';

export interface Watched {
  /** After each event, from the start. */
  readonly digests: readonly number[];
  readonly params: ReadonlySet<string>;
  /** The directions that messages took, as `from to`. */
  readonly ways: ReadonlySet<string>;
  /** Whether these are all its events. */
  readonly isWhole: boolean;
  /** As it is left. */
  readonly view: View;
  readonly operations: readonly OperationRecord[];
}

/** The same role, whose context tells when a parameter is asked for. */
function watching(role: Role, tell: (params: Params) => Params): Role {
  const wrapped = Object.entries(role).map(([name, handler]) => {
    if (typeof handler !== 'function' || name.startsWith('describe')) return [name, handler];
    return [
      name,
      (ctx: { params: Params }, ...others: unknown[]) => {
        ctx.params = tell(ctx.params);
        return handler(ctx as unknown as Context, ...(others as [never, never]));
      },
    ];
  });
  return Object.fromEntries(wrapped);
}

export function watched(config: WorldConfig, protocol: Protocol, most: number): Watched {
  const params = new Set<string>();
  const ways = new Set<string>();
  const tell = (given: Params): Params =>
    new Proxy(given, {
      get: (all, name) => {
        params.add(String(name));
        return all[String(name)];
      },
    });
  const roles = Object.entries(protocol.roles).map(([name, role]) => [name, watching(role, tell)]);
  const ends: Entry[] = [];
  const sink = (entry: Entry): void => {
    if (entry.type === 'sent') ways.add(`${entry.from} ${entry.to}`);
    else if (entry.type === 'invoked' || entry.type === 'completed' || entry.type === 'late')
      ends.push(entry);
  };
  const world = new World(config, { ...protocol, roles: Object.fromEntries(roles) }, { trace: null, sink });
  const digests = [world.digest];
  while (digests.length <= most && world.next()) digests.push(world.digest);
  const isWhole = world.nextAt() === null;
  return { digests, params, ways, isWhole, view: world.view(), operations: operationsOf(ends) };
}

/** How a world is left whose run is the same as far as the first is known; `other` where it is not. */
export function alike(
  config: WorldConfig,
  protocol: Protocol,
  { digests, isWhole }: Watched,
): View | 'other' {
  const world = new World(config, protocol, { trace: null });
  if (world.digest !== digests[0]) return 'other';
  for (let i = 1; i < digests.length; i++) {
    if (!world.next() || world.digest !== digests[i]) return 'other';
  }
  return isWhole && world.next() ? 'other' : world.view();
}
