/**
 * Faults that wait for events of a leader-based protocol, such as "when the leader applies an entry, cut it
 * off". The adversary reads the outputs `leaders` and `applied` and the types of trace entries, but no message
 * body or disk value. Its faults are ordinary commands, so a run replays without it.
 */

import type { Adversary, FaultEvent } from '#/engine/search/trial';
import type { Command, Entry, LinkRef, MessageRef, Micros, NodeId } from '#/engine/sim';
import { between, oneWay } from './author';
import { REQUEST_KIND } from './client-role';
import { HEALTHY_LATENCY } from './exercise-run';
import { RESERVED_PREFIX } from './sandbox/effects';
import { EFFECT_TYPES, toMessageRef } from './systematic-faults';

/** The event that a move waits for. Its server is the move's subject. A server that is isolated causes none. */
export type Trigger =
  /** A server sends a message to another one while there is no leader. */
  | 'campaign'
  | 'election won'
  /** The leader receives a client's request. */
  | 'request'
  /** The leader applies an entry. */
  | 'apply'
  /** Another server sends a message to the leader. */
  | 'reply'
  /** Any server writes to its disk. */
  | 'write'
  /** No event: the move is played on the leader when its `maxWaitUs` is over. */
  | 'time';

/** What happens to the subject. A partition of the servers replaces the previous one. */
export type Action =
  | 'nothing'
  | 'isolate'
  /** Isolates a server that the subject can reach, and reconnects the one that was isolated. */
  | 'isolate follower'
  /** Cuts the link to one other server, which leaves the subject a bare majority. */
  | 'cut one link'
  | 'cut outgoing'
  | 'pause'
  | 'restart'
  | 'restart all'
  /** Leaves a bare majority, whose other member crashes in the middle of a handler. */
  | 'crash follower in handler'
  /** Leaves the subject a bare majority, and crashes it in the handler in which it wins, just after its report. */
  | 'crash on winning'
  | 'delay incoming'
  | 'delay outgoing'
  /** Holds the next messages from or to other servers until `release`. They outlast partitions. */
  | 'hold incoming'
  | 'hold outgoing'
  | 'release'
  | 'jitter'
  | 'clients reach subject'
  | 'clients reach none'
  | 'clients reach all'
  | 'repair';

export interface AdversaryMove {
  readonly on: Trigger;
  readonly action: Action;
  /** A random number that selects another server and a crash point. */
  readonly selector: number;
  /** The length of a delay or pause. */
  readonly durationUs: Micros;
  /** After this time without its trigger, the move is played on the latest leader. */
  readonly maxWaitUs?: Micros;
}

/** A place in the handler of a message kind or timer. */
interface CrashPoint {
  readonly on: string;
  readonly afterEffect: number;
}

export interface Cluster {
  /** Three of them. */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly crashPoints: readonly CrashPoint[];
  readonly winPoint: CrashPoint | null;
}

const LEADERS_KEY = `${RESERVED_PREFIX}leaders`;
const APPLIED_KEY = `${RESERVED_PREFIX}applied`;
const DEFAULT_WAIT_US = { withLeader: 600_000, withoutLeader: 3_000_000 };
const DOWNTIME_US = 10_000;
/** Shorter than a usual heartbeat interval, so that later messages overtake the delayed ones. */
const DELAY_WINDOW_US = 80_000;
const MAX_JITTER_US = 250_000;
const LAST_MOVE: AdversaryMove = { on: 'apply', action: 'repair', selector: 0, durationUs: 0 };

const isDiskWrite = (entry: Entry) => entry.type === 'persisted' && !entry.key.startsWith(RESERVED_PREFIX);

/**
 * Finds the places to crash at in a run without faults.
 * @returns In `crashPoints`, those where a handler has sent a message and still has to write, or else those
 * between writes. In `winPoint`, the one just after the first report of a win.
 */
export function findCrashPoints(trace: readonly Entry[]): Pick<Cluster, 'crashPoints' | 'winPoint'> {
  const afterSend = new Map<string, CrashPoint>();
  const afterWrite = new Map<string, CrashPoint>();
  let winPoint: CrashPoint | null = null;
  let on: string | null = null;
  let effects: Entry[] = [];
  for (const entry of trace) {
    if (entry.type === 'delivered' || entry.type === 'timer fired') {
      on = entry.type === 'delivered' ? entry.kind : entry.name;
      effects = [];
    }
    if (on === null || !EFFECT_TYPES.has(entry.type)) continue;
    if (isDiskWrite(entry))
      for (const [i, earlier] of effects.entries()) {
        const point = { on, afterEffect: i + 1 };
        if (earlier.type === 'sent') afterSend.set(`${on} ${i}`, point);
        else if (isDiskWrite(earlier)) afterWrite.set(`${on} ${i}`, point);
      }
    effects.push(entry);
    if (entry.type === 'persisted' && entry.key === LEADERS_KEY)
      winPoint ??= { on, afterEffect: effects.length };
  }
  return { crashPoints: [...(afterSend.size > 0 ? afterSend : afterWrite).values()], winPoint };
}

