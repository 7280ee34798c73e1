/**
 * Turns a service's trace entries into load events (arrivals, rejections, completions) for the charts. Unlike
 * the service itself, the meter knows whether the client is still waiting when a job finishes.
 */

import type { LoadListener, Meter } from '#/engine/contracts/meter';
import { asMessage } from '#/engine/contracts/selectors';
import type { Entry, EntryOf, Micros, NodeId, SimulationConfig } from '#/engine/sim';
import { DEFAULT_PARAMS } from './params';
import type { ServiceMessages } from './types';

interface Job {
  readonly from: NodeId;
  readonly call: string;
  readonly arrivedAt: Micros;
  /**
   * The simulator event in which the request arrived. A rejection in a later event means that the job was
   * queued first.
   */
  readonly event: number;
  /** −1 while the job is queued. */
  startedAt: Micros;
}

interface NodeRecord {
  readonly isService: boolean;
  /** The start time of each pending call. */
  readonly calls: Map<string, Micros>;
  readonly jobs: Map<string, Job>;
  /** Requests received since the node started. */
  requests: number;
  breakerMode: string;
}

/** The start or end of a job, taken from its timer or from its lookup messages. */
interface JobEvent {
  readonly node: NodeId | null;
  /** The job ID, which is also the name of its timer. */
  readonly name: string;
  readonly at: Micros;
  readonly call?: string;
}

const createRecord = (isService: boolean): NodeRecord => ({
  isService,
  calls: new Map(),
  jobs: new Map(),
  requests: 0,
  breakerMode: 'closed',
});

class ServiceMeter implements Meter {
  constructor(
    private readonly records: ReadonlyMap<NodeId, NodeRecord>,
    private readonly service: NodeId | null,
    private workers: number,
  ) {}

  process(entry: Entry, listener: LoadListener): void {
    switch (entry.type) {
      case 'sent':
        this.onSent(entry, listener);
        break;
      case 'delivered':
        this.onDelivered(entry, listener);
        break;
      case 'timer set':
        this.onJobStarted(entry, listener);
        break;
      case 'timer fired':
        this.onJobFinished(entry, listener);
        break;
      case 'note':
        this.onNote(entry, listener);
        break;
      case 'started':
        if (this.getRecord(entry.node).isService) listener.onWorkerCount(entry.node as NodeId, this.workers);
        break;
      case 'crashed':
        this.onCrash(entry, listener);
        break;
      case 'command':
        if (entry.rejection === null && entry.command.verb === 'set' && entry.command.param === 'workers') {
          this.workers = Number(entry.command.value);
          for (const [id, { isService }] of this.records)
            if (isService) listener.onWorkerCount(id, this.workers);
        }
    }
  }

  private getRecord(node: NodeId | null): NodeRecord {
    return this.records.get(node as NodeId) as NodeRecord;
  }

  private onSent(entry: EntryOf<'sent'>, listener: LoadListener): void {
    const { from, to, at } = entry;
    const { kind, body } = asMessage<ServiceMessages>(entry);
    if (kind === 'request') {
      if (body.attempt === 1) this.onCallStarted(from, body.call, at, listener);
      listener.onAttempt(from, to, body.attempt);
    } else if (kind === 'rejection') this.onJobRejected(entry, body.job, listener);
    else if (kind === 'lookup')
      this.onJobStarted({ node: from, name: body.job, at, call: body.call }, listener);
  }

  private onDelivered(entry: EntryOf<'delivered'>, listener: LoadListener): void {
    const { to, at } = entry;
    const { kind, body } = asMessage<ServiceMessages>(entry);
    if (kind === 'request') this.onRequestDelivered(entry, body.call, listener);
    else if (kind === 'answer') this.onCallEnded(to, body.call, 'ok', at, listener);
    else if (kind === 'found')
      this.onJobFinished({ node: to, name: body.job, at, call: body.call }, listener);
  }

  private onCallStarted(node: NodeId, callId: string, at: Micros, listener: LoadListener): void {
    this.getRecord(node).calls.set(callId, at);
    listener.onCallStart(node);
  }

