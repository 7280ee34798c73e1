import { type ReactNode, useMemo } from 'react';
import { emptyProgress, useAllProgress } from '#/web/progress';
import { formatSavedCode, hasSavedCode, SAVED_CODE_FILE } from '#/web/progress/saved-code';
import { useHash } from '#/web/router';
import { Button, describeDownload, downloadText, Notice, useToast } from '#/web/ui';
import { readLinkedCode } from './read-linked-code';

interface Props {
  /** Offers only this exercise's drafts. By default, it offers all. */
  exercise?: string | undefined;
  children: ReactNode;
}

/** Offers the learner's saved code, and the code in the page's link, as files. Renders nothing if there is neither. */
export function RetiredCodeNotice({ exercise, children }: Props) {
  const progress = useAllProgress() ?? emptyProgress;
  const hasDrafts = hasSavedCode(progress, exercise);
  const hash = useHash();
  const linked = useMemo(() => readLinkedCode(hash), [hash]);
  const toast = useToast();
  if (!hasDrafts && !linked) return null;

  // As text, because Windows runs a .js file on a double click, and a link's code is untrusted.
  function download(name: string, text: string): void {
    downloadText(name, text, 'text/plain');
    toast({ text: describeDownload(name) });
  }
  const actions = (
    <>
      {linked && (
        <Button onClick={() => download('shared-code.txt', linked)}>Download the link’s code</Button>
      )}
      {hasDrafts && (
        <Button onClick={() => download(SAVED_CODE_FILE, formatSavedCode(progress, exercise))}>
          Download your drafts
        </Button>
      )}
    </>
  );
  return <Notice actions={actions}>{children}</Notice>;
}
