/**
 * Copies text to the clipboard and announces the result. If that is blocked, shows the text for manual
 * copying.
 */
import { type ReactNode, useState } from 'react';
import { Status } from '../content/Status';
import { Button, type ButtonProps } from './Button';
import styles from './CopyButton.module.css';

export interface CopyButtonProps extends Pick<ButtonProps, 'variant'> {
  children: ReactNode;
  icon?: ReactNode;
  /** Called on click. Returning null shows the failure message. */
  text: () => string | null | Promise<string | null>;
  successMessage: string;
}

export function CopyButton({ children, icon, variant, text, successMessage }: CopyButtonProps) {
  const [status, setStatus] = useState('');
  const [fallbackText, setFallbackText] = useState<string | null>(null);

  async function copy(): Promise<void> {
    // A second copy is announced too.
    setStatus('');
    let content: string | null = null;
    try {
      content = await text();
    } catch {
      // Falls through to the failure message.
    }
    setFallbackText(null);
    if (content === null) return setStatus('There is nothing to copy.');
    try {
      await navigator.clipboard.writeText(content);
      setStatus(successMessage);
    } catch {
      setFallbackText(content);
      setStatus('This browser does not let the page copy. Here it is, to copy by hand.');
    }
  }

  return (
    <div className={styles.copy}>
      <Button icon={icon} variant={variant} onClick={() => void copy()}>
        {children}
      </Button>
      <Status className={styles.status}>{status}</Status>
      {fallbackText !== null && (
        <textarea
          className={styles.text}
          readOnly
          rows={3}
          value={fallbackText}
          aria-label="The text to copy"
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </div>
  );
}
