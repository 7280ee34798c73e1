/** The course outline with the learner's progress. Typing narrows it to the matching lessons, pages and terms. */
import { type ListedLesson, lessons, parts } from 'virtual:lessons';
import {
  type FormEvent,
  type KeyboardEvent,
  type MouseEvent,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from 'react';
import { formatCount } from '#/engine/text';
import type { GlossaryEntry } from '#/web/pages/glossary/glossary-entries';
import { emptyProgress, useAllProgress, useLessonStatus } from '#/web/progress';
import { isPlainClick, Link, useRouteContext } from '#/web/router';
import { cx, Dialog, SearchIcon, Status, VisuallyHidden } from '#/web/ui';
import { countDone, formatDone } from './course-outline';
import { EssentialBadge } from './EssentialBadge';
import { LessonStatusIcon } from './LessonStatusIcon';
import styles from './OutlineDialog.module.css';
import type { SearchMatch, SearchResults } from './search-lessons';
import { useSearchShortcut } from './use-search-shortcut';

interface Props {
  /** Whether to focus the search field or the current lesson. */
  initialFocus: 'search' | 'lesson';
  initialQuery?: string;
  onClose: () => void;
}

async function importSearch() {
  const { loadSearch, revealPassage } = await import('./search-lessons');
  return { find: await loadSearch(), revealPassage };
}

/** Kept, so that the index is built once. */
let loadedSearch: Awaited<ReturnType<typeof importSearch>> | undefined;
const getLessonPath = (slug: string) => `/learn/${slug}/`;

export function OutlineDialog({ initialFocus, initialQuery = '', onClose }: Props) {
  const { navigate } = useRouteContext();
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState(initialQuery);
  const [search, setSearch] = useState<NonNullable<typeof loadedSearch> | 'loading' | 'failed'>(
    loadedSearch ?? 'loading',
  );
  const [isSubmitted, setIsSubmitted] = useState(false);
  const hasQuery = query.trim() !== '';
  const results = useMemo(
    () => (hasQuery && typeof search === 'object' ? search.find(query) : null),
    [hasQuery, search, query],
  );
  const bestMatch = results?.matches[0];

  useEffect(() => {
    if (loadedSearch) return;
    importSearch().then(
      (loaded) => {
        loadedSearch = loaded;
        setSearch(loaded);
      },
      () => setSearch('failed'),
    );
  }, []);

  useEffect(() => {
    const current = list.current?.querySelector<HTMLElement>('[aria-current]');
    current?.scrollIntoView({ block: 'nearest' });
    (initialFocus === 'search' ? input.current : (current ?? list.current?.querySelector('a')))?.focus();
  }, [initialFocus]);

  function openMatch(match: SearchMatch): void {
    onClose();
    navigate(match.path, () => loadedSearch?.revealPassage(match));
  }

  // An effect, because Enter may be pressed before the search has loaded.
  const handleEnter = useEffectEvent(openMatch);
  useEffect(() => {
    if (isSubmitted && bestMatch) handleEnter(bestMatch);
  }, [isSubmitted, bestMatch]);

  useSearchShortcut(() => input.current?.focus());

  function handleChange(text: string): void {
    setQuery(text);
    setIsSubmitted(false);
    list.current?.parentElement?.scrollTo(0, 0);
  }

  function handleSubmit(event: FormEvent): void {
    event.preventDefault();
    setIsSubmitted(true);
  }

  function handleLinkClick(event: MouseEvent): void {
    if (isPlainClick(event)) onClose();
  }

  /** Moves focus through the search field and the lessons with the up and down arrows. */
  function handleArrowKey(event: KeyboardEvent<HTMLElement>): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const stops: (HTMLElement | null)[] = [input.current, ...(list.current?.querySelectorAll('a') ?? [])];
    stops[stops.indexOf(event.currentTarget) + step]?.focus();
  }

  const rowHandlers = { onClick: handleLinkClick, onKeyDown: handleArrowKey };
  return (
    <Dialog
      open
      onClose={onClose}
      title="Lessons"
      className={styles.dialog}
      toolbar={
        <>
          <form className={styles.search} onSubmit={handleSubmit}>
            <SearchIcon size={18} />
            <input
              ref={input}
              type="search"
              aria-label="Search the course"
              placeholder="Try “paid twice”, or paste an error"
              autoComplete="off"
              autoCapitalize="none"
              spellCheck={false}
              enterKeyHint="go"
              value={query}
              onChange={(event) => handleChange(event.target.value)}
              onKeyDown={handleArrowKey}
            />
          </form>
          <div className={styles.overview}>
            <CourseProgress />
            <Link to="/course/" onClick={handleLinkClick}>
              Course
            </Link>
            <Link to="/theory/" onClick={handleLinkClick}>
              Theory
            </Link>
            <Link to="/glossary/" onClick={handleLinkClick}>
              Glossary
            </Link>
          </div>
        </>
      }
    >
      <div ref={list}>
        <Status className={styles.status}>
          {results && formatMatchCount(results)}
          {hasQuery && search === 'loading' && 'Loading the search…'}
          {hasQuery &&
            search === 'failed' &&
            'The search didn’t load. Check your connection and reload the page.'}
        </Status>
        {results ? (
          <Matches matches={results.matches} onOpen={openMatch} onKeyDown={handleArrowKey} />
        ) : (
          <Parts {...rowHandlers} />
        )}
        {results && results.terms.length > 0 && <TermMatches terms={results.terms} {...rowHandlers} />}
      </div>
    </Dialog>
  );
}

