/** Knobs shared by the pizza scenarios. */

type Link = { readonly from: string; readonly to: string };

const secondsRange = (min: number, max: number, step = 1) => ({ unit: 's', min, max, step }) as const;
const msRange = (min: number, max: number, step = 10) => ({ unit: 'ms', min, max, step }) as const;

export const lossKnob = (links: readonly Link[]) =>
  ({
    id: 'lost',
    label: 'Messages lost',
    bind: { rule: 'loss', links, scale: 0.01 },
    kind: { unit: '%', min: 0, max: 60, step: 5 },
    default: 30,
    healthy: 0,
  }) as const;

export const timeoutKnob = {
  id: 'timeout',
  label: 'Timeout',
  bind: { param: 'timeoutUs', scale: 1000 },
  kind: msRange(10, 5000),
} as const;

export const repeatAfterKnob = {
  ...timeoutKnob,
  id: 'repeat-after',
  label: 'Repeat after',
  help: 'How long the app waits for a confirmation before it sends the order again.',
  kind: msRange(20, 500),
  default: 150,
} as const;

export const sendModeKnob = {
  id: 'sends',
  label: 'App sends',
  bind: { param: 'sends' },
  kind: [
    { value: 'once', label: 'once' },
    { value: 'until confirmed', label: 'until confirmed' },
  ],
  default: 'until confirmed',
} as const;

export const deduplicationKnob = {
  id: 'deduplication',
  label: 'Kitchen remembers',
  help: 'If it remembers message IDs, it confirms a repeated order without baking it again.',
  bind: { param: 'deduplication' },
  kind: [
    { value: 'never', label: 'nothing' },
    { value: 'with the work', label: 'message IDs' },
  ],
  default: 'never',
} as const;

export const encryptKnob = {
  id: 'encrypt',
  label: 'Encrypt',
  help: 'Nobody on the way can read the order.',
  bind: { param: 'encrypts' },
  kind: 'switch',
  default: true,
} as const;

export const macKnob = {
  id: 'mac',
  label: 'MAC',
  help: 'A message authentication code. The kitchen rejects an order that was changed on its way.',
  bind: { param: 'usesMac' },
  kind: 'switch',
  default: false,
} as const;

export const certificateKnob = {
  id: 'certificate',
  label: 'Certificate',
  help: 'The phone orders only from a server that can prove it is Sam’s shop.',
  bind: { param: 'checksCertificate' },
  kind: 'switch',
  default: false,
} as const;

export const attackKnob = {
  id: 'attack',
  label: 'Your router',
  bind: { param: 'attack' },
  kind: [
    { value: 'none', label: 'passes orders on' },
    { value: 'read', label: 'reads them' },
    { value: 'flip', label: 'flips one bit' },
    { value: 'impersonate', label: 'poses as Sam' },
    { value: 'copy', label: 'sends a copy too' },
    { value: 'copy with another number', label: 'sends a copy with another ID' },
    { value: 'each in turn', label: 'reads, flips, then poses' },
  ],
  default: 'flip',
  healthy: 'none',
} as const;

export const addressTtlKnob = {
  id: 'address-ttl',
  label: 'Cache TTL',
  help: 'How long a phone uses an address before it asks the address book again.',
  bind: { param: 'addressTtlUs', scale: 1_000_000 },
  kind: secondsRange(0, 20),
  default: 10,
} as const;

export const gracePeriodKnob = {
  id: 'grace-period',
  label: 'Drain time',
  help: 'How long the old kitchen still bakes after the move.',
  bind: { param: 'gracePeriodUs', scale: 1_000_000 },
  kind: secondsRange(0, 15),
  default: 0,
} as const;

export const repeatLookupKnob = {
  id: 'repeat-lookup',
  label: 'Look up again after a misdirected order',
  bind: { param: 'repeatsLookup' },
  kind: 'switch',
  default: false,
} as const;

/**
 * Creates a slider for the time of a deployment. `id` identifies a `deploy` operation in the scenario's
 * workload.
 */
export const deployTimeKnob = (id: string, label: string, defaultSeconds: number) =>
  ({
    id,
    label,
    bind: { scripted: id, adjusts: 'start', scale: 1_000_000 },
    kind: secondsRange(1, 8, 0.5),
    default: defaultSeconds,
  }) as const;

export const dualReadKnob = {
  id: 'dual-read',
  label: 'Reads both for',
  help: 'How long Sam still reads the old name after he has learned the new one.',
  bind: { param: 'dualReadUs', scale: 1_000_000 },
  kind: secondsRange(0, 8, 0.5),
  default: 0,
} as const;
