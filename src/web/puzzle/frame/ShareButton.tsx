import { useState } from 'react';
import { announce, Button, CheckIcon, LinkIcon, useToast } from '#/web/ui';
import styles from './ShareButton.module.css';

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

/**
 * Returns a function that sends or copies a text.
 * @param onCopied Defaults to a toast.
 */
export function useShare(onCopied?: () => void) {
  const showToast = useToast();
  return async (text: string): Promise<void> => {
    if (await openShareSheet(text)) return;
    try {
      await navigator.clipboard.writeText(text);
      if (onCopied) onCopied();
      else showToast({ text: 'Link copied.' });
    } catch {
      showToast({
        text: (
          <>
            Copy this: <span className={styles.address}>{text}</span>
          </>
        ),
      });
    }
  };
}

/** Sends or copies a dare. It confirms on itself, because a toast would cover the button that leads on. */
export function ShareButton({ dare, getUrl, label = 'Share' }: ShareButtonProps) {
  const [isCopied, setIsCopied] = useState(false);
  const share = useShare(() => {
    setIsCopied(true);
    announce('Copied.');
  });
  return (
    <Button
      variant="quiet"
      icon={isCopied ? <CheckIcon /> : <LinkIcon />}
      onBlur={() => setIsCopied(false)}
      onClick={() => void share(`${dare} ${getUrl()}`)}
    >
      {isCopied ? 'Copied' : label}
    </Button>
  );
}
