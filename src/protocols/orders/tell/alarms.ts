/**
 * Apps that report a failure when no confirmation comes in time. An alarm is false if the pizza was baked all the same.
 * How soon a crash is noticed is told of the first app.
 */

import type { View } from '#/sim';
import { of } from '../../by-role';
import type { Teller } from '../../telling';
import { bakedFor, type OrderSeen, ordersIn } from '../totals';

const isReported = ({ saw }: OrderSeen): boolean => saw === 'silence' || saw === 'late confirmation';
const firstApp = (view: View): string => of(view, 'app')[0]?.id ?? 'app';
const isDown = (view: View): boolean => of(view, 'kitchen').every(({ status }) => status === 'crashed');

/** Failures that an app has reported although the pizza was baked. */
export const falseAlarmsIn = (view: View): number =>
  ordersIn(view).filter(isReported).filter(bakedFor(view)).length;

/** Whether the first app waits at most so long for a kitchen that is down. It is settled when it orders there. */
export function noticesWithin(view: View, us: number): boolean {
  const isBaked = bakedFor(view);
  const lost = ordersIn(view).filter((order) => order.from === firstApp(view) && !isBaked(order));
  return !isDown(view) || lost.every(({ patienceUs }) => patienceUs <= us);
}

export const alarms: Teller = {
  outcomes: {
    'no alarm': { says: '{orders|order|orders}, and no alarm.', tone: 'good' },
    'false alarms': { says: '{alarms|false alarm|false alarms} so far. Nothing is broken.', tone: 'bad' },
    'crash not noticed': { says: 'The kitchen is down. The {who} hasn’t noticed.', tone: 'apart' },
    'crash noticed': {
      says: 'No false alarm. The {who} noticed the crash after {noticed} ms.',
      tone: 'good',
    },
    'crash noticed, false alarms': {
      says: '{alarms|false alarm|false alarms}. The {who} noticed the crash after {noticed} ms.',
      tone: 'bad',
    },
  },
  read({ view }) {
    const who = firstApp(view);
    const orders = ordersIn(view);
    const isBaked = bakedFor(view);
    const first = orders.find((order) => order.from === who && isReported(order) && !isBaked(order));
    const numbers = {
      who,
      orders: orders.length,
      alarms: falseAlarmsIn(view),
      noticed: Math.round((first?.patienceUs ?? 0) / 1000),
    };
    if (!isDown(view)) return { outcome: numbers.alarms > 0 ? 'false alarms' : 'no alarm', numbers };
    if (!first) return { outcome: 'crash not noticed', numbers };
    return { outcome: numbers.alarms > 0 ? 'crash noticed, false alarms' : 'crash noticed', numbers };
  },
};
