import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { DesignError } from '#/engine/designs/schema';
import { RetiredCodeNotice } from '#/web/pages/retired/RetiredCodeNotice';
import { getProgressStore, ProgressWarning, useAllProgress } from '#/web/progress';
import { useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Button, Notice } from '#/web/ui';
import { createSafeStorage } from '#/web/ui/safe-storage';
import { DesignBar } from './DesignBar';
import styles from './DesignPage.module.css';
import { DesignWorkbench } from './DesignWorkbench';
import { createDesignStore, type DesignState, type DesignStore, listOtherVersions } from './design-store';
import { readDesignLink } from './open-design';

/** Outlives the page, so that the open design and its undo steps are still there after an attack by hand. */
let designStore: DesignStore | undefined;

function getDesignStore(): DesignStore {
  designStore ??= createDesignStore(
    getProgressStore(),
    createSafeStorage(() => window.sessionStorage),
  );
  return designStore;
}

function VersionsNotice({ state }: { state: DesignState }) {
  const others = listOtherVersions(state);
  const [newest] = others;
  if (!newest) return null;
  const isSaved = state.saved.some(({ source }) => source === state.open.source);
  return (
    <Notice
      isAnnounced
      title={`This design has ${others.length + 1} versions`}
      actions={<Button onClick={() => state.openSaved(newest)}>Open the other version</Button>}
    >
      {isSaved
        ? 'It was also edited in another tab or browser. Each version is kept until you delete it. Rename this one to tell them apart.'
        : 'The saved version differs from the one in this tab. If you edit this one, both are kept.'}
    </Notice>
  );
}

function LoadedEditor() {
  const state = useStore(getDesignStore());
  const { open, add } = state;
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
  useEffect(
    () => getDesignStore().subscribe((next, previous) => next.open !== previous.open && setProblem(null)),
    [],
  );
  useEffect(() => {
    void attempt(async () => {
      const named = await readDesignLink(hash);
      if (!named || hash !== location.hash) return;
      add(named);
      // After an edit, a reload must not bring back the link's version.
      history.replaceState(history.state, '', location.pathname + location.search);
    });
  }, [hash, add, attempt]);

  return (
    <>
      <DesignBar state={state} attempt={attempt} />
      <div className={styles.body}>
        <ProgressWarning isAnnounced />
        <VersionsNotice state={state} />
        <RetiredCodeNotice exercise="design">Cards have replaced designs in JavaScript.</RetiredCodeNotice>
        {problem && (
          <Notice
            tone="warning"
            isAnnounced
            title="That design can’t be used"
            actions={<Button onClick={() => setProblem(null)}>Dismiss</Button>}
          >
            {`${problem} Your saved designs are unchanged.`}
          </Notice>
        )}
        <DesignWorkbench
          key={open.id}
          design={open.design}
          name={open.name}
          onChange={(design) => attempt(() => state.edit(design))}
        />
      </div>
    </>
  );
}

export function DesignPage() {
  const isLoaded = useAllProgress() !== null;
  return (
    <div className={styles.page} data-wide="">
      <div className={styles.editor}>
        <PageTitle className={styles.title}>Your design</PageTitle>
        {isLoaded ? (
          <LoadedEditor />
        ) : (
          <p className={styles.placeholder}>The editor is loading. It needs JavaScript.</p>
        )}
      </div>
      <p className={styles.limits}>
        <strong>Cards can’t model</strong> clocks, durations, loops, lists, load, or isolation above Read
        Committed.
      </p>
    </div>
  );
}
