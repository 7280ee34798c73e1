import type { Outcome, Slider, SliderValues } from '#/engine/running/running-system';
import { formatList } from '#/engine/text';
import { attachUnits } from '#/web/ui';

/** A line could otherwise break between a minus and a currency's sign. */
const WORD_JOINER = '\u2060';

/** Returns an outcome's explanation, with a note if the sliders don't show the values that it met. */
export function formatExplanation(
  { explain, startUs, endUs }: Outcome,
  sliders: Readonly<Record<string, Slider>>,
  getValuesAt: (atUs: number) => SliderValues,
): string {
  const { text, entries } = explain();
  const first = getValuesAt(Math.min(startUs, ...entries.map(({ at }) => at)));
  const last = getValuesAt(endUs);
  const current = getValuesAt(Infinity);
  const earlier = Object.entries(sliders).flatMap(([id, { label, format }]) =>
    last[id] === current[id] ? [] : `“${label}” was ${format(last[id] as number)}`,
  );
  const sentences = [
    text,
    ...(first === last ? [] : ['A slider moved meanwhile.']),
    ...(earlier.length > 0 ? [`At that time, ${formatList(earlier)}.`] : []),
  ];
  return attachUnits(sentences.join(' ')).replaceAll('−', `−${WORD_JOINER}`);
}
