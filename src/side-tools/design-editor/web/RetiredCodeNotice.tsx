import { useMemo } from 'react';
import { emptyProgress, useAllProgress } from '#/web/progress';
import { useHash } from '#/web/router';
import { Button, describeDownload, downloadText, Notice, useToast } from '#/web/ui';
import { formatCodeDrafts, readLinkedCode } from './retired-code';

/** Offers the JavaScript of a 1.x design as a file, to those who have saved one or who follow a link to one. */
export function RetiredCodeNotice() {
  const drafts = formatCodeDrafts(useAllProgress() ?? emptyProgress);
  const hash = useHash();
  const linked = useMemo(() => readLinkedCode(hash), [hash]);
  const toast = useToast();
  if (!drafts && !linked) return null;

  // As text, because Windows runs a .js file on a double click, and a link's code is untrusted.
  function download(name: string, text: string): void {
    downloadText(name, text, 'text/plain');
    toast({ text: describeDownload(name) });
  }
  const actions = (
    <>
      {linked && (
        <Button onClick={() => download('shared-design.txt', linked)}>Download the link’s code</Button>
      )}
      {drafts && <Button onClick={() => download('design-drafts.txt', drafts)}>Download your drafts</Button>}
    </>
  );
  return <Notice actions={actions}>Cards have replaced designs in JavaScript.</Notice>;
}
