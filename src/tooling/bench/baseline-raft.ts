// The baseline for the Raft benchmark: five servers in one event loop, with elections, heartbeats and the
// current-term commit rule. It has no disk, faults, clients or digest. Times are in milliseconds.

interface Entry {
  term: number;
  value: string;
}

interface Message {
  type: 'voteRequest' | 'voteResponse' | 'appendRequest' | 'appendResponse';
  from: number;
  to: number;
  term: number;
  sentAt: number;
  index: number;
  logTerm: number;
  entries: Entry[];
  commit: number;
  success: boolean;
}

interface Event {
  at: number;
  seq: number;
  kind: 'message' | 'election' | 'heartbeat' | 'request';
  message: Message | null;
  server: number;
  peer: number;
  timerEpoch: number;
}

interface Server {
  id: number;
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: number;
  log: Entry[];
  commitIndex: number;
  votes: Set<number>;
  matchIndex: number[];
  nextIndex: number[];
  /** Incremented to invalidate pending election timers. */
  timerEpoch: number;
  leaderEpoch: number;
}

const SERVER_COUNT = 5;
const isEarlier = (x: Event, y: Event): boolean => x.at < y.at || (x.at === y.at && x.seq < y.seq);

class Cluster {
  private readonly heap: Event[] = [];
  private readonly servers: Server[] = [];
  private rngState: number;
  private seq = 0;
  private now = 0;
  readonly trace: Event[] = [];

  constructor(seed: number) {
    this.rngState = seed;
    for (let id = 0; id < SERVER_COUNT; id++) {
      this.servers.push({
        id,
        role: 'follower',
        term: 0,
        votedFor: -1,
        log: [],
        commitIndex: 0,
        votes: new Set(),
        matchIndex: new Array(SERVER_COUNT).fill(0),
        nextIndex: new Array(SERVER_COUNT).fill(1),
        timerEpoch: 0,
        leaderEpoch: 0,
      });
    }
    for (const server of this.servers) this.resetElectionTimer(server);
  }

  private random(): number {
    this.rngState = (this.rngState + 0x6d2b79f5) | 0;
    let t = Math.imul(this.rngState ^ (this.rngState >>> 15), 1 | this.rngState);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  }

  private push(
    at: number,
    kind: Event['kind'],
    message: Message | null,
    server = 0,
    peer = 0,
    timerEpoch = 0,
  ): void {
    const item: Event = { at, seq: this.seq++, kind, message, server, peer, timerEpoch };
    const { heap } = this;
    let i = heap.length;
    heap.push(item);
    while (i > 0) {
      const parentIndex = (i - 1) >> 1;
      const parent = heap[parentIndex] as Event;
      if (isEarlier(parent, item)) break;
      heap[i] = parent;
      i = parentIndex;
    }
    heap[i] = item;
  }

  private pop(): Event {
    const { heap } = this;
    const top = heap[0] as Event;
    const last = heap.pop() as Event;
    const size = heap.length;
    let i = 0;
    for (let child = 1; child < size; child = 2 * i + 1) {
      let smallerChild = heap[child] as Event;
      if (child + 1 < size && isEarlier(heap[child + 1] as Event, smallerChild))
        smallerChild = heap[++child] as Event;
      if (isEarlier(last, smallerChild)) break;
      heap[i] = smallerChild;
      i = child;
    }
    if (size > 0) heap[i] = last;
    return top;
  }

  private send(message: Message): void {
    this.push(this.now + 10 + this.random() * 5, 'message', message);
  }

  private resetElectionTimer(server: Server): void {
    server.timerEpoch++;
    this.push(this.now + 100 * (1 + this.random()), 'election', null, server.id, 0, server.timerEpoch);
  }

  private becomeFollower(server: Server, term: number): void {
    const wasLeader = server.role === 'leader';
    server.term = term;
    server.role = 'follower';
    server.votedFor = -1;
    server.leaderEpoch++;
    if (wasLeader) this.resetElectionTimer(server);
  }

  private sendRpc(
    type: Message['type'],
    server: Server,
    to: number,
    index: number,
    logTerm: number,
    entries: Entry[],
    commit: number,
    success: boolean,
  ): void {
    const { term, id: from } = server;
    this.send({ type, from, to, term, sentAt: this.now, index, logTerm, entries, commit, success });
  }

  private sendAppend(server: Server, peer: number): void {
    const previous = (server.nextIndex[peer] as number) - 1;
    const last = Math.min(previous + 1, server.log.length);
    const entries = server.log.slice(previous, last);
    this.sendRpc(
      'appendRequest',
      server,
      peer,
      previous,
      getTermAt(server, previous),
      entries,
      Math.min(server.commitIndex, last),
      true,
    );
  }

  private becomeLeader(server: Server): void {
    server.role = 'leader';
    server.timerEpoch++;
    server.leaderEpoch++;
    for (let peer = 0; peer < SERVER_COUNT; peer++) {
      server.nextIndex[peer] = server.log.length + 1;
      server.matchIndex[peer] = 0;
      if (peer !== server.id) this.push(this.now, 'heartbeat', null, server.id, peer, server.leaderEpoch);
    }
  }

