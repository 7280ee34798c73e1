/** Says what became of an order, from its own tries and the crash that it met. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { capitalize, formatDuration } from '#/engine/text';
import type { StreamParams } from './roles';
import type { AppStatus, Story } from './story';

export interface Try {
  readonly attempt: number;
  readonly request: LoggedMessage;
  /** The server may send it long after the request has arrived. */
  reply?: LoggedMessage;
  keyAt?: Micros;
  /** `nth` counts the order's ledger entries, from 1. */
  work?: { readonly entry: Entry; readonly nth: number };
  /** The crash that ended this try at the server, before the reply. */
  crash?: EntryOf<'crashed'>;
}

/** `extra`: done more than once. `unpaid`: confirmed, but never done. `mislabelled`: done, but shown as failed. */
export type Harm = 'extra' | 'lost' | 'unpaid' | 'mislabelled';

export interface TrackedOrder {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  /** The first few, those that decided something, and those that haven't ended. */
  tries: readonly Try[];
  tryCount: number;
  workCount: number;
  hasKey: boolean;
  status: AppStatus;
  /** The answer or timeout that has ended the app's waiting. */
  ending?: Entry;
  /** The try whose reply the app has accepted. */
  answered?: Try;
  /** The first try that the server recognised as a repeat, and the first that a crash ended. */
  recognised?: Try;
  erased?: Try;
  /** The newest order that was done before this one, if it is newer. */
  overtaker?: { readonly number: number; readonly at: Micros };
  harm?: Harm;
  /** For an order that the app has rejected: those that it was waiting for. */
  blockers?: readonly { readonly number: number; readonly at: Micros }[];
}

type LaneMark = Explanation['marks'][number];

const findWork = ({ tries }: TrackedOrder, nth: number) => tries.find(({ work }) => work?.nth === nth);

/** Whether a repeat had to wait for the commit of another try. */
const hasWaited = ({ request, reply }: Try) => reply?.sent.at !== request.end?.at;

/** Returns how long the app had a confirmation before the work was done, or else 0. */
export function getLeadUs(order: TrackedOrder): Micros {
  const workAt = findWork(order, 1)?.work?.entry.at ?? 0;
  return order.status === 'confirmed' ? Math.max(0, workAt - (order.ending?.at ?? 0)) : 0;
}

/** Whether the server did the work after it had sent the refusal that the app shows. */
export const isDoneAfterRefusal = (order: TrackedOrder): boolean =>
  order.status === 'wrong-address' &&
  (findWork(order, 1)?.work?.entry.id ?? 0) > (order.answered?.reply?.sent.id ?? 0);

