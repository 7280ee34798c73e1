/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const service = {
  protocol: 'service',
  faults: faults(networkFaults, nodeFaults, 'set', 'invoke'),
  kinds: {
    request: { short: 'PAY', shape: 'square', label: 'payment' },
    answer: { short: 'OK', shape: 'circle', label: 'reply' },
    refusal: { short: 'REF', shape: 'diamond', label: 'refusal' },
  },
  observe: 'tally',
  checks: ['every request is somewhere', 'every call ends once', 'Little’s law'],
} as const;

/** Returns the options of a choice knob whose values are their own labels. */
export const labelWithValues = (values: readonly string[]) =>
  Object.fromEntries(values.map((value) => [value, value]));
