import { useState } from 'react';
import { Button, CheckIcon, LinkIcon, useToast } from '#/web/ui';
import styles from './Puzzle.module.css';

/** Copies a puzzle's address. It confirms on itself, because a toast would cover the button that leads on. */
export function ShareButton({ getUrl }: { getUrl: () => string }) {
  const showToast = useToast();
  const [isCopied, setIsCopied] = useState(false);
  async function share(): Promise<void> {
    const url = getUrl();
    try {
      await navigator.clipboard.writeText(url);
      setIsCopied(true);
    } catch {
      showToast({
        text: (
          <>
            Copy this link to the unsolved puzzle: <span className={styles.address}>{url}</span>
          </>
        ),
      });
    }
  }
  return (
    <Button
      variant="quiet"
      icon={isCopied ? <CheckIcon /> : <LinkIcon />}
      onBlur={() => setIsCopied(false)}
      onClick={() => void share()}
    >
      <span aria-live="polite">{isCopied ? 'Copied' : 'Share'}</span>
    </Button>
  );
}