export function createExplainer(story: Story, { timeoutUs, deduplication, sends }: StreamParams) {
  const { client, server, nouns } = story;
  const nameTry = (one: Try | undefined) =>
    sends === 'once' ? `the ${nouns.request}` : `try ${one?.attempt}`;

  function describeDrop(message: LoggedMessage): string | undefined {
    if (message.end?.type !== 'dropped') return undefined;
    return describeLoss(message) ?? `arrived while ${server.name} was down`;
  }

  /** Says why a try got no answer within its timeout. */
  function describeFailure(failed: Try): string {
    const { request, reply, crash } = failed;
    if (describeDrop(request)) return `${nameTry(failed)} ${describeDrop(request)}`;
    if (crash) return `${server.name} crashed between its two writes`;
    if (!reply || !describeDrop(reply))
      return `the round trip took longer than the timeout of ${formatDuration(timeoutUs)}`;
    const noun = reply.sent.kind === 'confirmation' ? nouns.reply : 'refusal';
    const owner = sends === 'once' ? '' : ` for ${nameTry(failed)}`;
    const lateness = reply.sent.at - request.sent.at > timeoutUs ? ' was late and' : '';
    return `the ${noun}${owner}${lateness} ${describeDrop(reply)}`;
  }

  /** A lost reply can't cause it if the server saves keys, because the key is saved before the reply. */
  function listCausesOfExtra(order: TrackedOrder): string[] {
    const [first, second] = [findWork(order, 1), findWork(order, 2)] as [Try, Try];
    if (deduplication === 'never')
      return [describeFailure(first), `${server.name} took each copy for a new ${nouns.order}`];
    return (first.crash?.at ?? Infinity) <= (second.request.end?.at ?? 0)
      ? [describeFailure(first), `${nameTry(second)} found no key`]
      : [`${nameTry(second)} found no key, because ${nameTry(first)} hadn’t saved it yet`];
  }

  /** Returns the clauses of the first sentence. */
  function listCauses(order: TrackedOrder): string[] {
    const { tries, status, harm, answered, recognised, erased } = order;
    const [first] = tries as [Try];
    if (status === 'timed-out') return [...new Set(tries.map(describeFailure))];
    if (harm === 'extra') return listCausesOfExtra(order);
    if (harm === 'unpaid') return [`${nameTry(answered)} found the key, and a crash stopped the charge`];
    if (harm === 'mislabelled') {
      const [posted, refused] = [nameTry(findWork(order, 1)), nameTry(answered)];
      return [
        isDoneAfterRefusal(order)
          ? `${server.name} refused ${refused}, but comments opened again, and it posted ${posted}`
          : `${server.name} posted ${posted}, but comments closed, and it refused ${refused}`,
      ];
    }
    if (getLeadUs(order) > 0)
      return [
        `${nameTry(answered)} found the key, and its receipt came ${formatDuration(getLeadUs(order))} before the charge`,
      ];
    if (erased && deduplication === 'with the work')
      return [`${server.name} crashed before the commit, so ${nameTry(erased)} saved nothing`];
    if (recognised && hasWaited(recognised))
      return [`the unique index made ${nameTry(recognised)} wait for the commit`];
    if (recognised)
      return [
        describeFailure(tries.find(({ keyAt }) => keyAt !== undefined) ?? first),
        `${server.name} knew the ${nouns.key} of ${nameTry(recognised)}`,
      ];
    return order.tryCount > 1 || status === 'pending' ? [describeFailure(first)] : [];
  }

  /**
   * Returns at most two sentences: the cause, and the result.
   * @param finalWorkCount Higher than the order's, if tries have done the work again since `nowUs`.
   */
  function describeOrder(order: TrackedOrder, nowUs: Micros, finalWorkCount = order.workCount): string {
    const { invoked, status, ending, harm, overtaker } = order;
    if (order.blockers)
      return `${capitalize(client.name)} already had ${order.blockers.length} ${nouns.order}s without an answer, which is this playground’s limit. It never sent #${order.number}.`;
    const wait = formatDuration((ending?.at ?? nowUs) - invoked.at);
    const conjunction = ending && harm && harm !== 'lost' ? 'but' : 'and';
    const overtaking = overtaker && !harm ? story.describeOvertaking?.(overtaker.number) : undefined;
    const later = finalWorkCount > order.workCount ? 'with later tries, ' : '';
    const work = overtaking ?? later + story.describeWork(finalWorkCount);
    const result = `${client.name} ${story.statuses[status].verb} after ${wait}, ${conjunction} ${work}`;
    return [listCauses(order).join(', and '), result]
      .flatMap((text) => (text ? `${capitalize(text)}.` : []))
      .join(' ');
  }

  function listMarks(order: TrackedOrder, nowUs: Micros): LaneMark[] {
    const { tries, status, ending, harm, overtaker, recognised, erased } = order;
    const marks: LaneMark[] = [];
    const add = (node: string, at: Micros | undefined, label: string, tone: LaneMark['tone']) =>
      at !== undefined && marks.push({ node, at, label, tone });
    for (const { work, keyAt } of tries) {
      const isAgain = (work?.nth ?? 0) > 1;
      add('server', work?.entry.at, story.workLabels[isAgain ? 1 : 0], isAgain ? 'harm' : 'stored');
      if (deduplication !== 'with the work') add('server', keyAt, 'key', 'stored');
    }
    // A repeat that waits for a transaction is recognised at the commit, which has its mark.
    if (recognised && !hasWaited(recognised)) add('server', recognised.request.end?.at, 'known', 'plain');
    add('server', erased?.crash?.at, 'crash', 'fault');
    if (story.describeOvertaking && !harm) add('server', overtaker?.at, `#${overtaker?.number}`, 'plain');
    const isFalse = harm === 'mislabelled' || harm === 'unpaid';
    const tone = status === 'confirmed' ? 'ok' : 'waiting';
    if (!order.blockers)
      add('client', ending?.at ?? nowUs, story.statuses[status].label, isFalse ? 'harm' : tone);
    for (const { number, at } of order.blockers ?? []) add('client', at, `#${number}`, 'plain');
    if (order.blockers) add('client', order.invoked.at, 'rejected', 'waiting');
    return marks;
  }

  /** Returns the explanation of the order as it is now. Messages that are still under way get their ends later. */
  return function explainOrder(order: TrackedOrder, nowUs: Micros): () => Explanation {
    const text = describeOrder(order, nowUs);
    const marks = listMarks(order, nowUs);
    const messages = order.tries.flatMap(({ request, reply }) => [request, reply]);
    const omitsRepeats = order.tryCount > order.tries.length;
    // A wrong outcome is never replaced, although an app that still repeats the order can add to its harm.
    const past = order.harm ? { ...order } : undefined;
    return () => {
      const hasGrown = past !== undefined && order.workCount > past.workCount;
      return {
        text: hasGrown ? describeOrder(past, nowUs, order.workCount) : text,
        omitsRepeats: omitsRepeats || (hasGrown && order.tryCount > past.tryCount),
        marks,
        entries: listEntries(messages),
      };
    };
  };
}
