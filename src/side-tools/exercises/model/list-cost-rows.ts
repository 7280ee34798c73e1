/** Words a solution's cost, for the page and the CLI. */

import { formatDuration, formatNumber } from '#/engine/text';
import type { Cost, CostComparison } from './measure-cost';

interface Amount {
  readonly value: number;
  readonly text: string;
}

export interface CostRow {
  readonly label: string;
  /** How it is measured, in a sentence. */
  readonly description: string;
  readonly own: Amount;
  readonly reference: Amount | null;
}

const formatMessages = (count: number) => formatNumber(Number(count.toFixed(count < 100 ? 1 : 0)));

/** Omits what was not measured, and idle traffic if neither solution has any. */
export function listCostRows({ own, reference }: CostComparison): CostRow[] {
  function createRow(key: keyof Cost, label: string, description: string): CostRow[] {
    const toAmount = (value: number | null = null) =>
      value === null
        ? null
        : { value, text: key === 'latencyMs' ? formatDuration(value * 1000) : formatMessages(value) };
    const amount = toAmount(own[key]);
    return amount ? [{ label, description, own: amount, reference: toAmount(reference?.[key]) }] : [];
  }
  const hasIdleTraffic = own.idleMessagesPerSecond > 0 || (reference?.idleMessagesPerSecond ?? 0) > 0;
  return [
    ...createRow(
      'messagesPerCall',
      'Messages per call',
      'Without faults. Periodic messages count only while a call’s work is unfinished.',
    ),
    ...(own.messagesPerCall === null
      ? createRow('latencyMs', 'Time to first output', 'Without faults, from the start of the run.')
      : createRow(
          'latencyMs',
          'Latency',
          'Without faults, the mean time from a call until it has returned and its work is done.',
        )),
    ...(hasIdleTraffic
      ? createRow('idleMessagesPerSecond', 'Idle messages/s', 'Messages per second after all work is done.')
      : []),
  ];
}