function formatMatchCount({ matches, terms }: SearchResults): string {
  if (matches.length === 0)
    return 'Nothing in the course matches. Try fewer words, or describe what went wrong.';
  const pagesText = formatCount(matches.length, 'page');
  if (terms.length === 0) return `${pagesText} ${matches.length === 1 ? 'matches' : 'match'}.`;
  return `${pagesText} and ${formatCount(terms.length, 'term')} match.`;
}

function CourseProgress() {
  const progress = useAllProgress() ?? emptyProgress;
  return (
    <p className={styles.progress}>
      {formatDone(lessons, progress)}
      <progress value={countDone(lessons, progress)} max={lessons.length} aria-hidden="true" />
    </p>
  );
}

interface RowHandlers {
  onClick: (event: MouseEvent) => void;
  onKeyDown: (event: KeyboardEvent<HTMLElement>) => void;
}

function Parts(handlers: RowHandlers) {
  return (
    <div className={styles.parts}>
      {parts.map((part) => (
        <div key={part.title} className={styles.part}>
          <h3>{part.title}</h3>
          <ol className={styles.rows}>
            {part.lessons.map((lesson) => (
              <LessonRow key={lesson.slug} lesson={lesson} {...handlers} />
            ))}
          </ol>
        </div>
      ))}
    </div>
  );
}

interface MatchesProps extends Pick<RowHandlers, 'onKeyDown'> {
  matches: readonly SearchMatch[];
  onOpen: (match: SearchMatch) => void;
}

function Matches({ matches, onOpen, onKeyDown }: MatchesProps) {
  return (
    <ol className={cx(styles.rows, styles.matches)}>
      {matches.map((match) => {
        const lesson = lessons.find(({ slug }) => slug === match.slug);
        const handleClick = (event: MouseEvent) => {
          if (!isPlainClick(event)) return;
          event.preventDefault();
          onOpen(match);
        };
        const handlers = { onClick: handleClick, onKeyDown };
        return lesson && !match.title ? (
          <LessonRow key={match.slug} lesson={lesson} match={match} {...handlers} />
        ) : (
          <li key={match.path}>
            <Link to={match.path} className={styles.row} {...handlers}>
              <span className={styles.name}>
                <b>{match.title}</b> <span>{lesson?.term}</span>
              </span>
              {match.text && <Excerpt {...match} />}
            </Link>
          </li>
        );
      })}
    </ol>
  );
}

function Excerpt({ section, text, excerpt }: SearchMatch) {
  return (
    <span className={styles.excerpt}>
      {section && section !== text && <b>{`${section} `}</b>}
      {excerpt.map((part, i) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: The parts have no identity but their position.
        part.isMatch ? <mark key={i}>{part.text}</mark> : <span key={i}>{part.text}</span>,
      )}
    </span>
  );
}

function TermMatches({ terms, ...handlers }: RowHandlers & { terms: readonly GlossaryEntry[] }) {
  return (
    <div className={cx(styles.part, styles.terms)}>
      <h3>Glossary</h3>
      <ol aria-label="Glossary" className={cx(styles.rows, styles.matches)}>
        {terms.map(({ id, term, also, means }) => (
          <li key={id}>
            <Link to={`/glossary/#${id}`} className={styles.row} {...handlers}>
              <span className={styles.name}>
                <b>{term}</b> <span>{also.join(', ')}</span>
              </span>
              <span className={styles.excerpt}>{means}</span>
            </Link>
          </li>
        ))}
      </ol>
    </div>
  );
}

function LessonRow({
  lesson,
  match,
  ...handlers
}: RowHandlers & { lesson: ListedLesson; match?: SearchMatch }) {
  const { path } = useRouteContext();
  const status = useLessonStatus(lesson.slug);
  const to = getLessonPath(lesson.slug);
  return (
    <li>
      <Link
        to={match?.path ?? to}
        className={styles.row}
        aria-current={`/${path}` === to ? 'page' : undefined}
        {...handlers}
      >
        <span className={styles.number}>{lesson.number}</span>
        <span className={styles.name}>
          <b>
            {lesson.term} {lesson.isEssential && !match && <EssentialBadge />}
          </b>{' '}
          <span>{lesson.title}</span>
        </span>
        {match?.text && <Excerpt {...match} />}
        {status !== 'new' && (
          <span className={styles.mark} data-mark={status}>
            <LessonStatusIcon status={status} />
            <VisuallyHidden>{status}</VisuallyHidden>
          </span>
        )}
      </Link>
    </li>
  );
}
