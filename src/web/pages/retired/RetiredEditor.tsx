import { useEffect, useState } from 'react';
import { DARES_TITLE } from '#/course/dares/dare';
import { type OutlineEntry, outlineDesign } from '#/course/designs/design-outline';
import { formatSavedDesigns } from '#/course/designs/format-saved-designs';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import { emptyProgress, useAllProgress } from '#/web/progress';
import { listSavedDesigns, SAVED_DESIGNS_FILE } from '#/web/progress/saved-code';
import { Link, useHash } from '#/web/router';
import { Button, describeDownload, downloadText, Notice, useToast } from '#/web/ui';
import styles from './RetiredPage.module.css';
import { type LinkedDesign, readDesignLink } from './read-design-link';

function SavedDesignsNotice() {
  const sources = listSavedDesigns(useAllProgress() ?? emptyProgress);
  const toast = useToast();
  if (sources.length === 0) return null;
  function download(): void {
    downloadText(SAVED_DESIGNS_FILE, formatSavedDesigns(sources), 'text/plain');
    toast({ text: describeDownload(SAVED_DESIGNS_FILE) });
  }
  return (
    <Notice actions={<Button onClick={download}>Download your designs</Button>}>
      Your saved designs are still in your progress, and you can keep them as a text file.
    </Notice>
  );
}

function Outline({ entries }: { entries: readonly OutlineEntry[] }) {
  if (entries.length === 0) return null;
  return (
    <ul>
      {entries.map((entry, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: cards can repeat, and never move.
        <li key={i}>
          {entry.text}
          <Outline entries={entry.entries} />
        </li>
      ))}
    </ul>
  );
}

function DesignText({ name, design, puzzle }: LinkedDesign) {
  return (
    <section className={styles.design} aria-label="The design in your link">
      <h2>{name}</h2>
      <p>
        These are the cards in your link. They don’t run here any more.
        {puzzle && (
          <>
            {' '}
            You can play the puzzle <Link to={getPuzzlePath(puzzle)}>{puzzle.title}</Link> instead.
          </>
        )}
      </p>
      {outlineDesign(design).map(({ text, entries }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a draft can have two flows with one name.
        <div key={i}>
          <h3>{text}</h3>
          <Outline entries={entries} />
        </div>
      ))}
    </section>
  );
}

/** Says what has replaced the design editor, offers the saved designs, and shows the cards in the page's link. */
export function RetiredEditor() {
  const hash = useHash();
  const [settled, setSettled] = useState<{ hash: string; link: LinkedDesign | string | null }>();
  useEffect(() => {
    void readDesignLink(hash).then((link) => hash === location.hash && setSettled({ hash, link }));
  }, [hash]);
  const link = settled?.hash === hash ? settled.link : null;
  return (
    <>
      <p>
        In <Link to="/system/">Your system</Link>, you draw your services and stores, and see what happens
        when each part fails. It doesn’t open designs made of cards. The lessons’{' '}
        <Link to="/practice/#puzzles">card puzzles</Link> and <Link to="/dare/">{DARES_TITLE}</Link> are still
        here.
      </p>
      <SavedDesignsNotice />
      {typeof link === 'string' ? (
        <Notice tone="warning" isAnnounced title="This link can’t be opened">
          {link}
        </Notice>
      ) : (
        link && <DesignText {...link} />
      )}
    </>
  );
}
