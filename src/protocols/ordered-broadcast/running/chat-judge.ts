/** Follows each post until every copy shows it, and each read until it is answered. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import { KEPT_GAPS } from '#/engine/running/session';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { type Account, createExplainer, type Journey, type Read, toExplanation } from './explain-chat';
import {
  type ChatMessages,
  type ChatParams,
  type ChatPost,
  hasCoordinator,
  hasCopy,
  hasPost,
  listVisiblePosts,
  type PostSet,
  type Replica,
} from './roles';
import { type Anomaly, getUserId, type Story } from './story';

/**
 * `held`: a server held it back. `piled up`: together with another post. `held at home`: its writer's server did,
 * although none of its own messages was lost. `overtaken`: the coordinator put three later posts before it.
 */
export type ChatTag = Status | Anomaly | 'held' | 'piled up' | 'held at home' | 'overtaken';

export interface ChatFacts {
  readonly anomalies: readonly Anomaly[];
  /** The latest posts that a server showed out of order. */
  readonly misplaced: readonly { readonly node: string; readonly call: string }[];
  /** What the latest read missed, if it was stale. */
  readonly missed: { readonly node: string; readonly text: string } | null;
  readonly heldCounts: Readonly<Record<string, number>>;
  /** How often a server has begun to hold a post back. */
  readonly holdCount: number;
}

/** Something harmless that happened to a post. An outcome has its tags only if it tells of it. */
interface Remark {
  readonly account: Account;
  readonly tags: readonly ChatTag[];
}

interface TrackedPost extends Journey {
  hold: (Remark & { readonly node: string }) | null;
  /** An allowed swap. */
  swap: Remark | null;
  overtakerCount: number;
  isOverdue: boolean;
  isWrong: boolean;
}

interface TrackedRead extends Read {
  /** The posts that were under way when it began, and those of them that were saved. */
  readonly written: readonly Journey[];
  readonly saved: readonly Journey[];
}

const MAX_MISPLACED = 24;

/** Returns whether a server showed one post while it lacked the other. */
const isFirst = (node: string, a: Journey, b: Journey): boolean =>
  (a.showings[node]?.id ?? Infinity) < (b.showings[node]?.id ?? Infinity);

export class ChatJudge implements RunningJudge<ChatFacts> {
  /** By call, in the order of writing. */
  private readonly posts = new Map<string, TrackedPost>();
  private readonly reads = new Map<string, TrackedRead>();
  private readonly ledger = new Ledger(() => null);
  /** By server. */
  private readonly visiblePosts = new Map<string, readonly ChatPost[]>();
  /** The posts that this event has brought to their last screen in order. */
  private readonly finished: { readonly tracked: TrackedPost; readonly remark: Remark }[] = [];
  private readonly servers: readonly string[];
  private readonly explainer: ReturnType<typeof createExplainer>;
  private facts: ChatFacts = { anomalies: [], misplaced: [], missed: null, heldCounts: {}, holdCount: 0 };
  private nowUs: Micros = 0;

  constructor(
    private readonly story: Story,
    private readonly params: ChatParams,
    private readonly report: (outcome: Outcome<ChatTag>) => void,
  ) {
    this.servers = Object.keys(story.users);
    this.explainer = createExplainer(story, params);
  }

  getFacts(): ChatFacts {
    return this.facts;
  }

  onEntry(entry: Entry): void {
    this.nowUs = entry.at;
    const message = this.ledger.read(entry);
    if (message?.end) this.onMessageEnd(message, message.end);
    else if (message) this.onSent(message);
    else if (entry.type === 'timer fired') this.onDeadline(entry.name);
    else if (entry.type !== 'persisted') return;
    else if (entry.key === 'written') this.onWritten(entry.value as ChatPost);
    else if (entry.key === 'shown') this.onShown(entry);
    else {
      this.onHandled(entry.node as string, entry.value as Replica);
      this.reportFinished(entry.node as string, entry.value as Replica);
    }
  }

  private listCarried({ body }: EntryOf<'sent'>): TrackedPost[] {
    return ((body as Partial<ChatMessages['post']>).posts ?? []).flatMap(
      ({ call }) => this.posts.get(call) ?? [],
    );
  }

  private onSent(message: LoggedMessage): void {
    const { sent } = message;
    const { kind, body } = asMessage<ChatMessages>(sent);
    for (const { firstTries } of this.listCarried(sent)) firstTries[sent.to] ??= message;
    if (kind === 'rejected') this.reject(body.call, sent.from, false);
    if (kind !== 'read' && kind !== 'readReply') return;
    if (sent.from === getUserId(sent.to)) {
      const written = [...this.posts.values()];
      const saved = written.filter(({ answeredUs }) => answeredUs !== null);
      this.reads.set(body.call, { server: sent.to, startUs: sent.at, messages: [], written, saved });
    } else if (sent.to !== getUserId(sent.from)) this.reads.get(body.call)?.messages.push(message);
    else if (kind === 'readReply') this.onRead(body.call, body.shown);
  }

