/** Runs one order of the two transactions in the simulator. */

import { buildConfig } from '#/engine/scenario/build-config';
import { scenario as scenarioSchema, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { extractHistory, type HistoryEvent, Simulation } from '#/engine/sim';
import { transactions } from '.';
import { createOrderVariant, type OrderOutcome, readOutcome } from './orders';
import isolation from './scenarios/isolation';
import type { TransactionSetup } from './types';

const scenario = scenarioSchema.parse(isolation);

/** @param order As for `createOrderVariant`. */
export function simulateOrder(setup: TransactionSetup, order: string): OrderOutcome {
  const config = buildConfig(scenario, transactions, variantSchema.parse(createOrderVariant(setup, order)));
  const history: HistoryEvent[] = [];
  new Simulation(config, transactions.protocol, { trace: null, history }).run(scenario.stop.atUs);
  return readOutcome(setup, extractHistory(history));
}
