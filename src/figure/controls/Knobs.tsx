/**
 * The knobs of a scenario that are not in front of the figure. Each belongs to the whole run. Where it is known which of
 * them change nothing, those of the scenario say so and what to do first, and the lab's own are left out.
 */

import type { Scalar } from '#/scenario/knobs';
import type { Knob } from '#/scenario/schema/scenario';
import { Button } from '#/ui';
import { useRun, useRunState } from '../run';
import { idleText, useIdle } from './idle';
import { KnobFields } from './KnobFields';
import css from './Knobs.module.css';
import { WayKnobs } from './WayKnobs';

export function Knobs({ knobs }: { knobs: readonly Knob[] }) {
  const run = useRun();
  useRunState((s) => s.run);
  const known = useIdle();
  const standing = ({ id }: Knob) => run.knob(id);
  const onSet = (id: string, value: Scalar) => void run.set({ [id]: value });
  const isOfWay = (knob: Knob) => known !== null && 'links' in knob.bind && !known.isOwn(knob);
  const isShown = (knob: Knob) => {
    if (!known || known.isOwn(knob) || standing(knob) !== knob.default) return true;
    const word = known.words.get(knob.id);
    return word ? !word.idle || typeof word.first === 'string' : false;
  };
  const ways = knobs.filter(isOfWay);
  return (
    <div className={css.knobs}>
      <KnobFields
        knobs={knobs.filter((knob) => !isOfWay(knob) && isShown(knob))}
        standing={standing}
        onSet={onSet}
        hint={({ id }) => idleText(known?.words.get(id))}
      />
      {known && ways.length > 0 && <WayKnobs knobs={ways} {...{ known, standing, onSet }} />}
      {known && (
        <p role="status" className={css.looking}>
          {known.looking && 'Looking for more settings that matter in this run…'}
        </p>
      )}
      <div>
        <Button onClick={() => run.restore()}>Set everything back</Button>
      </div>
    </div>
  );
}
