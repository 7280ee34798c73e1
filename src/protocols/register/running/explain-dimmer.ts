/** Says why a request to the lamp ended as it did, from its own messages and from those of the value that it missed. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import { capitalize, formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import { describeMissedUpdate, describeSilence, describeTimeout } from './read-round';
import { type Completion, findMessage, type LoggedRequest } from './request-log';

/** An earlier request is drawn with a read only if it is this recent, or the read would be a sliver. */
const MAX_DRAWN_US = 0.8 * second;

/** The first request to end that showed that a write had taken effect: a read, or the write itself. */
export interface Proof {
  readonly value: number;
  readonly write: LoggedRequest;
  readonly request: LoggedRequest;
}

export interface ReadVerdict {
  /** A value that had surely replaced the read's before the read began. It makes the read wrong. */
  readonly conflict?: Proof | undefined;
  /** A value that was written after the read's, and was confirmed or returned before the read began. */
  readonly skipped?: Proof | undefined;
  /** A later write that was confirmed before the read ended. */
  readonly confirmed?: LoggedRequest | undefined;
  /** A later write that A had saved before the read ended. */
  readonly newer?: LoggedRequest | undefined;
  /** Each server's value when the read reached its own. */
  readonly copies?: Readonly<Record<string, number>> | undefined;
}

type LaneMark = Explanation['marks'][number];

const getName = ({ client }: LoggedRequest) => capitalize(client);
const getEnd = ({ completion }: LoggedRequest) => completion as Completion;
const getResult = (read: LoggedRequest) => Number(getEnd(read).observation.value);
const formatWait = (request: LoggedRequest) => formatDuration(getEnd(request).at - request.startUs);
const findUpdate = (write: LoggedRequest) => findMessage(write, 'replicate') ?? findMessage(write, 'store');
const listClientMessages = ({ messages, client }: LoggedRequest) =>
  messages.filter(({ sent }) => sent.from === client || sent.to === client);

function markEnd(request: LoggedRequest, tone: LaneMark['tone']): LaneMark {
  const label = request.f === 'read' ? `gets ${getResult(request)}` : 'ends';
  return { node: request.client, at: getEnd(request).at, label, tone };
}

/** Draws a read with the start and the end of another request, and any further messages, if those are recent. */
function drawPair(
  read: LoggedRequest,
  tone: LaneMark['tone'],
  other: LoggedRequest,
  further: readonly LoggedMessage[] = [],
): Omit<Explanation, 'text'> {
  const isRecent = ({ sent }: LoggedMessage) => read.startUs - sent.at <= MAX_DRAWN_US;
  const messages = listClientMessages(other).every(isRecent) ? listClientMessages(other) : [];
  const hasEnded = messages.length > 0 && other.completion?.outcome === 'ok';
  return {
    entries: listEntries([...new Set([...messages, ...further.filter(isRecent), ...read.messages])]),
    marks: [
      ...(hasEnded ? [markEnd(other, 'ok')] : []),
      { node: read.client, at: read.startUs, label: 'asks', tone: 'plain' },
      markEnd(read, tone),
    ],
  };
}

const describeProof = (read: LoggedRequest, { value, request }: Proof): string =>
  `${getName(read)} read ${getResult(read)}, although ${getName(request)} had ${request.f === 'read' ? 'read' : 'heard “done” for'} ${value} before ${getName(read)} asked.`;

function explainWrongRead(read: LoggedRequest, conflict: Proof): Explanation {
  const { value, write, request } = conflict;
  const start = describeProof(read, conflict);
  if (value < getResult(read))
    return {
      ...drawPair(read, 'harm', request),
      text: `${start} The write of ${value} had no “done”, and the earlier reads fit only if it took effect after ${getResult(read)}. No single lamp could then return to ${getResult(read)}.`,
    };
  const update = findUpdate(write) as LoggedMessage;
  return {
    // With the write, the lanes' times count from its start, as the slider's do.
    ...drawPair(read, 'harm', request, [...listClientMessages(write), update]),
    text: `${start} No single lamp could do that. Server B answered from its own copy, and update ${value} ${describeMissedUpdate(update, 'B')}.`,
  };
}

function explainAllowedRead(read: LoggedRequest, { skipped, confirmed, newer }: ReadVerdict): Explanation {
  const [name, value] = [getName(read), getResult(read)];
  if (skipped)
    return {
      ...drawPair(read, 'ok', skipped.request),
      text: `${describeProof(read, skipped)} That is allowed: the write of ${value} had no “done”, so it may take effect even after ${skipped.value}.`,
    };
  if (confirmed)
    return {
      ...drawPair(read, 'ok', confirmed),
      text: `${name} read ${value}, although Alice had heard “done” for ${confirmed.value} before that answer arrived. That is allowed: ${name} asked before the “done”, so the read can come first.`,
    };
  if (newer)
    return {
      ...drawPair(read, 'ok', newer),
      text: `${name} read ${value}, although A had saved ${newer.value} before that answer arrived. That is allowed: when ${name} asked, no “done” and no read had shown ${newer.value}.`,
    };
  const source = findMessage(read, 'forward') ? 'forwarded the read to A' : 'answered from its own copy';
  return {
    text: `Server ${read.home} ${source}. ${name} read the newest value, ${value}, after ${formatWait(read)}.`,
    entries: listEntries(read.messages),
    marks: [markEnd(read, 'ok')],
  };
}

function describeConsequence(request: LoggedRequest, { copies }: ReadVerdict): string {
  if (request.f === 'write') {
    const fate = findUpdate(request)
      ? `A saved ${request.value}, so reads may return it`
      : 'nothing was saved';
    return `So Alice can’t know what happened. In fact, ${fate}.`;
  }
  const result = `So ${getName(request)} got no value.`;
  if (!copies || !findMessage(request, 'rejection')) return result;
  return copies.A === copies.B
    ? `${result} When the read arrived, B’s ${copies.B} was up to date, but B couldn’t know that.`
    : `${result} When the read arrived, B had only ${copies.B}, and A had ${copies.A}.`;
}

function explainFailure(request: LoggedRequest, verdict: ReadVerdict): Explanation {
  const rejection = findMessage(request, 'rejection')?.sent;
  const cause = rejection
    ? describeTimeout(request, rejection, String)
    : describeSilence(request, request.home);
  const ending = rejection
    ? { node: request.home, at: rejection.at, label: 'gives up' }
    : { node: request.client, at: getEnd(request).at, label: 'no answer' };
  return {
    text: `Server ${cause}. ${describeConsequence(request, verdict)}`,
    entries: listEntries(request.messages),
    marks: [{ ...ending, tone: 'waiting' }],
  };
}

export function explainRequest(request: LoggedRequest, verdict: ReadVerdict): Explanation {
  if (getEnd(request).outcome !== 'ok') return explainFailure(request, verdict);
  if (verdict.conflict) return explainWrongRead(request, verdict.conflict);
  if (request.f === 'read') return explainAllowedRead(request, verdict);
  const wait = findMessage(request, 'store') ? 'waited until B had saved it too' : 'didn’t wait for B';
  return {
    text: `Server A saved ${request.value}, and ${wait}. So Alice heard “done” after ${formatWait(request)}.`,
    entries: listEntries(request.messages),
    marks: [markEnd(request, 'ok')],
  };
}
