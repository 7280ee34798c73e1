import type { Outcome } from '#/engine/running/running-system';
import type { Session } from '#/engine/running/session';
import { attachUnits } from '#/web/ui';

/** A line could otherwise break between a minus and a currency's sign. */
const WORD_JOINER = '\u2060';

/** Returns an outcome's explanation, with a note if its times needn't match the sliders' values at its end. */
export function formatExplanation(session: Session, { explain, startUs, endUs }: Outcome): string {
  const hasSliderMoved = session.getValuesAt(startUs) !== session.getValuesAt(endUs);
  const text = `${explain().text}${hasSliderMoved ? ' A slider moved meanwhile.' : ''}`;
  return attachUnits(text).replaceAll('−', `−${WORD_JOINER}`);
}