  private onCallEnded(
    node: NodeId,
    callId: string,
    outcome: 'ok' | 'failed' | 'unknown',
    at: Micros,
    listener: LoadListener,
  ): void {
    const { calls } = this.getRecord(node);
    const startedAt = calls.get(callId);
    if (startedAt === undefined) return;
    calls.delete(callId);
    listener.onCallEnd(node, outcome, at - startedAt);
  }

  private onRequestDelivered(entry: EntryOf<'delivered'>, callId: string, listener: LoadListener): void {
    const record = this.getRecord(entry.to);
    const { from, event, at } = entry;
    record.jobs.set(`job ${++record.requests}`, { from, call: callId, event, arrivedAt: at, startedAt: -1 });
    listener.onArrival(entry.to);
  }

  private onJobStarted({ node, name, at, call }: JobEvent, listener: LoadListener): void {
    const job = this.getRecord(node).jobs.get(name);
    if (job === undefined || (call ?? job.call) !== job.call) return;
    job.startedAt = at;
    listener.onWorkStart(node as NodeId, at - job.arrivedAt);
  }

  private onJobFinished({ node, name, at, call }: JobEvent, listener: LoadListener): void {
    const { jobs } = this.getRecord(node);
    const job = jobs.get(name);
    if (job === undefined || (call ?? job.call) !== job.call) return;
    jobs.delete(name);
    listener.onWorkEnd(node as NodeId, at - job.startedAt, this.getRecord(job.from).calls.has(job.call));
  }

  private onJobRejected(entry: EntryOf<'sent'>, id: string, listener: LoadListener): void {
    const { jobs } = this.getRecord(entry.from);
    const job = jobs.get(id);
    if (job === undefined) return;
    jobs.delete(id);
    // A job that has started is rejected only when its lookup times out.
    if (job.startedAt >= 0) listener.onWorkEnd(entry.from, entry.at - job.startedAt, false);
    else listener.onRejection(entry.from, job.event !== entry.event);
  }

  private onNote(entry: EntryOf<'note'>, listener: LoadListener): void {
    const node = entry.node as NodeId;
    const { data } = entry;
    if (data?.kind === 'breaker changed' && this.service !== null) {
      this.getRecord(node).breakerMode = data.mode;
      listener.onBreakerChange(node, this.service, data.mode);
      return;
    }
    if (data?.kind !== 'call abandoned') return;
    const callId = String(data.callId);
    // A call that the breaker blocked has sent no request, so this is its first trace entry.
    if (!this.getRecord(node).calls.has(callId)) this.onCallStarted(node, callId, entry.at, listener);
    this.onCallEnded(node, callId, data.outcome, entry.at, listener);
  }

  /** A crash ends all of the node's calls and jobs, and resets its breaker. */
  private onCrash(entry: EntryOf<'crashed'>, listener: LoadListener): void {
    const node = entry.node as NodeId;
    const record = this.getRecord(node);
    for (const call of [...record.calls.keys()]) this.onCallEnded(node, call, 'unknown', entry.at, listener);
    for (const { startedAt } of record.jobs.values()) {
      if (startedAt < 0) listener.onRejection(node, true);
      else listener.onWorkEnd(node, entry.at - startedAt, false);
    }
    record.jobs.clear();
    record.requests = 0;
    if (record.breakerMode !== 'closed' && this.service !== null)
      listener.onBreakerChange(node, this.service, 'closed');
    record.breakerMode = 'closed';
  }
}

const isServiceRole = (role: string) => role === 'service' || role === 'score-service';

export function createServiceMeter({ nodes, params }: SimulationConfig): Meter {
  const records = nodes.map(({ id, role }): [NodeId, NodeRecord] => [id, createRecord(isServiceRole(role))]);
  const service = nodes.find(({ role }) => isServiceRole(role))?.id ?? null;
  return new ServiceMeter(new Map(records), service, Number(params?.workers ?? DEFAULT_PARAMS.workers));
}