  private onMessageEnd(message: LoggedMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    if (end.type === 'dropped') {
      if (end.from === getUserId(end.to))
        this.reject((message.sent.body as { call: string }).call, end.to, true);
      return;
    }
    for (const tracked of this.listCarried(message.sent)) {
      tracked.arrivals[end.to] ??= message;
      if (end.kind !== 'saved') continue;
      tracked.answeredUs = end.at;
      this.update(tracked);
    }
  }

  private onWritten(post: ChatPost): void {
    this.posts.set(post.call, {
      post,
      startUs: this.nowUs,
      firstTries: {},
      arrivals: {},
      showings: {},
      answeredUs: null,
      hold: null,
      swap: null,
      overtakerCount: 0,
      isOverdue: false,
      isWrong: false,
    });
  }

  private onShown(entry: EntryOf<'persisted'>): void {
    const node = entry.node as string;
    const tracked = this.posts.get((entry.value as ChatPost).call) as TrackedPost;
    tracked.showings[node] = entry;
    if (node === tracked.post.author) tracked.answeredUs = entry.at;
    const missing = [...this.posts.values()].filter(({ showings }) => !showings[node]);
    if (hasCoordinator(this.params) && node === this.params.coordinator)
      for (const other of missing) if (other.startUs < tracked.startUs) other.overtakerCount++;
    this.checkOrder(tracked, node, missing);
    this.update(tracked);
  }

  /** Blames a post that a server has just shown. Two posts that swap count once, when the second order appears. */
  private checkOrder(tracked: TrackedPost, node: string, missing: readonly TrackedPost[]): void {
    const { harms } = this.story;
    const { author, call } = tracked.post;
    const causes = harms.includes('early') ? missing.filter((other) => isFirst(author, other, tracked)) : [];
    const cause = causes.at(-1);
    if (cause)
      this.blame(tracked, 'early', this.explainer.explainEarly(tracked, cause, node), [{ node, call }]);
    const others = this.servers.filter((id) => id !== node);
    for (const other of missing.toReversed()) {
      const witness = others.find((id) => isFirst(id, other, tracked));
      if (!witness || causes.includes(other) || others.some((id) => isFirst(id, tracked, other))) continue;
      const isHarm = harms.includes('swapped');
      const account = this.explainer.explainSwap(tracked, other, node, witness, isHarm);
      if (isHarm)
        this.blame(tracked, 'swapped', account, [
          { node, call },
          { node: witness, call: other.post.call },
        ]);
      else tracked.swap ??= { account, tags: ['swapped'] };
      return;
    }
  }

  /** Finds the posts that a server has begun to hold back. */
  private onHandled(node: string, { held }: Replica): void {
    const { trigger } = this.ledger;
    const newCount = held.filter(
      ({ call }) => trigger && this.posts.get(call)?.arrivals[node] === trigger,
    ).length;
    this.facts = {
      ...this.facts,
      heldCounts: { ...this.facts.heldCounts, [node]: held.length },
      holdCount: this.facts.holdCount + newCount,
    };
    for (const { call, author } of held) {
      const tracked = this.posts.get(call) as TrackedPost;
      // Of two servers that hold a post, the first is described, unless only the second has a pile.
      const { hold } = tracked;
      const isNewPile = held.length > 1 && hold?.node !== node && !hold?.tags.includes('piled up');
      if (hold && !tracked.showings[hold.node] && !isNewPile) continue;
      const source = hasCoordinator(this.params) ? this.params.coordinator : author;
      const missing = [...this.posts.values()].findLast(
        (other) => isFirst(source, other, tracked) && !other.arrivals[node] && !other.showings[node],
      ) as Journey;
      const sinceUs = tracked.arrivals[node]?.end?.at ?? this.nowUs;
      const tags: ChatTag[] = held.length > 1 ? ['held', 'piled up'] : ['held'];
      if (node === author && Object.values(tracked.firstTries).every(({ end }) => end?.type === 'delivered'))
        tags.push('held at home');
      tracked.hold = { node, tags, account: this.explainer.explainHold(tracked, missing, node, sinceUs) };
      this.update(tracked);
    }
  }

  private onDeadline(call: string): void {
    const [tracked, read] = [this.posts.get(call), this.reads.get(call)];
    this.reads.delete(call);
    if (read)
      this.emit(
        call,
        read.server,
        read.startUs,
        this.nowUs,
        ['unknown'],
        this.explainer.explainUnansweredRead(read),
      );
    if (!tracked) return;
    tracked.isOverdue = true;
    this.update(tracked);
  }

