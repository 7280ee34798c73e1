import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { NamedDesign } from '#/course/designs/design-link';
import { TEMPLATES } from '#/course/designs/templates';
import { DesignError } from '#/engine/designs/schema';
import { getProgressStore, ProgressWarning, useAllProgress } from '#/web/progress';
import { useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Button, Notice } from '#/web/ui';
import { DesignBar } from './DesignBar';
import styles from './DesignPage.module.css';
import { DesignWorkbench } from './DesignWorkbench';
import { DesignLibrary, listSavedDesigns } from './design-library';
import { readDesignLink } from './open-design';

/** Outlives the page, so that the open design and its undo steps are still there after an attack by hand. */
const library = new DesignLibrary(getProgressStore);

function openLatest(): void {
  const [latest] = library.listSaved();
  // The template stays if the latest design can't be read.
  library.start(TEMPLATES[0] as NamedDesign);
  if (latest) library.openSaved(latest.source);
}

export function DesignPage() {
  const progress = useAllProgress();
  const open = useStore(library.store);
  const hash = useHash();
  const [problem, setProblem] = useState<string | null>(null);
  const attempt = useCallback(async (action: () => unknown) => {
    try {
      await action();
    } catch (error) {
      if (!(error instanceof DesignError)) throw error;
      setProblem(error.message);
    }
  }, []);
  useEffect(() => library.store.subscribe(() => setProblem(null)), []);

  const isLoaded = progress !== null;
  useEffect(() => {
    if (isLoaded && !open) void attempt(openLatest);
  }, [isLoaded, open, attempt]);
  useEffect(() => {
    if (!isLoaded || !hash) return;
    void attempt(async () => {
      const named = await readDesignLink(hash);
      if (!named || hash !== location.hash) return;
      library.add(named);
      // After an edit, a reload must not bring back the link's version.
      history.replaceState(history.state, '', location.pathname + location.search);
    });
  }, [isLoaded, hash, attempt]);

  return (
    <div className={styles.page} data-wide="">
      <div className={styles.bar}>
        <PageTitle className={styles.title}>Your design</PageTitle>
        {open && progress && (
          <DesignBar library={library} open={open} saved={listSavedDesigns(progress)} attempt={attempt} />
        )}
      </div>
      <ProgressWarning isLive />
      {problem && (
        <Notice
          tone="warning"
          live="polite"
          title="That design can’t be used"
          actions={<Button onClick={() => setProblem(null)}>Dismiss</Button>}
        >
          {`${problem} Your saved designs are unchanged.`}
        </Notice>
      )}
      {open ? (
        <DesignWorkbench
          key={open.id}
          design={open.design}
          name={open.name}
          onChange={(design) => attempt(() => library.change({ design }))}
        />
      ) : (
        <p className={styles.placeholder}>The editor is loading. It needs JavaScript.</p>
      )}
      <p className={styles.limits}>
        <strong>Cards can’t model</strong> clocks, durations, loops, lists, load, or isolation above Read
        Committed.
      </p>
    </div>
  );
}
