import type { ReactNode } from 'react';
import { formatCard } from '#/engine/designs/format-design';
import type { Program, Step } from '#/engine/designs/program';
import type { Card, Flow } from '#/engine/designs/schema';
import { capitalize } from '#/engine/text';
import { cx } from '#/web/ui';
import board from './CardBoard.module.css';
import view from './CardView.module.css';
import styles from './Dare.module.css';

interface DesignFlowProps {
  program: Program;
  flow: Flow;
  /** Puts a card below its gap. `isOwnStep` tells which steps belong to the card. */
  renderSlot: (isOwnStep: (step: Step) => boolean, renderCard: (isLit: boolean) => ReactNode) => ReactNode;
}

function formatTrigger({ name, on, removes }: Flow): string {
  if (on === 'request') return `on the request “${name}”`;
  if (on === 'timer') return `runs “${name}” on a timer`;
  return `runs “${name}” on a message from ${on}${removes ? ', which is removed on delivery' : ''}`;
}

/** A flow of any design, read-only, with If, Else and Transaction as indented blocks. */
export function DesignFlow({ program, flow, renderSlot }: DesignFlowProps) {
  let cardCount = 0;

  const renderFace = (text: string, step?: Step) =>
    renderSlot(
      (other) => other === step,
      (isLit) => (
        <div
          className={cx(view.card, view.fixed, isLit && view.lit, styles.plainCard)}
          aria-current={isLit ? 'step' : undefined}
          data-card
        >
          <div className={view.text}>
            {text} <small>{step?.part}</small>
          </div>
        </div>
      ),
    );

  const renderBlock = (text: string, cards: readonly Card[], className?: string) => (
    <>
      {renderFace(text)}
      <div className={cx(styles.block, className)}>
        <ol className={board.cards}>{cards.map(renderCard)}</ol>
      </div>
    </>
  );

  function renderCard(card: Card): ReactNode {
    const number = ++cardCount;
    const step = program.steps.find((each) => each.flow === flow.name && each.cardNumber === number);
    const text = capitalize(formatCard(card, flow.on));
    if ('if' in card)
      return (
        <li key={number}>
          {renderBlock(text, card.then)}
          {card.else?.length ? renderBlock('Else', card.else) : null}
        </li>
      );
    if ('transaction' in card)
      return (
        <li key={number}>
          {renderBlock(text, card.transaction, styles.transaction)}
          {renderFace('Commit', step)}
        </li>
      );
    return <li key={number}>{renderFace(text, step)}</li>;
  }

  return (
    <div>
      <div className={board.heading}>
        <span>
          <strong>{flow.service}</strong> {formatTrigger(flow)}
        </span>
      </div>
      <ol className={board.cards} aria-label={`${flow.service}: ${formatTrigger(flow)}`}>
        {flow.steps.map(renderCard)}
      </ol>
    </div>
  );
}
