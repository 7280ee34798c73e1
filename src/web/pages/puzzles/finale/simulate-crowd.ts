/** The finale's run: many customers pay once each, with the protocol of the payment levels, over lossy links. */

import { group } from 'd3-array';
import type { Mood } from '#/engine/contracts';
import { type Entry, type Micros, nodeId, Simulation, type SimulationConfig } from '#/engine/sim';
import { payments } from '#/protocols/orders/payments';
import type { LedgerEntry } from '#/protocols/orders/types';
import { SERVER_ROLE } from '#/protocols/orders/types';

export const CUSTOMER_COUNT = 100;
export const PRICE_DOLLARS = 10;
/** Beyond a third, double charges become rarer again, because fewer requests arrive at all. */
export const MAX_LOSS_PERCENT = 30;
export const LOSS_STEP_PERCENT = 5;
/** A round trip with its charge is shorter than the timeout, so only a loss causes a retry. */
export const LATENCY_US = 100_000;

/** Gives counts near the expected ones, which grow with each step of the loss. */
const SEED = 13;
const SERVICE = nodeId('payments');
const ARRIVAL_GAP_US = 10_000;
/** Has no factor in common with the number of customers, so it scatters their turns over the crowd. */
const ARRIVAL_STRIDE = 37;
/** The people of the levels, by their place in the crowd. */
const NAMES: Readonly<Record<number, string>> = { 37: 'Nora', 40: 'Alice', 94: 'Bob' };
const PHONES = Array.from({ length: CUSTOMER_COUNT }, (_, i) => nodeId(`phone-${i}`));

export interface Settings {
  readonly lossPercent: number;
  /** Saves key and charge in one transaction. Otherwise the service checks no keys, as in the first level. */
  readonly isFixed: boolean;
}

export const FIRST_SETTINGS: Settings = { lossPercent: 5, isFixed: false };

export interface Flight {
  readonly isReceipt: boolean;
  readonly sentAt: Micros;
  readonly lostAt: Micros | undefined;
}

export interface Customer {
  readonly name: string;
  /** Their requests and receipts, oldest first. */
  readonly flights: readonly Flight[];
  readonly chargeTimes: readonly Micros[];
  readonly receiptAt: Micros | undefined;
  /** True if the same losses charge them more often without the fix. */
  readonly isSpared: boolean;
}

export interface CrowdRun {
  readonly settings: Settings;
  readonly customers: readonly Customer[];
  readonly endUs: Micros;
}

/** Each link has its own random draws, so the fix doesn't change which messages are lost. */
export const createCrowdConfig = ({ lossPercent, isFixed }: Settings): SimulationConfig => ({
  seed: SEED,
  nodes: [{ id: SERVICE, role: SERVER_ROLE }, ...PHONES.map((id) => ({ id, role: 'app' }))],
  links: PHONES.map((phone) => ({
    between: [phone, SERVICE],
    rules: { latency: { profile: 'constant', us: LATENCY_US }, loss: lossPercent / 100 },
  })),
  params: { retries: 1, deduplication: isFixed ? 'with the work' : 'never' },
  workload: PHONES.map((node, i) => ({
    at: ARRIVAL_GAP_US * (1 + ((i * ARRIVAL_STRIDE) % CUSTOMER_COUNT)),
    node,
    op: { f: 'pay', value: PRICE_DOLLARS },
  })),
});

/** Returns the phone that a message or charge belongs to. */
function getPhone(entry: Entry): string | null {
  if (entry.type === 'persisted') return entry.key === 'ledger' ? (entry.value as LedgerEntry).from : null;
  if (entry.type !== 'sent' && entry.type !== 'dropped' && entry.type !== 'delivered') return null;
  return entry.from === SERVICE ? entry.to : entry.from;
}

function listFlights(entries: readonly Entry[]): readonly Flight[] {
  const drops = entries.filter((entry) => entry.type === 'dropped');
  return entries
    .filter((entry) => entry.type === 'sent')
    .map(({ id, at, from }) => ({
      isReceipt: from === SERVICE,
      sentAt: at,
      lostAt: drops.find(({ cause }) => cause === id)?.at,
    }));
}

const runCache = new Map<string, CrowdRun>();

/** Runs the simulator to its end, and reads each customer's story from the trace. Results are cached. */
export function simulateCrowd(settings: Settings): CrowdRun {
  const key = `${settings.lossPercent} ${settings.isFixed}`;
  const cached = runCache.get(key);
  if (cached) return cached;
  const { trace } = new Simulation(createCrowdConfig(settings), payments.protocol).run();
  const unfixed = settings.isFixed ? simulateCrowd({ ...settings, isFixed: false }) : undefined;
  const entriesByPhone = group(trace, getPhone);
  const customers = PHONES.map((phone, i): Customer => {
    const entries = entriesByPhone.get(phone) ?? [];
    const chargeTimes = entries.filter(({ type }) => type === 'persisted').map(({ at }) => at);
    return {
      name: NAMES[i] ?? `Customer ${i + 1}`,
      flights: listFlights(entries),
      chargeTimes,
      receiptAt: entries.find((entry) => entry.type === 'delivered' && entry.to === phone)?.at,
      isSpared: chargeTimes.length < (unfixed?.customers[i]?.chargeTimes.length ?? 0),
    };
  });
  const run = { settings, customers, endUs: (trace.at(-1)?.at ?? 0) + LATENCY_US };
  runCache.set(key, run);
  return run;
}

export const countCharges = ({ chargeTimes }: Customer, now: Micros): number =>
  chargeTimes.filter((at) => at <= now).length;

/** Counts the customers by how often they have been charged so far. */
export function countCustomers({ customers, endUs }: CrowdRun, now = endUs) {
  const count = (charges: number) =>
    customers.filter((customer) => countCharges(customer, now) === charges).length;
  return { uncharged: count(0), once: count(1), twice: count(2) };
}

/** Customers see only their phones. They learn of a second charge at the end. */
export function getCustomerMood({ endUs }: CrowdRun, customer: Customer, now: Micros): Mood {
  const { flights, chargeTimes, receiptAt } = customer;
  if (now >= endUs && chargeTimes.length > 1) return 'upset';
  if (receiptAt !== undefined && receiptAt <= now) return 'pleased';
  return flights.some(({ sentAt }) => sentAt <= now) ? 'waiting' : 'calm';
}
