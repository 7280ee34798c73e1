import type { Explanation } from '#/engine/running/running-system';
import { attachUnits } from '#/web/ui';

/** A line could otherwise break between a minus and a currency's sign. */
const WORD_JOINER = '\u2060';

export const formatExplanation = ({ text }: Explanation): string =>
  attachUnits(text).replaceAll('−', `−${WORD_JOINER}`);