/** Returns the commands that change the set of cut links from `before` to `after`. */
function changeCuts(before: readonly LinkRef[], after: readonly LinkRef[]): Command[] {
  const subtract = (links: readonly LinkRef[], others: readonly LinkRef[]) =>
    links.filter((link) => !others.some(({ from, to }) => from === link.from && to === link.to));
  return [
    { verb: 'heal', links: subtract(before, after) } as const,
    { verb: 'cut', links: subtract(after, before) } as const,
  ].filter(({ links }) => links.length > 0);
}

/** Plays moves in order, and then ends every fault. One instance serves one run. */
export class LeaderAdversary implements Adversary {
  private readonly moves: AdversaryMove[];
  private seenEntries = 0;
  private waitingSince: Micros = 0;
  private leader: NodeId | null = null;
  private isolated: NodeId | null = null;
  private serverCuts: readonly LinkRef[] = [];
  private clientCuts: readonly LinkRef[] = [];
  /** The next message on each of these links is held. */
  private linksToHold: readonly LinkRef[] = [];
  private readonly held: MessageRef[] = [];
  /** What `repair` must undo, besides cuts and held messages. */
  private readonly repairs: Command[] = [];

  constructor(
    private readonly cluster: Cluster,
    moves: readonly AdversaryMove[],
  ) {
    this.moves = moves.length > 0 ? [...moves, LAST_MOVE] : [];
  }

  isDone(): boolean {
    return this.moves.length === 0;
  }

  react(trace: readonly Entry[], now: Micros): FaultEvent[] {
    const faults: FaultEvent[] = [];
    let subject: NodeId | null = null;
    for (; this.seenEntries < trace.length; this.seenEntries++) {
      const entry = trace[this.seenEntries] as Entry;
      const trigger = this.observe(entry);
      if (trigger && trigger === this.moves[0]?.on) subject = entry.node;
      if (entry.type === 'sent' && this.linksToHold.length > 0) faults.push(...this.hold(entry, now));
    }
    for (let move = this.moves[0]; move; move = this.moves[0]) {
      const waitUs = move.maxWaitUs ?? DEFAULT_WAIT_US[this.hasLeader() ? 'withLeader' : 'withoutLeader'];
      if (subject === null && now < this.waitingSince + waitUs) break;
      this.moves.shift();
      this.waitingSince = now;
      const { servers } = this.cluster;
      faults.push(
        ...this.play(
          move,
          subject ?? this.leader ?? (servers[move.selector % servers.length] as NodeId),
          now,
        ),
      );
      subject = null;
    }
    return faults;
  }

  private hasLeader(): boolean {
    return this.leader !== null && this.leader !== this.isolated;
  }

  /** Keeps track of the leader, and returns the trigger that an entry is. */
  private observe(entry: Entry): Trigger | null {
    if (entry.type === 'crashed' && entry.node === this.leader) this.leader = null;
    if (entry.node === this.isolated) return null;
    const isLeader = entry.node === this.leader;
    if (entry.type === 'delivered') return isLeader && entry.kind === REQUEST_KIND ? 'request' : null;
    if (entry.type === 'sent') {
      if (![entry.from, entry.to].every((id) => this.cluster.servers.includes(id))) return null;
      if (this.leader === null) return 'campaign';
      return entry.to === this.leader ? 'reply' : null;
    }
    if (entry.type !== 'persisted' || entry.event === 0) return null;
    if (entry.key === APPLIED_KEY) return isLeader ? 'apply' : null;
    if (entry.key !== LEADERS_KEY) return 'write';
    if (!this.hasLeader()) this.waitingSince = entry.at;
    this.leader = entry.node;
    return 'election won';
  }

  private hold(sent: MessageRef, at: Micros): FaultEvent[] {
    const others = this.linksToHold.filter(({ from, to }) => from !== sent.from || to !== sent.to);
    if (others.length === this.linksToHold.length) return [];
    this.linksToHold = others;
    const message = toMessageRef(sent);
    this.held.push(message);
    return [{ at, command: { verb: 'hold', message } }];
  }

  private release(): Command[] {
    this.linksToHold = [];
    return this.held.splice(0).map((message) => ({ verb: 'release', message }));
  }

