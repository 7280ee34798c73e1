import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { Simulation } from '#/engine/sim';
import type { AppState } from '#/protocols/orders/app';
import { payments } from '#/protocols/orders/payments';
import type { OrdersDisk } from '#/protocols/orders/types';
import { describeCrowd, formatCrowdHeadline } from './describe-crowd';
import {
  countCustomers,
  createCrowdConfig,
  FIRST_SETTINGS,
  getCustomerMood,
  LOSS_STEP_PERCENT,
  MAX_LOSS_PERCENT,
  type Settings,
  simulateCrowd,
} from './simulate-crowd';

/** Reads the service's disk and the phones' memory, where the page reads the trace. */
function inspectNodes(settings: Settings) {
  const view = new Simulation(createCrowdConfig(settings), payments.protocol).run().view();
  const { ledger = [] } = getNodeDisk<OrdersDisk>(view.nodes[0]);
  return getRoleNodes(view, 'app').map((phone) => ({
    charges: ledger.filter(({ from }) => from === phone.id).length,
    hasReceipt: getNodeState<AppState>(phone)?.orders[1]?.status === 'confirmed',
  }));
}

const losses = range(0, MAX_LOSS_PERCENT + 1, LOSS_STEP_PERCENT);

describe.each(losses)('with %i percent lost', (lossPercent) => {
  const broken = simulateCrowd({ lossPercent, isFixed: false });
  const fixed = simulateCrowd({ lossPercent, isFixed: true });

  it.each([false, true])('shows what the ledger and the phones hold (fixed: %s)', (isFixed) => {
    const run = isFixed ? fixed : broken;
    const phones = inspectNodes(run.settings);
    const [uncharged, once, twice] = [0, 1, 2].map(
      (count) => phones.filter(({ charges }) => charges === count).length,
    );
    expect(
      run.customers.map(({ chargeTimes, receiptAt }) => ({
        charges: chargeTimes.length,
        hasReceipt: receiptAt !== undefined,
      })),
    ).toEqual(phones);
    expect(countCustomers(run)).toEqual({ uncharged, once, twice });
    expect(formatCrowdHeadline(run)).toBe(twice ? `${twice} of 100 charged twice` : 'Nobody charged twice');
  });

  it('spares exactly those who paid twice, and loses the same messages', () => {
    expect(fixed.customers.map(({ isSpared }) => isSpared)).toEqual(
      broken.customers.map(({ chargeTimes }) => chargeTimes.length > 1),
    );
    const [before, after] = [broken, fixed].map(({ customers }) =>
      customers.map(({ flights }) => flights.map(({ lostAt }) => lostAt !== undefined)),
    );
    expect(after).toEqual(before);
  });

  it('has only the causes that the texts name', () => {
    for (const { flights, chargeTimes } of broken.customers) {
      const lost = flights.filter(({ lostAt }) => lostAt !== undefined);
      expect(lost.filter(({ isReceipt }) => !isReceipt).length === 2).toBe(chargeTimes.length === 0);
      if (chargeTimes.length > 1) expect(lost[0]).toBe(flights.find(({ isReceipt }) => isReceipt));
    }
  });

  it('credits the fix only if it had something to do', () => {
    expect(describeCrowd(fixed).next === null).toBe(countCustomers(broken).twice > 0);
    expect(describeCrowd(broken).next).not.toBeNull();
  });
});

it('harms more customers with each step of the slider', () => {
  const counts = losses.map(
    (lossPercent) => countCustomers(simulateCrowd({ lossPercent, isFixed: false })).twice,
  );
  expect(counts).toEqual([...new Set(counts)].sort((a, b) => a - b));
});

it('plays the first trick on Nora, who learns of it only at the end', () => {
  const run = simulateCrowd(FIRST_SETTINGS);
  const nora = run.customers.find(({ name }) => name === 'Nora');
  if (!nora) throw new Error('Nora is not in the crowd.');
  const moods = [0, ...nora.chargeTimes, run.endUs - 1, run.endUs].map((now) =>
    getCustomerMood(run, nora, now),
  );
  expect(moods).toEqual(['calm', 'waiting', 'waiting', 'pleased', 'upset']);
});
