// The baseline for the simulator benchmark: five nodes exchanging messages on a plain binary heap. It has
// handlers and a trace, but no faults, causality, clocks or digest.

interface Message {
  from: number;
  to: number;
  type: string;
  body: { n: number };
  sentAt: number;
}

interface Event {
  at: number;
  seq: number;
  kind: 'message' | 'timer';
  message: Message;
}

interface Peer {
  received: number;
  lastSender: number;
  onMessage(loop: Loop, message: Message): void;
}

const isEarlier = (x: Event, y: Event): boolean => x.at < y.at || (x.at === y.at && x.seq < y.seq);

class Loop {
  private readonly heap: Event[] = [];
  private rngState: number;
  private seq = 0;
  now = 0;

  constructor(
    seed: number,
    private readonly useIntegerTime: boolean,
  ) {
    this.rngState = seed;
  }

  /** Returns a number in [0, 1). */
  random(): number {
    this.rngState = (this.rngState + 0x6d2b79f5) | 0;
    let t = Math.imul(this.rngState ^ (this.rngState >>> 15), 1 | this.rngState);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  }

  /** Returns 5 to 15 ms, as fractional milliseconds or integer microseconds. */
  private latency(): number {
    return this.useIntegerTime ? 5_000 + Math.floor(this.random() * 10_001) : 5 + this.random() * 10;
  }

  send(from: number, to: number, type: string, body: { n: number }): void {
    const message = { from, to, type, body, sentAt: this.now };
    const item: Event = { at: this.now + this.latency(), seq: this.seq++, kind: 'message', message };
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

  next(): Event {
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
}

/** Runs `events` events with `inFlight` messages circulating, and returns the trace. */
export function runBaselineLoop(
  eventCount: number,
  inFlight: number,
  useIntegerTime = false,
): readonly Event[] {
  const loop = new Loop(1, useIntegerTime);
  const peers: Peer[] = [];
  for (let id = 0; id < 5; id++) {
    peers.push({
      received: 0,
      lastSender: -1,
      onMessage(eventLoop, message) {
        this.received++;
        this.lastSender = message.from;
        eventLoop.send(id, (id + 1 + Math.floor(eventLoop.random() * 4)) % 5, 'ping', {
          n: message.body.n + 1,
        });
      },
    });
  }
  for (let i = 0; i < inFlight; i++) loop.send(i % 5, (i + 1) % 5, 'ping', { n: 0 });
  const trace: Event[] = [];
  for (let i = 0; i < eventCount; i++) {
    const event = loop.next();
    loop.now = event.at;
    peers[event.message.to]?.onMessage(loop, event.message);
    trace.push(event);
  }
  return trace;
}
