/** Selects the messages to draw at the cursor: those in flight, recent losses, or rates under load. */

import type { Entry, EntryOf, Json, MessageView, Micros, NodeId } from '#/engine/sim';
import { groupDigits } from '#/engine/text';
import type { Run } from '../run';

export interface StageMessage {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  /** The label of its kind, for a group whose texts differ. */
  readonly kindLabel: string;
  readonly style: 'request' | 'reply' | 'refusal' | 'lost' | 'held';
  /** Routine messages are drawn as dots. */
  readonly isRoutine: boolean;
  /** The number of messages that it stands for. */
  readonly count: number;
  /** True if `count` is a number of messages per second, which `text` includes. */
  readonly isRate?: boolean;
  /** Null for a message that is no longer in flight, and for a rate. */
  readonly source: MessageView | null;
  /** Returns its position, from 0 at the sender to 1 at the receiver. */
  readonly getProgress: (now: Micros) => number;
}

type Described = { readonly from: NodeId; readonly to: NodeId; readonly kind: string; readonly body?: Json };

/** The number of recent trace entries to search, which bounds the work per event. */
const MAX_SCANNED_ENTRIES = 3_000;
const MAX_LOST_MESSAGES = 3;

const getMessageKey = ({ from, to, kind, nth, copy }: MessageView): string =>
  `${from}→${to} ${kind} ${nth} ${copy}`;

function describe(run: Run, { from, to, kind, body }: Described) {
  const message = body === undefined ? null : { kind, body };
  const { label: kindLabel, isReply } = run.labels.getMessage(kind);
  return {
    from,
    to,
    kindLabel,
    text: groupDigits((message && run.messageLabel(message)) ?? kindLabel),
    style: message && run.isRefusal(message) ? 'refusal' : isReply ? 'reply' : 'request',
    isRoutine: message !== null && run.isRoutine(message),
    count: 1,
    source: null,
  } as const;
}

function getInFlight(run: Run): readonly StageMessage[] {
  return run.view().messages.map((source) => {
    const { status, progress, leftAt, arrivesAt } = source;
    return {
      ...describe(run, source),
      ...(status !== 'in flight' && { style: 'held', isRoutine: false }),
      key: getMessageKey(source),
      source,
      getProgress: (now) =>
        status === 'in flight' && arrivesAt > leftAt ? (now - leftAt) / (arrivesAt - leftAt) : progress,
    };
  });
}

/** A lost message stays in sight until a later one arrives in the same direction. */
function getLost(run: Run): readonly StageMessage[] {
  const trace = run.trace().slice(-MAX_SCANNED_ENTRIES);
  const lost: StageMessage[] = [];
  const finishedRoutes = new Set<string>();
  for (let i = trace.length - 1; i >= 0 && lost.length < MAX_LOST_MESSAGES; i--) {
    const entry = trace[i] as Entry;
    if (entry.type !== 'delivered' && entry.type !== 'dropped') continue;
    const route = `${entry.from} ${entry.to}`;
    if (finishedRoutes.has(route)) continue;
    finishedRoutes.add(route);
    if (entry.type === 'delivered') continue;
    const { from, to, kind, nth } = entry;
    const sent = trace.findLast(
      (other): other is EntryOf<'sent'> =>
        other.type === 'sent' &&
        other.nth === nth &&
        other.kind === kind &&
        other.from === from &&
        other.to === to,
    );
    const message = describe(run, sent ?? entry);
    lost.push({ ...message, key: `lost ${entry.id}`, style: 'lost', getProgress: () => entry.progress });
  }
  return lost;
}

const SECOND_US = 1_000_000;
const MAX_SCANNED_ENTRIES_UNDER_LOAD = 20_000;
/** During playback, rates change this often per second of real time, so that they can be read. */
const RATE_UPDATES_PER_SECOND = 3;

/**
 * Under load, single messages are too brief to see. Returns the messages per second of each kind and
 * direction, each named after the latest one. Lost messages have one rate per direction.
 */
function getRates(run: Run, isPlaying: boolean): readonly StageMessage[] {
  const stepUs = isPlaying ? run.scenario.playbackUsPerSecond / RATE_UPDATES_PER_SECOND : 1;
  const untilUs = Math.floor(run.now() / stepUs) * stepUs || run.now();
  const trace = run.trace();
  const last = trace.findLastIndex(({ at }) => at <= untilUs);
  const first = Math.max(0, last - MAX_SCANNED_ENTRIES_UNDER_LOAD);
  // If a second has too many entries, the rate is estimated from its last part.
  const windowUs = first > 0 ? Math.min(SECOND_US, untilUs - (trace[first] as Entry).at || 1) : SECOND_US;
  const totals = new Map<string, { entry: EntryOf<'sent' | 'dropped'>; count: number }>();
  for (let i = last; i >= first; i--) {
    const entry = trace[i] as Entry;
    if (entry.at <= untilUs - windowUs) break;
    if (entry.type !== 'sent' && entry.type !== 'dropped') continue;
    const key = `${entry.from} ${entry.to} ${entry.type === 'sent' ? `1 ${entry.kind}` : '2'}`;
    const total = totals.get(key) ?? { entry, count: 0 };
    total.count++;
    totals.set(key, total);
  }
  return [...totals]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, { entry, count: total }]) => {
      const message = describe(run, entry);
      const count = Math.round((total * SECOND_US) / windowUs);
      const [style, name] =
        entry.type === 'dropped' ? (['lost', 'lost'] as const) : [message.style, message.text];
      const text = `${name} ${groupDigits(String(count))}/s`;
      return { ...message, key, count, style, text, isRate: true, getProgress: () => 0.5 };
    });
}

export const getStageMessages = (run: Run, isPlaying = false): readonly StageMessage[] =>
  run.isMetered ? getRates(run, isPlaying) : [...getLost(run), ...getInFlight(run)];
