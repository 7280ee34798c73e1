/**
 * Plays a question's run in a figure of its own. If the learner's answer would be correct in another variant,
 * a switch offers that one too.
 */

import { useEffect, useMemo, useState } from 'react';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { Button, PlayIcon, RadioGroup } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { InlineFigure, revealFigure } from '../lesson-figure/InlineFigure';
import { createPlayer, prefersReducedMotion } from '../players/use-player';
import { useFocusWhen } from '../use-focus-when';
import card from './Card.module.css';

export interface QuestionRunProps {
  variant: Variant;
  /** Plays the run on mount, instead of showing a button. */
  autoPlay?: boolean | undefined;
  buttonLabel?: string | undefined;
  /**
   * A variant in which the learner's answer would be correct. `difference` completes the sentence "You’re
   * right if …".
   */
  alternative?: { readonly variant: Variant; readonly difference: string } | undefined;
}

type RunChoice = 'actual' | 'alternative';

export function QuestionRun({
  variant,
  autoPlay = false,
  buttonLabel = 'Watch the run',
  alternative,
}: QuestionRunProps) {
  const { simulator } = useLesson();
  const [selected, setSelected] = useState<RunChoice | null>(autoPlay ? 'actual' : null);
  // The button disappears when pressed, so move focus to what replaces it.
  const ref = useFocusWhen<HTMLDivElement>(selected !== null && !autoPlay);
  // biome-ignore lint/correctness/useExhaustiveDependencies: callers build their variants on every render.
  const player = useMemo(() => {
    if (selected === null) return null;
    const { scenario, module } = simulator;
    const selectedVariant = selected === 'alternative' && alternative ? alternative.variant : variant;
    return createPlayer({ scenario, module, variant: selectedVariant, opening: { atUs: 0 } });
  }, [selected]);

  useEffect(() => {
    if (!player) return;
    if (prefersReducedMotion()) player.seek(player.timeScale().end);
    else player.play();
    return () => player.pause();
  }, [player]);

  // After an answer, the feedback above the figure must stay in sight. The run waits until it is scrolled to.
  useEffect(() => {
    if (player && !autoPlay) revealFigure(ref.current);
  }, [player, autoPlay, ref]);

  return (
    <div ref={ref} tabIndex={-1} className={card.interactive} data-part="question-run">
      {selected !== null && alternative && (
        <RunSwitch selected={selected} difference={alternative.difference} onChoose={setSelected} />
      )}
      {player ? (
        <InlineFigure key={selected} player={player} label="The run of the question" locked />
      ) : (
        <Button icon={<PlayIcon size={18} />} onClick={() => setSelected('actual')}>
          {buttonLabel}
        </Button>
      )}
    </div>
  );
}

interface RunSwitchProps {
  selected: RunChoice;
  difference: string;
  onChoose: (selected: RunChoice) => void;
}

function RunSwitch({ selected, difference, onChoose }: RunSwitchProps) {
  return (
    <div className={card.runSwitch} data-part="run-switch">
      <RadioGroup
        variant="segmented"
        legend="Which run?"
        value={selected}
        options={[
          { value: 'actual', label: 'What happens' },
          { value: 'alternative', label: `You’re right if ${difference}` },
        ]}
        onChange={onChoose}
      />
    </div>
  );
}
