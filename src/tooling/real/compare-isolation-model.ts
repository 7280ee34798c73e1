import { writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import {
  formatSetup,
  listOrders,
  type OrderOutcome,
  type OrderRecording,
  SETUPS,
} from '#/protocols/transactions/orders';
import { simulateOrder } from '#/protocols/transactions/simulate-order';
import { connectClients } from './postgres-orders';
import type { Testbed } from './testbed';

const RECORDING = new URL('../../protocols/transactions/postgres-recording.json', import.meta.url);

/**
 * Compares the simulator with a real PostgreSQL, for every order of the isolation lesson's transactions.
 * @param shouldRecord Also writes the server's outcomes to the recording that `npm test` uses.
 * @returns A summary.
 * @throws If any outcome differs.
 */
export async function compareIsolationModel(testbed: Testbed, shouldRecord: boolean): Promise<string> {
  const { version, runOrder, close } = await connectClients((await testbed.createDatabase()).config);
  testbed.defer(close);
  const orders = listOrders();
  const designs: Record<string, Record<string, OrderOutcome>> = {};
  let differences = 0;
  for (const setup of SETUPS) {
    const groups: { readonly outcome: OrderOutcome; readonly orders: string[] }[] = [];
    for (const order of orders) {
      const [real, simulated] = [await runOrder(setup, order), simulateOrder(setup, order)];
      const group = groups.find(({ outcome }) => isDeepStrictEqual(outcome, real));
      if (group) group.orders.push(order);
      else groups.push({ outcome: real, orders: [order] });
      if (isDeepStrictEqual(real, simulated)) continue;
      differences++;
      console.error(`${formatSetup(setup)} | ${order}`);
      console.error(`  PostgreSQL: ${JSON.stringify(real)}\n  Simulator:  ${JSON.stringify(simulated)}`);
    }
    designs[formatSetup(setup)] = Object.fromEntries(
      groups.map((group) => [group.orders.join(' '), group.outcome]),
    );
  }

  if (shouldRecord)
    writeFileSync(RECORDING, `${JSON.stringify({ version, designs } satisfies OrderRecording, null, 2)}\n`);
  const total = SETUPS.length * orders.length;
  const summary = `PostgreSQL ${version} and the simulator agree on ${total - differences} of ${total} runs.`;
  if (differences > 0) throw new Error(summary);
  return summary;
}