  private onRead(call: string, shown: PostSet): void {
    const read = this.reads.get(call);
    if (!read) return;
    this.reads.delete(call);
    const isMissing = ({ post }: Journey) => !hasPost(shown, post);
    const missed = read.saved.findLast(isMissing);
    const missing = missed ?? read.written.findLast(isMissing);
    const account = this.explainer.explainRead(read, this.nowUs, missing, missed !== undefined);
    this.facts = { ...this.facts, missed: missed ? { node: read.server, text: missed.post.text } : null };
    this.emit(
      call,
      read.server,
      read.startUs,
      this.nowUs,
      missed ? this.addAnomaly('stale') : ['right'],
      account,
    );
  }

  /** Reports a post that has arrived everywhere, is held back, or is overdue. */
  private update(tracked: TrackedPost): void {
    const { post, showings, startUs, answeredUs, hold, swap, overtakerCount } = tracked;
    const lacking = this.servers.find((id) => hasCopy(this.params, id) && !showings[id]);
    const isDone = !lacking && answeredUs !== null;
    if (isDone) this.posts.delete(post.call);
    if (tracked.isWrong) return;
    const emit = (status: Status, { account, tags }: Remark) =>
      this.emit(post.call, post.author, startUs, answeredUs ?? this.nowUs, [status, ...tags], account);
    const finish = (remark: Remark) => this.finished.push({ tracked, remark });
    const status = answeredUs === null ? 'unknown' : 'unsynced';
    if (!isDone) {
      if (hold && !showings[hold.node]) emit(status, hold);
      else if (tracked.isOverdue)
        emit(
          status,
          swap ?? { account: this.explainer.explainDelay(tracked, lacking ?? post.author), tags: [] },
        );
    } else if (overtakerCount >= 3 || !(swap || hold)) {
      const account = this.explainer.explainArrival(tracked, overtakerCount);
      finish({ account, tags: overtakerCount >= 3 ? ['overtaken'] : [] });
    } else if (swap) finish(swap);
    else if (hold)
      finish({ ...hold, account: this.explainer.explainRelease(tracked, hold.account, hold.node) });
  }

  /** Runs at the end of a server's event, when the stage is as an explanation will show it. */
  private reportFinished(server: string, replica: Replica): void {
    this.visiblePosts.set(server, listVisiblePosts(replica));
    for (const { tracked, remark } of this.finished.splice(0)) {
      const { post, startUs, answeredUs } = tracked;
      const early = this.findVisibleEarlyPost();
      const account = early ? this.explainer.addContrast(tracked, remark.account, early) : remark.account;
      this.emit(post.call, post.author, startUs, answeredUs as Micros, ['right', ...remark.tags], account);
    }
  }

  /** Where swaps are harm too, a misplaced post need not be early. */
  private findVisibleEarlyPost(): ChatPost | undefined {
    if (this.story.harms.includes('swapped')) return undefined;
    return this.facts.misplaced
      .flatMap(({ node, call }) => this.visiblePosts.get(node)?.find((post) => post.call === call) ?? [])
      .at(-1);
  }

  private addAnomaly(anomaly: Anomaly): [Status, ...ChatTag[]] {
    const anomalies = [...new Set([...this.facts.anomalies, anomaly])];
    this.facts = { ...this.facts, anomalies };
    return ['wrong', anomaly];
  }

  private blame(
    tracked: TrackedPost,
    anomaly: Anomaly,
    account: Account,
    places: ChatFacts['misplaced'],
  ): void {
    this.facts = { ...this.facts, misplaced: [...this.facts.misplaced, ...places].slice(-MAX_MISPLACED) };
    const tags = this.addAnomaly(anomaly);
    if (tracked.isWrong) return;
    tracked.isWrong = true;
    const { post, startUs, answeredUs } = tracked;
    // Harm to a post that has left the strip is shown where its outcome ends.
    const isOnStrip = this.nowUs - startUs <= KEPT_GAPS * this.story.gapUs;
    const endUs = isOnStrip ? (answeredUs ?? this.nowUs) : this.nowUs;
    this.emit(post.call, post.author, startUs, endUs, tags, account);
  }

  private reject(call: string, server: string, isDown: boolean): void {
    this.reads.delete(call);
    this.emit(
      call,
      server,
      this.nowUs,
      this.nowUs,
      ['error'],
      this.explainer.explainRejection(server, this.nowUs, isDown),
    );
  }

  /** @param endUs When the user had an answer, so that a wait is the user's. */
  private emit(
    id: string,
    server: string,
    startUs: Micros,
    endUs: Micros,
    tags: [Status, ...ChatTag[]],
    account: Account,
  ): void {
    this.report({
      id,
      node: getUserId(server),
      startUs,
      endUs,
      status: tags[0],
      listTags: () => tags,
      explain: () => toExplanation(account),
    });
  }
}
