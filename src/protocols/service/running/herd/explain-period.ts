/** Says what happened to the phones and their service in one second. */

import { extent, greatest, rollups } from 'd3-array';
import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { MAX_SILENCE_US } from '../../live-scores';
import {
  type Call,
  hasArrived,
  isRejected,
  type Outage,
  type Period,
  PHONE_COUNT,
  type Phone,
  ROOM,
  type Wait,
} from './period';

/** The state at the end of a second. */
interface Ending {
  readonly atUs: Micros;
  readonly phones: readonly Phone[];
  readonly outage: Outage | null;
  /** The latest call that brought a phone back. */
  readonly lastCall: Call | undefined;
}

type LaneMark = Explanation['marks'][number];

const getEndUs = ({ request }: Call) => Number(request.end?.at);

/** Draws one message for all that left together, and one answer for each wave. */
function drawCalls(calls: readonly Call[]): Pick<Explanation, 'entries' | 'omitsRepeats'> {
  const drawn = rollups(
    calls,
    ([call]) => call as Call,
    (call) => `${call.request.sent.at} ${isRejected(call)}`,
  ).map(([, call]) => call);
  const requests = new Map(drawn.map(({ request }) => [request.sent.at, request]));
  return {
    entries: listEntries([...requests.values(), ...drawn.map(({ reply }) => reply)]),
    omitsRepeats: requests.size < calls.length,
  };
}

const markWait = ({ fromUs, durationUs }: Wait): LaneMark => ({
  node: 'phones',
  at: fromUs,
  label: `waits ${formatDuration(durationUs)}`,
  tone: 'waiting',
});

function describeWaits(calls: readonly Call[]): string {
  const [least, most] = extent(calls, ({ wait }) => wait?.durationUs ?? 0).map((us) =>
    formatDuration(Number(us)),
  );
  if (calls.every(({ wait }) => !wait)) return 'The phones had called without any wait.';
  return least === most ? `Each phone had waited ${least}.` : `The phones had waited ${least} to ${most}.`;
}

function explainFlood({ calls }: Period): Explanation {
  const arrived = calls.filter(({ request }) => hasArrived(request));
  const rejected = arrived.filter(isRejected);
  const isWave = arrived.length > 1 && new Set(arrived.map(getEndUs)).size === 1;
  return {
    text: `${formatCount(arrived.length, 'call')} arrived ${isWave ? 'at the same moment' : 'in this second'}, and the service rejected ${rejected.length}, because its ${ROOM} places were taken. ${describeWaits(arrived)}`,
    ...drawCalls(arrived),
    marks: [
      {
        node: 'service',
        at: getEndUs(rejected[0] as Call),
        label: `${rejected.length} rejected`,
        tone: 'failed',
      },
    ],
  };
}

function describeFate({ end }: LoggedMessage): string {
  if (end?.type !== 'dropped') return 'found room';
  return end.reason === 'cut' ? 'hit the cut' : 'found the service down';
}

function explainOffline({ calls }: Period, { atUs, phones }: Ending): Explanation {
  const offline = phones.filter((phone) => phone.mode !== 'online');
  const waiting = offline.filter((phone) => phone.mode === 'waiting');
  const longest = greatest(waiting, ({ wait }) => wait.durationUs);
  const fates = rollups(
    calls,
    ({ length }) => length,
    ({ request }) => describeFate(request),
  );
  const traffic = fates.map(([fate, count]) => `${formatCount(count, 'call')} ${fate}`).join(', and ');
  const share = waiting.length < offline.length ? `${waiting.length} of them ` : '';
  const cause = longest
    ? `${share}in a wait of ${waiting.length > 1 ? 'up to ' : ''}${formatDuration(longest.wait.durationUs)}`
    : 'still waiting for a reply';
  const example = (longest ?? offline[0])?.call;
  return {
    text: `${formatCount(offline.length, 'phone was', 'phones were')} offline, ${cause}. In this second, ${traffic || 'no call reached the service'}.`,
    ...drawCalls([...new Set([...calls, ...(example ? [example] : [])])]),
    marks: [
      longest
        ? markWait(longest.wait)
        : { node: 'phones', at: atUs, label: `${offline.length} offline`, tone: 'waiting' },
    ],
  };
}

function explainReturn({ fromUs, toUs, rejectedCount }: Outage, call: Call): Explanation {
  const wait = call.wait ? `, after a wait of ${formatDuration(call.wait.durationUs)}` : '';
  return {
    text: `The last phone came back${wait}. Reconnecting took ${formatDuration(Number(toUs) - fromUs)}, and the service rejected ${rejectedCount > 0 ? formatCount(rejectedCount, 'call') : 'no call'}.`,
    ...drawCalls([call]),
    marks: [
      ...(call.wait ? [markWait(call.wait)] : []),
      { node: 'phones', at: Number(toUs), label: 'online', tone: 'ok' },
    ],
  };
}

/** Explains a flood, or else phones that are offline, or else the scores. */
export function explainPeriod(period: Period, ending: Ending): Explanation {
  const { atUs, phones, outage, lastCall } = ending;
  if (period.calls.some(isRejected)) return explainFlood(period);
  if (phones.some(({ mode }) => mode !== 'online')) return explainOffline(period, ending);
  const entries = listEntries(period.scores);
  if (!period.scores.some(hasArrived))
    return {
      text: `No score arrived in this second. A phone calls once it has heard nothing for ${formatDuration(MAX_SILENCE_US)}.`,
      entries,
      marks: [
        { node: 'service', at: period.startUs, label: 'second begins', tone: 'plain' },
        { node: 'phones', at: atUs, label: 'no score', tone: 'waiting' },
      ],
    };
  if (outage && lastCall && Number(outage.toUs) > period.startUs) return explainReturn(outage, lastCall);
  return { text: `Scores arrived, and all ${PHONE_COUNT} phones were online.`, entries, marks: [] };
}
