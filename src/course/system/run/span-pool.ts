import { type Destination, PackedSpan } from './packed-span';
import { NEVER, type Run, type UserRequest } from './spans';

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

const NONE: readonly never[] = [];

const createRequest = (): UserRequest => ({
  kind: 0,
  sentUs: 0,
  firstTry: null,
  endedUs: NEVER,
  isAnswered: false,
  hasTrouble: false,
  hasChangingCall: false,
  missing: NONE,
});

/**
 * The objects of one run, which the next run overwrites. A table's runs have millions of spans, and each lives just
 * long enough for the garbage collector to copy it twice, and to let the heap grow to several times one run's size.
 */
export class SpanPool {
  private readonly spans: PackedSpan[] = [];
  private readonly requests: Mutable<UserRequest>[] = [];
  /**
   * The run that has them now. While one run is alive, V8 also keeps its optimized code for the simulator and the
   * recorder, which a full collection between two tables would otherwise discard.
   */
  owner: Run | null = null;
  spanCount = 0;
  private requestCount = 0;

  /** Gives all objects to a new run. The one that had them must not be read again. */
  assignTo(run: Run): void {
    this.owner = run;
    this.spanCount = 0;
    this.requestCount = 0;
  }

  takeRequest(kind: number, sentUs: number): UserRequest {
    if (this.requestCount === this.requests.length) this.requests.push(createRequest());
    const request = this.requests[this.requestCount++] as Mutable<UserRequest>;
    request.kind = kind;
    request.sentUs = sentUs;
    request.firstTry = null;
    request.endedUs = NEVER;
    request.isAnswered = false;
    request.hasTrouble = false;
    request.hasChangingCall = false;
    request.missing = NONE;
    return request;
  }

  /** Returns the span of an attempt that was just sent. The caller sets its flags. */
  takeSpan(origin: PackedSpan | UserRequest, destination: Destination, sentUs: number): PackedSpan {
    if (this.spanCount === this.spans.length) this.spans.push(new PackedSpan(origin, destination));
    return (this.spans[this.spanCount++] as PackedSpan).reset(origin, destination, sentUs);
  }
}
