import type { Reading } from '#/engine/running/running-system';
import { formatNumber } from '#/engine/text';

/** Returns the reading of a gauge that counts, and has its tone from 1 on. */
export const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: formatNumber(value),
  tone: value > 0 ? tone : 'plain',
});
