/** Decides which knobs and actions share the settings row, and which knobs go to More settings. */

import type { Action, Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { formatNumber } from '#/engine/text';
import { textWidth } from '#/web/drawing/text-metrics';

/** The row's width in a 1280 px window, in CSS pixels. In a narrower figure, the row wraps. */
const ROW_WIDTH = 732;
/** The Lab has no text beside it. This is its row in a 1080 px window. */
const LAB_ROW_WIDTH = 960;
/** These must match `StageFigure.module.css` and `PrimaryControls.module.css`. */
const GAP = 36;
const MIN_SLIDER_WIDTH = 104;

const MAX_DEFAULT_KNOBS = 4;

interface SettingsLayout {
  /** The knobs in the row, in order. */
  readonly knobs: readonly Knob[];
  /** The knobs in the row that use a select, because their options don't fit side by side. */
  readonly selects: ReadonlySet<Knob>;
  readonly actions: readonly Action[];
  /** All other knobs. */
  readonly overflow: readonly Knob[];
}

const isSlider = ({ kind }: Knob) => typeof kind === 'object' && 'min' in kind;

/** Returns the primary knobs, in order. If the scenario names none, takes its first four, sliders first. */
export function getPrimaryKnobs({ knobs, primaryKnobs }: Scenario): readonly Knob[] {
  if (primaryKnobs) return primaryKnobs.flatMap((id) => knobs.filter((knob) => knob.id === id));
  const defaults = knobs.filter((knob) => !knob.advanced).slice(0, MAX_DEFAULT_KNOBS);
  return [...defaults.filter(isSlider), ...defaults.filter((knob) => !isSlider(knob))];
}

/** Omits actions that only undo another, because they share that action's button. */
export const getAllActions = ({ actions }: Scenario): readonly Action[] =>
  actions.filter(({ id }) => !actions.some(({ undo }) => undo === id));

export function getPrimaryActions({ primaryActions, actions }: Scenario): readonly Action[] {
  if (primaryActions) return primaryActions.flatMap((id) => actions.filter((action) => action.id === id));
  return actions.filter((action) => action.primary);
}

/** Formats a value such as "17,000 km", "$1,200" or "3×". */
export function formatWithUnit(value: number, unit: string): string {
  const digits = formatNumber(value);
  if (unit === '$') return `$${digits}`;
  if (unit === '×') return `${digits}×`;
  return `${digits} ${unit}`.trimEnd();
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const boldWidth = (text: string) => textWidth(text, 14, true);

/** Estimates a control's width, because the server can't measure text. */
function estimateWidth({ kind, label }: Knob, isSelect: boolean): number {
  const labelWidth = textWidth(label, 14);
  if (kind === 'switch') return Math.max(44, labelWidth);
  if (!Array.isArray(kind))
    return Math.max(MIN_SLIDER_WIDTH, labelWidth + 8 + boldWidth(formatWithUnit(kind.max, kind.unit)));
  const options = kind.map((option) => boldWidth(option.label));
  return Math.max(labelWidth, isSelect ? Math.max(...options) + 46 : sum(options) + 18 * options.length + 2);
}

/**
 * Fits the primary controls in one row. The widest choices become selects first, then the last knobs move to
 * More settings. The Lab shows all actions, in a row of their own.
 */
export function layOutSettings(scenario: Scenario, isLab = false): SettingsLayout {
  const actions = isLab ? getAllActions(scenario) : getPrimaryActions(scenario);
  const buttonWidths = isLab ? [] : actions.map(({ label }) => boldWidth(label) + 28);
  const available =
    (isLab ? LAB_ROW_WIDTH : ROW_WIDTH) - (buttonWidths.length > 0 ? sum(buttonWidths) - 6 : -GAP);
  const knobs = [...getPrimaryKnobs(scenario)];
  const selects = new Set<Knob>();
  const getSaving = (knob: Knob) => estimateWidth(knob, selects.has(knob)) - estimateWidth(knob, true);
  while (
    knobs.length > 1 &&
    sum(knobs.map((knob) => estimateWidth(knob, selects.has(knob)) + GAP)) > available
  ) {
    const [widest] = knobs.toSorted((a, b) => getSaving(b) - getSaving(a));
    if (widest && getSaving(widest) > 0) selects.add(widest);
    else knobs.pop();
  }
  return { knobs, selects, actions, overflow: scenario.knobs.filter((knob) => !knobs.includes(knob)) };
}
