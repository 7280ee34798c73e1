/** The moves of a Break that are not on the stage: waiting, and the puzzle's actions. */

import { groups } from 'd3-array';
import { describeEvents } from '#/course/puzzles/describe-play';
import type { NetworkMove } from '#/course/puzzles/manual-network';
import type { Play } from '#/course/puzzles/play';
import { formatDuration } from '#/engine/text';
import { attachUnits, Button, cx, Menu } from '#/web/ui';
import { listNodeActions } from '../stages/node-actions';
import styles from './Break.module.css';

/** A puzzle that has no more time than this is only about order, and gets no Wait button. */
const MIN_TIME_US = 1_000;

interface MoveButtonsProps {
  play: Play;
  /** Without it, the buttons are unavailable. */
  onMove: ((move: NetworkMove) => void) | undefined;
  /** The id of a move whose button draws attention. */
  suggestedMove: string | undefined;
}

/** Returns the two lines of the Wait button: how long it waits, and for what. */
function describeWait(play: Play, wait: NetworkMove | undefined): readonly [string, string] {
  // A later move may start a timer, so this promises nothing about the rest of the play.
  if (!wait) return ['Wait', 'Nothing to wait for now'];
  const after = play.after(wait);
  const durationUs = Number((after.view.at - play.view.at).toPrecision(2));
  const [event] = describeEvents(after);
  return [`Wait ${formatDuration(durationUs)}`, event ? `Then: ${event}` : 'Time passes'];
}

/** A button that can't be used stays in its place, so that nothing shifts under a finger. */
export function MoveButtons({ play, onMove, suggestedMove }: MoveButtonsProps) {
  const moves = onMove ? play.listMoves() : [];
  const wait = moves.find(({ type }) => type === 'wait');
  const [label, preview] = onMove ? describeWait(play, wait) : ['Wait', ''];
  const hasTime = play.network.rules.untilUs - (play.path[0] as Play).view.at > MIN_TIME_US;
  const onStage = listNodeActions(play);
  const offStage = (play.network.rules.actions ?? []).filter((action) => !onStage.includes(action));
  const menus = groups(offStage, ({ menu, label }) => menu ?? label);
  return (
    <>
      {hasTime && (
        <Button
          className={cx(styles.move, styles.wait, wait && wait.id === suggestedMove && styles.suggested)}
          unavailable={!wait}
          data-move="wait"
          onClick={() => wait && onMove?.(wait)}
        >
          {label} <small>{attachUnits(preview)}</small>
        </Button>
      )}
      {menus.map(([name, actions]) => {
        const items = actions.map((action) => {
          const move = moves.find((other) => other.type === 'action' && other.action.id === action.id);
          return {
            id: move?.id ?? action.id,
            label: action.label,
            unavailable: !move,
            onSelect: () => move && onMove?.(move),
          };
        });
        const className = cx(
          styles.move,
          styles.action,
          items.some(({ id }) => id === suggestedMove) && styles.suggested,
        );
        const unavailable = items.every((item) => item.unavailable);
        return items.length > 1 ? (
          <Menu
            key={name}
            label={`${name}…`}
            align="end"
            items={items}
            className={className}
            unavailable={unavailable}
          />
        ) : (
          <Button
            key={name}
            className={className}
            unavailable={unavailable}
            data-move={items[0]?.id}
            onClick={items[0]?.onSelect}
          >
            {name}
          </Button>
        );
      })}
    </>
  );
}
