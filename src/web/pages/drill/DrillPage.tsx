/** A drill's page: a worked case, and then generated ones for as long as the learner likes. */

import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { LEVELS, type Level } from '#/course/drills/case-code';
import type { ListedDrill } from '#/course/drills/drills';
import { ProgressWarning, useAllProgress } from '#/web/progress';
import type { DrillProgress } from '#/web/progress/drill-progress';
import { Link, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Button, CopyButton, Notice, RadioGroup } from '#/web/ui';
import { DrillCase } from './DrillCase';
import styles from './DrillPage.module.css';
import { DrillSheet } from './DrillSheet';
import { useDrill } from './use-drill';
import { WorkedCase } from './WorkedCase';

type View = 'case' | 'worked' | 'sheet';

const LEVEL_OPTIONS = LEVELS.map((level) => ({ value: String(level), label: `Level ${level}` }));

const renderTitle = (title: string) => <h2 tabIndex={-1}>{title}</h2>;

function Practice({ drill, stored }: { drill: ListedDrill; stored: DrillProgress | undefined }) {
  const session = useDrill(drill, stored);
  const { caseId, code, isFirstVisit, notice } = session;
  const { level } = caseId;
  const [view, setView] = useState<View>(isFirstVisit ? 'worked' : 'case');
  const ref = useRef<HTMLDivElement>(null);

  /** Replaces the panel, and starts the reader at its heading. */
  function show(next: View, startsCase = false): void {
    flushSync(() => {
      setView(next);
      if (startsCase) session.startCase();
    });
    ref.current?.querySelector('h2')?.focus({ preventScroll: true });
    scrollTo({ top: 0, behavior: 'instant' });
  }

  return (
    <div ref={ref} className={styles.practice}>
      {view === 'sheet' && (
        <DrillSheet drill={drill} caseId={caseId} link={session.getLink()} onClose={() => show('case')} />
      )}
      {view === 'worked' && (
        <WorkedCase
          drill={drill}
          renderTitle={renderTitle}
          next={
            <Button variant="primary" onClick={() => show('case', isFirstVisit)}>
              {isFirstVisit ? 'Try one yourself' : 'Back to your case'}
            </Button>
          }
        />
      )}
      {view === 'case' && (
        <>
          {notice && <Notice isAnnounced>{notice}</Notice>}
          <DrillCase
            key={code}
            drill={drill.id}
            caseId={caseId}
            title={`Level ${level} of ${LEVELS.length}${stored?.solvedCount ? ` · ${stored.solvedCount} solved` : ''}`}
            renderTitle={renderTitle}
            canSkip
            saved={session.saved}
            onChange={session.save}
            renderNext={(variant) => (
              <Button variant={variant} onClick={() => show('case', true)}>
                Another one
              </Button>
            )}
          />
          <div className={styles.tools}>
            <RadioGroup
              legend="Level"
              legendHidden
              value={String(level)}
              options={LEVEL_OPTIONS}
              onChange={(value) => session.startCase(Number(value) as Level)}
            />
            <div>
              <Button variant="quiet" onClick={() => show('worked')}>
                Worked case
              </Button>
              <Button variant="quiet" onClick={() => show('sheet')}>
                Print a sheet
              </Button>
              <CopyButton key={code} variant="quiet" text={session.getLink} successMessage="Link copied.">
                Copy link
              </CopyButton>
            </div>
          </div>
        </>
      )}
    </div>
  );
}

// For `load-page.ts`, which every page downloads.
export { findDrill } from '#/course/drills/drills';

export function DrillPage({ drill }: { drill: ListedDrill }) {
  const progress = useAllProgress();
  const from = new URLSearchParams(useSearch()).get('from');
  const lesson = drill.lessons.find((slug) => slug === from);
  return (
    <div className={styles.page}>
      <div className={styles.bar}>
        <Link to={lesson ? `/learn/${lesson}/#the-quiz` : '/practice/#exercises'}>
          <span aria-hidden="true">←&nbsp;</span>
          {lesson ? 'Lesson' : 'Practice'}
        </Link>
        <PageTitle>{drill.title}</PageTitle>
      </div>
      <noscript>Practice needs JavaScript.</noscript>
      <ProgressWarning isAnnounced isDismissible />
      {progress && <Practice key={drill.id} drill={drill} stored={progress.drills[drill.id]} />}
    </div>
  );
}
