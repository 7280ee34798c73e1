import { type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '../buttons/Button';
import { Dialog } from './Dialog';

interface ConfirmButtonProps {
  label: string;
  icon?: ReactNode;
  /** The dialog's title. */
  question: string;
  cancelLabel: string;
  confirmLabel: string;
  /** Called once the dialog has closed and returned the focus, so it may move the focus elsewhere. */
  onConfirm: () => void;
  /** Says what is lost, and what stays. */
  children: ReactNode;
}

/** A quiet button for an action that discards work. It asks first. */
export function ConfirmButton(props: ConfirmButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  const close = () => setIsOpen(false);

  function confirm(): void {
    flushSync(close);
    props.onConfirm();
  }

  return (
    <>
      <Button variant="quiet" icon={props.icon} onClick={() => setIsOpen(true)}>
        {props.label}
      </Button>
      <Dialog
        open={isOpen}
        onClose={close}
        title={props.question}
        actions={
          <>
            <Button onClick={close}>{props.cancelLabel}</Button>
            <Button variant="primary" onClick={confirm}>
              {props.confirmLabel}
            </Button>
          </>
        }
      >
        <p>{props.children}</p>
      </Dialog>
    </>
  );
}
