/** The rules of one direction of a link, which is chosen first: a scenario may have forty of them, with seven rules each. */

import { useState } from 'react';
import type { Scalar } from '#/scenario/knobs';
import type { Knob } from '#/scenario/schema/scenario';
import { Select } from '#/ui';
import type { KnownIdle } from './idle';
import { KnobFields } from './KnobFields';
import css from './Knobs.module.css';

export interface WayKnobsProps {
  /** Called "S1 to S2: latency". */
  knobs: readonly Knob[];
  known: KnownIdle;
  standing: (knob: Knob) => Scalar;
  onSet: (id: string, value: Scalar) => void;
}

const wayOf = ({ label }: Knob): string => label.slice(0, label.lastIndexOf(': '));

/** Without the name of the way, which stands above: "Latency". */
function shortly(knob: Knob): Knob {
  const label = knob.label.slice(wayOf(knob).length + 2);
  return { ...knob, label: `${label.slice(0, 1).toUpperCase()}${label.slice(1)}` };
}

export function WayKnobs({ knobs, known, standing, onSet }: WayKnobsProps) {
  const ways = [...new Set(knobs.map(wayOf))];
  const [chosen, setChosen] = useState<string | null>(null);
  const isIdle = ({ id }: Knob) => known.words.get(id)?.idle === true;
  const ofWay = (way: string) => knobs.filter((knob) => wayOf(knob) === way);
  const way = chosen ?? ways.find((each) => !ofWay(each).every(isIdle)) ?? ways[0] ?? '';
  const shown = ofWay(way);
  const isUnused = shown.every(isIdle);
  const hints = (knob: Knob) => {
    if (isUnused || !isIdle(knob)) return null;
    const { bind } = knob;
    return 'order' in bind
      ? 'Matters only if a message can overtake another.'
      : 'Changes nothing in this run.';
  };
  return (
    <section className={css.knobs} aria-label="One direction of a link">
      <div className={css.column}>
        <Select
          label="Link"
          value={way}
          options={ways.map((value) => ({ value, label: value }))}
          hint={
            isUnused
              ? `In this run, no message goes from ${way}, so these settings change nothing.`
              : undefined
          }
          onChange={setChosen}
        />
      </div>
      <KnobFields
        knobs={shown.map(shortly)}
        standing={standing}
        onSet={onSet}
        hint={hints}
        disabled={isUnused}
      />
    </section>
  );
}
