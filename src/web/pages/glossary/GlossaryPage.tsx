/** The glossary page: every term of the course, with a filter and a letter index. */
import { useEffect, useLayoutEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { Link, useHash } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Status, TextField, useEntrySnapshot } from '#/web/ui';
import styles from './GlossaryPage.module.css';
import { filterEntries, type GlossaryEntry, glossaryEntries, groupByLetter } from './glossary-entries';

export function GlossaryPage() {
  const [query, setQuery] = useFilter();
  const hash = useHash();
  const matches = filterEntries(glossaryEntries, query);
  const groups = groupByLetter(matches);
  return (
    <div className={styles.page}>
      <PageHeader title="Glossary">Each term in plain words, with the lesson that teaches it.</PageHeader>
      <div className={styles.header}>
        <div className={styles.filter}>
          <TextField
            type="search"
            label="Find a term"
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            value={query}
            onChange={setQuery}
          />
        </div>
        <nav aria-label="Letters" className={styles.letters}>
          {groups.map(({ id, letter }) => (
            <a key={id} href={`#${id}`}>
              {letter}
            </a>
          ))}
        </nav>
      </div>
      <Status className={styles.status}>{query.trim() !== '' && formatMatchCount(matches.length)}</Status>
      {groups.map(({ id, letter, entries }) => (
        <div key={id} className={styles.group}>
          <h2 id={id} tabIndex={-1}>
            {letter}
          </h2>
          <dl className={styles.entries}>
            {entries.map((entry) => (
              <Entry key={entry.id} entry={entry} isTarget={hash === `#${entry.id}`} />
            ))}
          </dl>
        </div>
      ))}
    </div>
  );
}

/** Holds the filter text. It survives Back and reload, and is cleared if it hides the target of a link. */
function useFilter() {
  const [query, setQuery] = useState('');
  const restored = useEntrySnapshot(() => query || null);
  useLayoutEffect(() => {
    if (restored) setQuery(restored);
  }, [restored]);

  useEffect(() => {
    function revealTarget(): void {
      const id = location.hash.slice(1);
      if (document.getElementById(id) || !glossaryEntries.some((entry) => entry.id === id)) return;
      flushSync(() => setQuery(''));
      document.getElementById(id)?.scrollIntoView();
      document.getElementById(id)?.focus({ preventScroll: true });
    }
    const controller = new AbortController();
    for (const type of ['popstate', 'faultline:pushstate'])
      addEventListener(type, revealTarget, { signal: controller.signal });
    return () => controller.abort();
  }, []);
  return [query, setQuery] as const;
}

function formatMatchCount(count: number): string {
  if (count === 0) return 'No term matches. Try fewer letters, or another word.';
  return count === 1 ? '1 term matches.' : `${count} terms match.`;
}

function Entry({
  entry: { id, term, means, also, lesson, statementKind, path },
  isTarget,
}: {
  entry: GlossaryEntry;
  isTarget: boolean;
}) {
  return (
    <div id={id} tabIndex={-1} className={styles.entry} data-target={isTarget || undefined}>
      <dt>{term}</dt>
      <dd>{means}</dd>
      {also.length > 0 && <dd className={styles.synonyms}>{`Also: ${also.join(', ')}`}</dd>}
      <dd className={styles.lesson}>
        <Link
          to={path}
        >{`${statementKind ? `The full ${statementKind.toLowerCase()}` : 'Taught'} in “${lesson.topic}”`}</Link>
      </dd>
    </div>
  );
}
