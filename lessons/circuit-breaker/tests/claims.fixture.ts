import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const noMenu = { type: 'count', status: 'error', clients: 'Menu' } as const;
const paid = { type: 'count', status: 'right', clients: 'Pay' } as const;
const refused = { type: 'count', status: 'error', clients: 'Pay' } as const;
const setTime = (value: number) => [{ type: 'set', slider: 'time', value }] as const;
const crash = { type: 'crash', node: 'payments' } as const;
const busyOutage = [crash, { type: 'set', slider: 'visitors', value: 4 }] as const;

export default {
  // These shops fail visitors, but tell none of them anything false, and all recover.
  safeRows: ['breaker', 'long', 'short'],
  steps: {
    'before-it-opens': [
      { quote: 'A few, at first', row: 'breaker', meter: noMenu, isTotal: true, is: [2, 5] },
      {
        quote: 'because the threads fill up before the first timeout',
        row: 'breaker',
        meter: noMenu,
        isTotal: true,
        is: [2, 5],
        without: { params: { lookupTimeoutUs: 2_000_000 } },
      },
      { quote: 'its menu is back', row: 'breaker', meter: noMenu, is: [0, 0], without: { row: 'long' } },
      { quote: 'keeps losing readers while Payments stays down', row: 'long', meter: noMenu, is: [100, 100] },
    ],
    'slow-but-closed': [
      {
        quote: '3.9 s',
        script: setTime(3900),
        row: 'breaker',
        meter: noMenu,
        is: [100, 100],
        equals: 'long',
      },
      {
        quote: 'the breaker stays closed',
        script: setTime(3900),
        row: 'breaker',
        meter: paid,
        is: [100, 100],
      },
      {
        quote: 'the menu fails, because our breaker counts only timeouts, not slow successes',
        script: setTime(3900),
        row: 'breaker',
        meter: noMenu,
        is: [100, 100],
        // The same calls then count as failures.
        without: { params: { lookupTimeoutUs: 3_800_000 } },
      },
      {
        quote: 'it opens, and saves the menu',
        script: setTime(5900),
        row: 'breaker',
        meter: noMenu,
        is: [0, 0],
        without: { row: 'long' },
      },
      { quote: 'saves the menu', row: 'breaker', meter: noMenu, is: [0, 0] },
      { quote: 'by refusing buyers', row: 'breaker', meter: refused, is: [86, 92] },
    ],
    'not-just-a-timeout': [
      { quote: 'gave up on slow payments', script: setTime(2900), row: 'short', meter: paid, is: [0, 0] },
      { quote: 'keep the long timeout', script: setTime(2900), row: 'breaker', meter: paid, is: [100, 100] },
      { quote: 'With more visitors', script: [crash], row: 'short', meter: noMenu, is: [0, 0] },
      {
        quote: 'it lost the menu too, because every call still waits',
        script: busyOutage,
        row: 'short',
        meter: noMenu,
        is: [100, 100],
        without: { params: { breaker: true } },
      },
      { quote: 'once open, it fails fast', script: busyOutage, row: 'breaker', meter: refused, is: [92, 96] },
    ],
  },
} satisfies LessonClaims;
