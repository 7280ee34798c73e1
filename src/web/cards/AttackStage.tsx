import { type ComponentProps, useRef, useState } from 'react';
import type { Choice } from '#/engine/designs/by-hand/choices';
import { getMoveId } from '#/engine/designs/by-hand/referee';
import type { Move } from '#/engine/designs/moves';
import { capitalize } from '#/engine/text';
import { Menu, type MenuHandle, PlayIcon } from '#/web/ui';
import styles from './Dare.module.css';
import { DesignStage } from './DesignStage';
import { listTargets, type Target } from './stage-targets';

const MIN_TARGET_HEIGHT = 48;

interface AttackStageProps extends ComponentProps<typeof DesignStage> {
  choices: readonly Choice[];
  onMove: (id: string) => void;
}

/** A stage on which you tap what should move or fail next. `ChoiceList` offers the same to keyboards and screen readers. */
export function AttackStage({ choices, onMove, ...stageProps }: AttackStageProps) {
  const menu = useRef<MenuHandle>(null);
  const [tapped, setTapped] = useState<readonly Choice[]>([]);

  function handleTap({ choices: offered }: Target, element: HTMLElement): void {
    const [first] = offered;
    if (offered.length === 1 && first?.move && first.failures.length === 0)
      return onMove(getMoveId(first.move));
    setTapped(offered);
    menu.current?.open(element);
  }

  function renderTarget(target: Target) {
    const [x, y] = target.at;
    const [width, height] = target.size;
    const reach = Math.max(MIN_TARGET_HEIGHT, height);
    return (
      <g key={target.at.join()} className={styles.target}>
        <g transform={`translate(${x + width / 2 - 7} ${y + height / 2})`}>
          <circle r={12} />
          <path d={target.choices.some(({ move }) => move) ? 'M-3-4.5 4.5 0-3 4.5z' : 'M-4-4 4 4M4-4-4 4'} />
        </g>
        {/* A menu needs an HTML element as its anchor. It also covers the badge. */}
        <foreignObject x={x - width / 2} y={y - reach / 2} width={width + 5} height={reach + 12}>
          <div
            aria-hidden="true"
            data-target={target.choices[0]?.actor}
            onClick={({ currentTarget }) => handleTap(target, currentTarget)}
          />
        </foreignObject>
      </g>
    );
  }

  const toItem = (move: Move, label: string) => ({
    id: getMoveId(move),
    label,
    onSelect: () => onMove(getMoveId(move)),
  });
  return (
    <>
      <DesignStage {...stageProps} renderOverlay={(stage) => listTargets(stage, choices).map(renderTarget)} />
      <Menu
        ref={menu}
        label="What happens next"
        renderTrigger={() => null}
        items={[
          ...tapped.flatMap(({ move, action }) =>
            move ? [{ ...toItem(move, capitalize(action)), icon: <PlayIcon size={12} /> }] : [],
          ),
          { heading: 'Make it fail' },
          ...tapped.flatMap(({ failures, action }) =>
            failures.map(({ move, text }) => toItem(move, tapped.length > 1 ? `${text} (${action})` : text)),
          ),
        ]}
      />
    </>
  );
}
