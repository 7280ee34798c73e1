import { type KeyboardEvent, type ReactNode, useId, useRef } from 'react';
import { cx } from '../cx';
import popoverStyles from './Popover.module.css';
import styles from './Term.module.css';
import { usePopover } from './use-popover';

export interface TermProps {
  /** Added by the build, from the front matter of the lesson that defines the term. */
  definition: string;
  /** The URL of the glossary entry. The build adds it in lessons. */
  href?: string;
  children: ReactNode;
}

/** A technical term with its definition in a popover, or inline in print. A reader view shows only the term. */
export function Term({ definition, href, children }: TermProps) {
  const triggerId = useId();
  const { id, open, panel, show, hide } = usePopover({ align: 'start' });
  // A press on the term closes an open popover before its click arrives.
  const wasOpenAtPress = useRef(false);
  const toggle = (trigger: HTMLElement, isOpen: boolean) => (isOpen ? hide() : show(trigger));

  function handleKeyDown(event: KeyboardEvent<HTMLElement>): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    toggle(event.currentTarget, open);
  }

  return (
    <dfn className={styles.term}>
      {/* biome-ignore lint/a11y/useSemanticElements: reader views delete a button, and its sentence needs the word. */}
      <span
        id={triggerId}
        role="button"
        tabIndex={0}
        aria-expanded={open}
        aria-controls={id}
        className={styles.trigger}
        onPointerDown={() => {
          wasOpenAtPress.current = open;
        }}
        onClick={({ currentTarget, detail }) =>
          toggle(currentTarget, detail > 0 ? wasOpenAtPress.current : open)
        }
        onKeyDown={handleKeyDown}
      >
        {children}
      </span>
      {/* biome-ignore lint/a11y/useSemanticElements: a paragraph can't hold a fieldset. */}
      <span
        ref={panel}
        id={id}
        popover="auto"
        role="group"
        hidden={!open}
        aria-labelledby={triggerId}
        className={cx(popoverStyles.panel, popoverStyles.wide)}
      >
        <span>{definition}</span>
        {href && (
          <a className={styles.glossaryLink} href={href}>
            Open in the glossary
          </a>
        )}
      </span>
      <span className="print-only supplemental"> ({definition})</span>
    </dfn>
  );
}
