/** Tells a figure which knobs have no effect on the current run. The playground provides the analysis. */

import { createContext, useContext, useEffect, useState } from 'react';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { useRunState } from '../run';

export interface KnobEffect {
  /** The knob's id. */
  readonly id: string;
  readonly isIneffective: boolean;
  /**
   * What would give the knob an effect, such as "raise “Requests lost”". Undefined while being analyzed, null
   * if nothing would.
   */
  readonly prerequisite?: string | null;
}

export interface KnobEffectSource {
  /** True if the scenario itself declares the knob. Such a knob is always shown. */
  readonly isScenarioKnob: (knob: Knob) => boolean;
  /** Reports the effect of each knob, then `'all'` when finished. Returns a function that cancels. */
  readonly analyze: (listener: (effect: KnobEffect | 'all') => void) => () => void;
}

const KnobEffectContext = createContext<KnobEffectSource | null>(null);
export const KnobEffectProvider = KnobEffectContext.Provider;

export interface KnobEffects {
  readonly isScenarioKnob: KnobEffectSource['isScenarioKnob'];
  readonly byKnobId: ReadonlyMap<string, KnobEffect>;
  readonly isAnalyzing: boolean;
}

/** Returns null without a provider. After a knob change, old results remain until new ones replace them. */
export function useKnobEffects(): KnobEffects | null {
  const source = useContext(KnobEffectContext);
  const revision = useRunState((s) => s.revision);
  const [byKnobId, setByKnobId] = useState<ReadonlyMap<string, KnobEffect>>(new Map());
  const [isAnalyzing, setIsAnalyzing] = useState(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: analyze again whenever the run changes.
  useEffect(() => {
    if (!source) return;
    setIsAnalyzing(true);
    return source.analyze((effect) => {
      if (effect === 'all') setIsAnalyzing(false);
      else setByKnobId((previous) => new Map(previous).set(effect.id, effect));
    });
  }, [source, revision]);
  return source && { isScenarioKnob: source.isScenarioKnob, byKnobId, isAnalyzing };
}

/** Formats a hint such as "Changes nothing yet. First raise “Requests lost”." */
export function formatKnobEffect(effect: KnobEffect | undefined): string | null {
  if (!effect?.isIneffective || effect.prerequisite === undefined) return null;
  return effect.prerequisite === null
    ? 'Changes nothing in this run.'
    : `Changes nothing yet. First ${effect.prerequisite}.`;
}
