import { Button, CopyButton, downloadText, Notice } from '#/web/ui';

interface Props {
  slug: string;
  source: string;
  onRetry: () => void;
}

/** Says that storage doesn't hold the code in the editor, and offers other ways to keep it. */
export function UnsavedNotice({ slug, source, onRetry }: Props) {
  return (
    <Notice
      tone="warning"
      live="assertive"
      title="Your code isn’t saved"
      actions={
        <>
          <Button onClick={() => downloadText(`${slug}.js`, source, 'text/javascript')}>
            Download the code
          </Button>
          <CopyButton text={() => source} successMessage="Code copied.">
            Copy the code
          </CopyButton>
          <Button variant="quiet" onClick={onRetry}>
            Try to save again
          </Button>
        </>
      }
    >
      <p>
        You lose it when you close this page. If this browser’s storage is full, delete earlier drafts to make
        room.
      </p>
    </Notice>
  );
}
