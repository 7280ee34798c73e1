/**
 * A controlled modal dialog. Escape, the close button and a backdrop click call `onClose`. Focus is restored
 * on close.
 */
import { type MouseEvent, type ReactNode, useId, useLayoutEffect, useRef } from 'react';
import { IconButton } from '../buttons/Button';
import { cx } from '../cx';
import { CloseIcon } from '../icons';
import styles from './Dialog.module.css';

export interface DialogProps {
  open: boolean;
  onClose: () => void;
  title: ReactNode;
  /** Controls between the title and the close button, which stay in view when the content scrolls. */
  toolbar?: ReactNode;
  /** Footer buttons, with the primary action last. */
  actions?: ReactNode;
  className?: string | undefined;
  children: ReactNode;
}

export function Dialog({ open, onClose, title, toolbar, actions, className, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const headingId = useId();

  // A layout effect, so that closing happens in the same commit that empties the dialog.
  useLayoutEffect(() => {
    const element = dialog.current;
    if (!open || !element) return;
    const previousFocus = document.activeElement;
    element.showModal();
    return () => {
      const isInside = element.contains(document.activeElement) || document.activeElement === document.body;
      element.close();
      // The browser restores focus itself, except when the trigger was in a menu that has closed.
      if (isInside && previousFocus instanceof HTMLElement && previousFocus.isConnected)
        previousFocus.focus();
    };
  }, [open]);

  /** Handles mousedown, not click, so that a text selection that ends on the backdrop doesn't close the dialog. */
  function handleMouseDown(event: MouseEvent<HTMLDialogElement>): void {
    if (event.target !== event.currentTarget) return;
    const box = event.currentTarget.getBoundingClientRect();
    const isInside =
      event.clientX >= box.left &&
      event.clientX <= box.right &&
      event.clientY >= box.top &&
      event.clientY <= box.bottom;
    if (isInside) return;
    // Otherwise the mousedown would take the focus that closing has just restored.
    event.preventDefault();
    onClose();
  }

  return (
    <dialog
      ref={dialog}
      className={cx(styles.dialog, className)}
      aria-labelledby={headingId}
      onMouseDown={handleMouseDown}
      onCancel={(event) => {
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        onClose();
      }}
      onClose={(event) => {
        // The event is queued, so the dialog may have been opened again since.
        if (event.target === event.currentTarget && open && !event.currentTarget.open) onClose();
      }}
    >
      {open && (
        <div className={styles.content}>
          <header className={styles.header}>
            <h2 id={headingId} className={styles.title}>
              {title}
            </h2>
            {toolbar}
            <IconButton label="Close" icon={<CloseIcon />} onClick={onClose} />
          </header>
          <div className={styles.body}>{children}</div>
          {actions && <footer className={styles.footer}>{actions}</footer>}
        </div>
      )}
    </dialog>
  );
}
