import { useRef, useState } from 'react';
import type { Choice } from '#/engine/cards/by-hand/choices';
import { getMoveId } from '#/engine/cards/by-hand/referee';
import type { Move } from '#/engine/cards/moves';
import type { Slot } from '#/engine/cards/program';
import { getFlow } from '#/engine/cards/state';
import { capitalize } from '#/engine/text';
import { CloseIcon, Menu, type MenuHandle, PlayIcon } from '#/web/ui';
import { DesignStage, type DesignStageProps } from '../replay/DesignStage';
import type { Target } from '../replay/FlowTable';
import type { StageSource } from '../replay/stage-source';
import styles from './Dare.module.css';

interface AttackStageProps extends DesignStageProps {
  choices: readonly Choice[];
  onMove: (id: string) => void;
}

const getFirstMove = ({ move, failures }: Choice) => move ?? (failures[0]?.move as Move);

/** Finds the thing in the picture that stands for a move after the run's last event. */
function locateMove({ program, run }: StageSource, move: Move): Target | undefined {
  if ('user' in move) return `users ${program.users[move.user]?.name}`;
  if ('slot' in move) return `parts ${(program.slots[move.slot] as Slot).item.store}`;
  if ('service' in move) return program.flows.findIndex(({ service }) => service === move.service);
  if ('flow' in move) return move.kind === 'tick' ? move.flow : `parts ${getFlow(program, move).on}`;
  return run?.events.at(-1)?.state.executions[move.execution];
}

/** A stage on which you tap what should move or fail next. `ChoiceList` offers the same to keyboards and screen readers. */
export function AttackStage({ choices, onMove, ...stageProps }: AttackStageProps) {
  const menu = useRef<MenuHandle>(null);
  const [tapped, setTapped] = useState<readonly Choice[]>([]);

  function handleTap(offered: readonly Choice[], element: HTMLElement): void {
    const [first] = offered;
    if (offered.length === 1 && first?.move && first.failures.length === 0)
      return onMove(getMoveId(first.move));
    setTapped(offered);
    menu.current?.open(element);
  }

  function renderTarget(target: Target) {
    const offered = choices.filter(
      (choice) =>
        (choice.move ?? choice.failures[0]) && locateMove(stageProps.source, getFirstMove(choice)) === target,
    );
    const [first] = offered;
    return (
      first && (
        <div
          key={getMoveId(getFirstMove(first))}
          className={styles.target}
          aria-hidden="true"
          data-target={first.actor}
          onClick={({ currentTarget }) => handleTap(offered, currentTarget)}
        >
          <span>{offered.some(({ move }) => move) ? <PlayIcon size={12} /> : <CloseIcon size={12} />}</span>
        </div>
      )
    );
  }

  const toItem = (move: Move, label: string) => ({
    id: getMoveId(move),
    label,
    onSelect: () => onMove(getMoveId(move)),
  });
  return (
    <>
      <DesignStage {...stageProps} renderTarget={renderTarget} />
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
