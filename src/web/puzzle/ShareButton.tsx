import { Button, LinkIcon, useToast } from '#/web/ui';
import styles from './Puzzle.module.css';

/** Copies a puzzle's address. It answers in a toast, because the panel has no room to spare. */
export function ShareButton({ getUrl }: { getUrl: () => string }) {
  const showToast = useToast();
  async function share(): Promise<void> {
    const url = getUrl();
    try {
      await navigator.clipboard.writeText(url);
      showToast({ text: 'Link copied. It opens this puzzle unsolved.' });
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
    <Button variant="quiet" icon={<LinkIcon />} onClick={() => void share()}>
      Share
    </Button>
  );
}
