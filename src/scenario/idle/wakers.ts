/** What somebody can do to a run so that a setting begins to matter: set another one, press a button, lose messages. */

import { commandsOf } from '../action';
import { knobIn, type Scalar } from '../knobs';
import type { Action, Knob, Scenario, Variant } from '../schema/scenario';
import { otherValues } from './values';

export interface Waker {
  /** As in "First raise “Requests lost”". */
  readonly says: string;
  /** The knobs that it sets. */
  readonly sets: readonly string[];
  readonly in: (variant: Variant) => Variant;
}

function wordsOf({ label, kind }: Knob, value: Scalar, stands: Scalar): string {
  if (kind === 'switch') return `switch “${label}” ${value === true ? 'on' : 'off'}`;
  if (!Array.isArray(kind)) return `${Number(value) > Number(stands) ? 'raise' : 'lower'} “${label}”`;
  return `set “${label}” to “${kind.find((each) => each.value === value)?.label ?? value}”`;
}

/** One for each value that says something about a knob. */
export function settingsOf(knob: Knob, { knobs }: Variant): readonly Waker[] {
  const stands = knobIn(knob, knobs);
  return otherValues(knob, stands).map((value) => ({
    says: wordsOf(knob, value, stands),
    sets: [knob.id],
    in: (variant) => ({ ...variant, knobs: { ...variant.knobs, [knob.id]: value } }),
  }));
}

/** A button is pressed at the moment that it names, or at the opening. */
export function pressOf(action: Action, { opening, moments }: Scenario): Waker {
  const atUs = opening && 'atUs' in opening ? opening.atUs : 0;
  const when = action.at ?? (opening && 'moment' in opening ? moments[opening.moment]?.when : undefined);
  const commands = commandsOf(action).map(({ afterUs, command }) =>
    when ? { when, afterUs, command } : { at: atUs + afterUs, command },
  );
  return {
    says: `press “${action.label}”`,
    sets: Object.keys(action.turn ?? {}),
    in: ({ knobs, script = [], ...others }) => ({
      ...others,
      knobs: { ...knobs, ...action.turn },
      script: [...script, ...commands],
    }),
  };
}

export function lossOf({ links }: Scenario): Waker {
  const ways = links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b, rules: { loss: 0.5 } },
    { from: b, to: a, rules: { loss: 0.5 } },
  ]);
  return {
    says: 'let messages get lost',
    sets: [],
    in: ({ rules = [], ...others }) => ({ ...others, rules: [...rules, ...ways] }),
  };
}

export const both = (one: Waker, other: Waker): Waker => ({
  says: `${one.says}, and ${other.says}`,
  sets: [...one.sets, ...other.sets],
  in: (variant) => other.in(one.in(variant)),
});
