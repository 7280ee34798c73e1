import { type ReactNode, useState } from 'react';
import { findCardId } from '#/course/briefs/compile-brief';
import type { LoadedDare } from '#/course/dares/dare-play';
import type { RunDescription } from '#/engine/designs/describe-run';
import { getStep } from '#/engine/designs/state';
import { cx } from '#/web/ui';
import board from './CardBoard.module.css';
import { CardView } from './CardView';
import styles from './Dare.module.css';
import { getActor } from './draw-design';
import { FlowList } from './FlowList';

interface DareBoardProps {
  loaded: LoadedDare;
  /** Null before the attack, when the cards matter more than the stage. */
  run: RunDescription | null;
  /** Lights the card of this event, counted from 1. Without it, tags show where each execution goes on. */
  replayPosition: number | undefined;
  children: ReactNode;
}

/** The cards of a finished design, beside its stage. */
export function DareBoard({ loaded: { dare, referee }, run, replayPosition, children }: DareBoardProps) {
  const [openId, setOpenId] = useState<string | null>(null);
  const isReplay = replayPosition !== undefined;
  const event = run?.events.at((replayPosition ?? 0) - 1);
  const executions = event ? [isReplay ? (getActor(event) ?? []) : event.state.executions].flat() : [];
  return (
    <div className={cx(board.board, styles.board, run && styles.running)} data-part="board">
      <div className={board.flows}>
        {dare.flows.map((flow, i) => (
          <FlowList key={flow.name} flow={flow} ids={dare.arrangement[i] ?? []}>
            {(id) => {
              const key = `${flow.name} ${id}`;
              const names = executions
                .filter(
                  (each) =>
                    each.flow === i &&
                    findCardId(dare, dare.arrangement, getStep(referee.program, each)) === id,
                )
                .map(({ serial, status }) =>
                  status === 'late' ? 'late request' : run?.qualifiers.get(serial) || flow.service,
                );
              return (
                <>
                  <div className={cx(board.gap, styles.gap)}>
                    {!isReplay && names.length > 0 && <span>{`Next: ${names.join('; ')}`}</span>}
                  </div>
                  <CardView
                    deck={dare}
                    flow={flow}
                    id={id}
                    isFixed
                    isLit={names.length > 0}
                    isOpen={key === openId}
                    onPress={() => setOpenId(key === openId ? null : key)}
                  />
                </>
              );
            }}
          </FlowList>
        ))}
      </div>
      <div className={cx(board.side, styles.side)}>{children}</div>
    </div>
  );
}
