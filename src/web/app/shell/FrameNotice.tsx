/** Warns inside another site's frame, where the browser may keep separate storage and block downloads. */
import { useEffect, useState } from 'react';
import { useHash, useRouteContext } from '#/web/router';
import { Button, Notice } from '#/web/ui';
import styles from './Shell.module.css';

export function FrameNotice() {
  const { path } = useRouteContext();
  const hash = useHash();
  const [url, setUrl] = useState<string>();
  const [isDismissed, setIsDismissed] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the address changes with the path and the hash.
  useEffect(() => {
    if (window.self !== window.top) setUrl(location.href);
  }, [path, hash]);
  if (!url || isDismissed) return null;
  return (
    <aside aria-label="Inside another site" className={styles.frameNotice}>
      <Notice
        tone="warning"
        title="This page is inside another site"
        actions={<Button onClick={() => setIsDismissed(true)}>Stay here</Button>}
      >
        <p>
          Work that you do here may be missing in a normal tab, and downloads may be blocked. Before you
          start,{' '}
          <a href={url} target="_blank" rel="noreferrer">
            open this page in a new tab
          </a>
          . If you have already worked here, finish and hand in here.
        </p>
        <label>
          If no tab opens, copy this address:{' '}
          <input readOnly value={url} onFocus={({ target }) => target.select()} />
        </label>
      </Notice>
    </aside>
  );
}