  private partition(links: readonly LinkRef[], isolated: NodeId | null = null): Command[] {
    const commands = changeCuts(this.serverCuts, links);
    this.serverCuts = links;
    this.isolated = isolated;
    return commands;
  }

  private isolate(node: NodeId): Command[] {
    const peers = this.cluster.servers.filter((id) => id !== node);
    return this.partition(between([node], peers), node);
  }

  private cutClientsFrom(servers: readonly NodeId[]): Command[] {
    const links = oneWay(this.cluster.clients, servers);
    const commands = changeCuts(this.clientCuts, links);
    this.clientCuts = links;
    return commands;
  }

  private play({ action, selector, durationUs }: AdversaryMove, node: NodeId, now: Micros): FaultEvent[] {
    const { servers, crashPoints, winPoint } = this.cluster;
    const peers = servers.filter((id) => id !== node);
    const [peer, otherPeer] = (selector % 2 === 0 ? peers : peers.toReversed()) as [NodeId, NodeId];
    const [incoming, outgoing] = [oneWay(peers, [node]), oneWay([node], peers)];
    const after = (us: Micros, commands: readonly Command[]) =>
      commands.map((command) => ({ at: now + us, command }));
    const atOnce = (commands: readonly Command[]) => after(0, commands);
    const delay = (links: readonly LinkRef[], fromUs: Micros, untilUs: Micros) => [
      ...after(fromUs, [{ verb: 'rule', links, rules: { delayUs: durationUs } }]),
      ...after(untilUs, [{ verb: 'rule', links, rules: { delayUs: 0 } }]),
    ];
    const restart = (id: NodeId) => [
      ...atOnce([{ verb: 'crash', node: id, disk: 'kept' }]),
      ...after(DOWNTIME_US, [{ verb: 'restart', node: id }]),
    ];
    const crashInBareMajority = (id: NodeId, point?: CrashPoint | null): FaultEvent[] => {
      this.repairs.push({ verb: 'disarm', node: id });
      return [
        ...atOnce(this.partition(between([node], [peer]))),
        ...atOnce([{ verb: 'crash', node: id, disk: 'kept', ...point }]),
        { at: now, crashedNode: id, afterUs: DOWNTIME_US },
      ];
    };

    switch (action) {
      case 'nothing':
        return [];
      case 'isolate':
        return atOnce(this.isolate(node));
      case 'isolate follower': {
        const isPeerCutOff = this.serverCuts.some(({ from, to }) => from === node && to === peer);
        return atOnce(this.isolate(isPeerCutOff ? otherPeer : peer));
      }
      case 'cut one link':
        return atOnce(this.partition(between([node], [peer])));
      case 'cut outgoing':
        return atOnce(this.partition(outgoing, node));
      case 'pause':
        return [...atOnce([{ verb: 'pause', node }]), ...after(durationUs, [{ verb: 'resume', node }])];
      case 'restart':
        return restart(node);
      case 'restart all':
        return servers.flatMap(restart);
      case 'crash follower in handler':
        return crashInBareMajority(otherPeer, crashPoints[(selector >> 1) % crashPoints.length]);
      case 'crash on winning':
        return crashInBareMajority(node, winPoint);
      case 'delay incoming': {
        // What the server has just sent arrives, but the answers are late, and so is what it sends next.
        const { maxUs } = HEALTHY_LATENCY;
        return [...delay(incoming, 0, durationUs), ...delay(outgoing, maxUs + 1, maxUs + durationUs)];
      }
      case 'delay outgoing':
        return delay(outgoing, 0, DELAY_WINDOW_US);
      case 'hold incoming':
      case 'hold outgoing':
        this.linksToHold = action === 'hold incoming' ? incoming : outgoing;
        return [];
      case 'release':
        return atOnce(this.release());
      case 'jitter': {
        const links = [...incoming, ...outgoing, ...between([peer], [otherPeer])];
        this.repairs.push({ verb: 'rule', links, rules: { latency: HEALTHY_LATENCY } });
        return atOnce([
          { verb: 'rule', links, rules: { latency: { ...HEALTHY_LATENCY, maxUs: MAX_JITTER_US } } },
        ]);
      }
      case 'clients reach subject':
        return atOnce(this.cutClientsFrom(peers));
      case 'clients reach none':
        return atOnce(this.cutClientsFrom(servers));
      case 'clients reach all':
        return atOnce(this.cutClientsFrom([]));
      case 'repair':
        return atOnce([
          ...this.partition([]),
          ...this.cutClientsFrom([]),
          ...this.release(),
          ...this.repairs,
        ]);
    }
  }
}
