/** A playground's settings in an address, as in `?playground=row:two,delay:200,cut:A-B,crash:C`, or its step, as in `?playground=step:2`. */

import type { Slider } from '#/engine/running/running-system';
import { type Change, getLinkId, type Settings } from '#/engine/running/session';
import type { Playground } from './playground';

export const SETTINGS_PARAMETER = 'playground';
const MAX_LENGTH = 500;

export interface LinkedSettings {
  /** The index of the selected design. */
  readonly row: number;
  readonly changes: readonly Change[];
}

/** Returns the query, with its `?`. */
export function formatSettings({ system, rows }: Playground, settings: Settings, row: number): string {
  const items = [
    `row:${rows[row]?.id}`,
    ...Object.entries(settings.values).flatMap(([id, value]) =>
      value === system.sliders[id]?.defaultValue ? [] : `${id}:${value}`,
    ),
    ...settings.cutLinks.map((link) => `cut:${link}`),
    ...settings.crashedNodes.map((node) => `crash:${node}`),
  ];
  return `?${SETTINGS_PARAMETER}=${items.join(',')}`;
}

/** @param index From 0. */
export const formatStep = (index: number): string => `?${SETTINGS_PARAMETER}=step:${index + 1}`;

/** Returns the index of the step that the value of the parameter names, or null. */
export function parseStep({ steps }: Playground, text: string): number | null {
  const index = Number(/^step:(\d)$/.exec(text)?.[1]) - 1;
  return steps[index] ? index : null;
}

export const isOnSlider = ({ min, max, step }: Slider, value: number): boolean =>
  value >= min && value <= max && Number.isInteger((value - min) / step);

function parseChange({ system }: Playground, name: string, value: string): Change | null {
  if (name === 'cut')
    return system.cuttable.map(getLinkId).includes(value) ? { type: name, link: value } : null;
  if (name === 'crash') return Object.hasOwn(system.crashable, value) ? { type: name, node: value } : null;
  const slider = Object.hasOwn(system.sliders, name) ? system.sliders[name] : undefined;
  const isValid = slider && /^-?\d+$/.test(value) && isOnSlider(slider, Number(value));
  return isValid ? { type: 'set', slider: name, value: Number(value) } : null;
}

/** Reads the value of the parameter. Returns null if any part of it is damaged, or not in this playground. */
export function parseSettings(playground: Playground, text: string): LinkedSettings | null {
  if (text.length > MAX_LENGTH) return null;
  let row = 0;
  const changes: Change[] = [];
  for (const item of text.split(',')) {
    const [, name = '', value = ''] = /^([\w-]+):([\w-]+)$/.exec(item) ?? [];
    const change = parseChange(playground, name, value);
    if (change) changes.push(change);
    else row = name === 'row' ? playground.rows.findIndex(({ id }) => id === value) : -1;
    if (row < 0) return null;
  }
  return { row, changes };
}
