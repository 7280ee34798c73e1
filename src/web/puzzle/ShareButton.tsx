import { useState } from 'react';
import { Button, CheckIcon, LinkIcon, useToast } from '#/web/ui';
import styles from './Puzzle.module.css';

interface ShareButtonProps {
  /** The learner's result, without its solution. */
  dare: string;
  getUrl: () => string;
  label?: string;
}

/** Opens a phone's share sheet. Returns false if there is none, or it fails for another reason than being closed. */
async function openShareSheet(text: string): Promise<boolean> {
  if (!('share' in navigator) || !matchMedia('(pointer: coarse)').matches) return false;
  return navigator.share({ text }).then(
    () => true,
    (error: Error) => error.name === 'AbortError',
  );
}

/** Sends or copies a dare. It confirms on itself, because a toast would cover the button that leads on. */
export function ShareButton({ dare, getUrl, label = 'Share' }: ShareButtonProps) {
  const showToast = useToast();
  const [isCopied, setIsCopied] = useState(false);
  async function share(): Promise<void> {
    const text = `${dare} ${getUrl()}`;
    if (await openShareSheet(text)) return;
    try {
      await navigator.clipboard.writeText(text);
      setIsCopied(true);
    } catch {
      showToast({
        text: (
          <>
            Copy this dare: <span className={styles.address}>{text}</span>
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
      <span aria-live="polite">{isCopied ? 'Copied' : label}</span>
    </Button>
  );
}
