/** Judges phones that may lose their connections at any time. Each reconnection is one request. */

import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import { CALL_EFFECTS, countConnected, type PhonesState } from './live-scores';
import type { ServiceParams } from './params';
import { measureActiveFaults } from './traffic-spec';

export const liveScoresSpec = defineSpec({
  requests: { noun: ['phone', 'phones'], ignoredOps: ['reconnect'] },
  measure(run) {
    const { requests, view } = run;
    const count = (name: string) => getEffects(run, name).length;
    const phones = getNodeState<PhonesState>(getRoleNodes(view, 'phones')[0]);
    const connected = countConnected(phones);
    const startAt = requests[0]?.startedAt ?? 0;
    const endAt = Math.max(startAt, ...requests.map(({ endedAt }) => endedAt ?? view.at));
    return {
      ...measureActiveFaults(view),
      connected,
      offline: getRunParams<ServiceParams>(view).users - connected,
      calls: count(CALL_EFFECTS.sent),
      callsWithoutRoom: count(CALL_EFFECTS.full),
      callsWhileDown: count(CALL_EFFECTS.down),
      /** From the first call until the last phone is back, or until now. */
      seconds: Math.round((endAt - startAt) / 100_000) / 10,
      waiting: requests.filter(({ outcome }) => outcome === 'open'),
    };
  },
  safety: {},
  liveness: {
    'every phone reconnects': {
      findViolation: ({ waiting }) =>
        waiting.length > 0
          ? {
              text: `${formatCount(waiting.length, 'phone is', 'phones are')} still offline.`,
              involved: waiting,
            }
          : null,
      isExercised: () => true,
    },
  },
  describeProgress: ({ connected }) => `${formatCount(connected, 'phone is', 'phones are')} connected.`,
  describeSuccess({ offline, calls, seconds }) {
    if (offline > 0) return 'The phones are switched off.';
    if (calls === 0) return 'No phone had to reconnect.';
    return `Reconnecting took ${seconds} s and ${formatCount(calls, 'call')}.`;
  },
  findCaveat({ offline, callsWithoutRoom, callsWhileDown }) {
    if (offline > 0) return 'They make no calls until they restart.';
    if (callsWithoutRoom > 0) return `The service had no room for ${formatCount(callsWithoutRoom, 'call')}.`;
    return callsWhileDown > 0
      ? `${formatCount(callsWhileDown, 'call')} went to a service that was down.`
      : null;
  },
});
