/** Creates a player for a scenario and renders it in a figure. */

import { useEffect, useMemo } from 'react';
import type { ProtocolModule } from '#/engine/contracts';
import { createPlaygroundScenario } from '#/engine/scenario/playground-scenario';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { RunInput } from '#/engine/sim';
import { Figure, type FigurePart, KnobEffectProvider, type ShareSource } from '#/web/figure';
import { animationTicker, nullTicker, Player, type PlayerOptions } from '#/web/player';
import { useMediaQuery } from '#/web/ui';
import { createKnobEffectSource } from './knob-analysis';

export interface ScenarioFigureProps {
  scenario: Scenario;
  module: ProtocolModule;
  variant?: Variant;
  steps?: readonly RunInput[];
  /** The initial position. Defaults to the scenario's opening. */
  opening?: PlayerOptions['opening'] | undefined;
  /** Offers every fault and setting, not only those of the scenario. */
  isPlayground?: boolean;
  hide?: readonly FigurePart[];
  locked?: boolean;
  size?: 'small' | 'lesson' | 'lab';
  /** The virtual time of a property violation, in microseconds. */
  violationAt?: number | undefined;
  /** Adds the Share menu. */
  createShare?: (player: Player) => ShareSource;
  /** Called with each new player. */
  onPlayer?: (player: Player) => void;
}

const DEFAULT_VARIANT: Variant = {};
const NO_STEPS: readonly RunInput[] = [];

export function ScenarioFigure({
  scenario,
  module,
  variant = DEFAULT_VARIANT,
  steps = NO_STEPS,
  opening,
  isPlayground = false,
  hide,
  locked,
  size = 'lab',
  violationAt,
  createShare,
  onPlayer,
}: ScenarioFigureProps) {
  const player = useMemo(
    () =>
      new Player({
        scenario,
        module,
        variant,
        steps,
        ...(isPlayground ? { playground: createPlaygroundScenario(scenario, module, variant) } : {}),
        ...(opening ? { opening } : {}),
        ticker: typeof requestAnimationFrame === 'function' ? animationTicker : nullTicker,
      }),
    [scenario, module, variant, steps, opening, isPlayground],
  );
  useEffect(() => {
    onPlayer?.(player);
    return () => player.pause();
  }, [player, onPlayer]);
  const knobEffects = useMemo(
    () => (isPlayground ? createKnobEffectSource(player) : null),
    [isPlayground, player],
  );
  const share = useMemo(() => createShare?.(player), [createShare, player]);
  const isLaptop = useMediaQuery('(min-width: 1080px) and (min-height: 480px)');
  return (
    <KnobEffectProvider value={knobEffects}>
      <Figure
        run={player}
        size={size}
        share={share}
        hide={hide}
        locked={locked}
        opensTimeline={isPlayground && isLaptop}
        violationAt={violationAt}
        label={scenario.title}
        caption={isPlayground ? undefined : scenario.summary}
      />
    </KnobEffectProvider>
  );
}
