/** The result sentence at the end of each world fits the figure, and has all its numbers. Leaves out earlier moments. */

import { resultAt } from '#/scenario/result';
import type { Lab } from './lab';
import { type Finding, unless } from './verdict';
import { inEach, type Named } from './worlds';

const MOST_CHARACTERS = 60;

export function proveResults(lab: Lab, worlds: readonly Named[]): Finding {
  const wrong = inEach(worlds, (variant) => {
    const result = resultAt(lab.scenario, lab.module, lab.run(variant));
    if (!result) return null;
    const { outcome, says } = result;
    const [gap] = /\{.*?\}/.exec(says) ?? [];
    if (gap) return `the result "${outcome}" needs ${gap}, and the protocol doesn't count that.`;
    return says.length > MOST_CHARACTERS
      ? `"${says}" has ${says.length} characters. In \`results\`, say "${outcome}" in at most ${MOST_CHARACTERS}.`
      : null;
  });
  return unless(
    wrong,
    `${worlds.length} worlds, each with a result of at most ${MOST_CHARACTERS} characters.`,
  );
}