  private handle(server: Server, message: Message): void {
    if (message.term > server.term) this.becomeFollower(server, message.term);
    if (message.type === 'voteRequest') {
      const lastTerm = getTermAt(server, server.log.length);
      const isUpToDate =
        message.logTerm > lastTerm || (message.logTerm === lastTerm && message.index >= server.log.length);
      const success =
        message.term === server.term &&
        isUpToDate &&
        (server.votedFor < 0 || server.votedFor === message.from);
      if (success) {
        server.votedFor = message.from;
        this.resetElectionTimer(server);
      }
      this.sendRpc('voteResponse', server, message.from, 0, 0, [], 0, success);
    } else if (message.type === 'voteResponse') {
      if (server.role !== 'candidate' || message.term !== server.term || !message.success) return;
      server.votes.add(message.from);
      if (2 * server.votes.size > SERVER_COUNT) this.becomeLeader(server);
    } else if (message.type === 'appendRequest') this.handleAppend(server, message);
    else if (server.role === 'leader' && message.term === server.term)
      this.handleAppendResponse(server, message);
  }

  private handleAppend(server: Server, message: Message): void {
    let success = false;
    let index = 0;
    if (message.term === server.term) {
      server.role = 'follower';
      this.resetElectionTimer(server);
      if (
        message.index === 0 ||
        (message.index <= server.log.length && getTermAt(server, message.index) === message.logTerm)
      ) {
        success = true;
        index = message.index;
        for (const entry of message.entries) {
          index++;
          if (getTermAt(server, index) !== entry.term) {
            server.log.length = index - 1;
            server.log.push(entry);
          }
        }
        if (message.commit > server.commitIndex) server.commitIndex = message.commit;
      }
    }
    this.sendRpc('appendResponse', server, message.from, index, 0, [], 0, success);
  }

  private handleAppendResponse(server: Server, message: Message): void {
    const peer = message.from;
    if (!message.success) {
      server.nextIndex[peer] = Math.max(1, (server.nextIndex[peer] as number) - 1);
      return this.sendAppend(server, peer);
    }
    server.matchIndex[peer] = Math.max(server.matchIndex[peer] as number, message.index);
    server.nextIndex[peer] = message.index + 1;
    const sorted = server.matchIndex
      .map((index, i) => (i === server.id ? server.log.length : index))
      .sort((a, b) => a - b);
    const majorityIndex = sorted[SERVER_COUNT >> 1] as number;
    if (majorityIndex > server.commitIndex && getTermAt(server, majorityIndex) === server.term)
      server.commitIndex = majorityIndex;
    if ((server.nextIndex[peer] as number) <= server.log.length) this.sendAppend(server, peer);
  }

  private campaign(server: Server): void {
    server.term++;
    server.votedFor = server.id;
    server.role = 'candidate';
    server.votes = new Set([server.id]);
    this.resetElectionTimer(server);
    for (let peer = 0; peer < SERVER_COUNT; peer++) {
      if (peer !== server.id)
        this.sendRpc(
          'voteRequest',
          server,
          peer,
          server.log.length,
          getTermAt(server, server.log.length),
          [],
          0,
          false,
        );
    }
  }

  private handleClientRequest(): void {
    const leader = this.servers.find(({ role }) => role === 'leader');
    if (!leader) return;
    leader.log.push({ term: leader.term, value: 'v' });
    for (let peer = 0; peer < SERVER_COUNT; peer++) {
      if (peer !== leader.id && leader.nextIndex[peer] === leader.log.length) this.sendAppend(leader, peer);
    }
  }

  /** Sends no requests if `requestIntervalMs` is 0. */
  run(untilMs: number, requestIntervalMs: number): this {
    if (requestIntervalMs > 0) this.push(requestIntervalMs, 'request', null);
    while (this.now < untilMs) {
      const event = this.pop();
      this.now = event.at;
      const server = this.servers[event.server] as Server;
      if (event.kind === 'message' && event.message) {
        this.handle(this.servers[event.message.to] as Server, event.message);
        this.trace.push(event);
      } else if (event.kind === 'election') {
        if (event.timerEpoch === server.timerEpoch && server.role !== 'leader') this.campaign(server);
      } else if (event.kind === 'heartbeat') {
        if (event.timerEpoch !== server.leaderEpoch || server.role !== 'leader') continue;
        this.sendAppend(server, event.peer);
        this.push(this.now + 50, 'heartbeat', null, server.id, event.peer, event.timerEpoch);
      } else {
        this.push(this.now + requestIntervalMs, 'request', null);
        this.handleClientRequest();
      }
    }
    return this;
  }

  get committed(): number {
    return Math.max(...this.servers.map(({ commitIndex }) => commitIndex));
  }
}

const getTermAt = (server: Server, index: number): number =>
  index < 1 || index > server.log.length ? 0 : (server.log[index - 1] as Entry).term;

/** Runs five servers for `seconds`, with a request every `requestIntervalMs` (0 for none). */
export const runBaselineRaft = (seconds: number, requestIntervalMs: number): Cluster =>
  new Cluster(1).run(seconds * 1000, requestIntervalMs);
