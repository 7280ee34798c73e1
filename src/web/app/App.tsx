/** The root component: renders the current page inside the shell. `entry.tsx` re-renders it on navigation. */

import { useEffect, useLayoutEffect, useMemo } from 'react';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { useLessonCompletion } from '#/web/pages/lesson/use-lesson-completion';
import { usePersistenceRequest } from '#/web/progress/SaveFileOffer';
import { useDeletionCount } from '#/web/progress/use-progress';
import { RouteContext, type RouteContextValue } from '#/web/router';
import { ErrorBoundary, type Failure, ToastProvider } from '#/web/ui';
import { markHydrated } from './deferred-hydration';
import type { Page } from './load-page';
import { PageFailure } from './shell/PageFailure';
import { Shell } from './shell/Shell';
import { useSavedTheme } from './shell/theme';
import { useSavedSpeed } from './use-saved-speed';

interface Props {
  page: Page;
  navigate?: RouteContextValue['navigate'];
  /** Called after the page has been committed to the DOM. */
  onRendered?: (() => void) | undefined;
}

const noop = () => {};
const renderFailure = (failure: Failure) => <PageFailure {...failure} />;

export function App({ page, navigate = noop, onRendered }: Props) {
  const routeContext = useMemo(() => ({ path: page.path, navigate }), [page.path, navigate]);
  // “Delete it all” mounts the page again, so that it forgets what it holds, such as a name or an undo history.
  const deletionCount = useDeletionCount();
  useSavedTheme();
  useSavedSpeed();
  usePersistenceRequest();
  useLessonCompletion();
  useLayoutEffect(() => {
    document.title = page.title;
    onRendered?.();
  }, [page, onRendered]);
  // A page with deferred content reports hydration itself.
  useEffect(() => {
    if (!page.hasDeferredContent) markHydrated();
    if (page.route.page === 'lesson') cacheLesson(page.route.slug);
  }, [page]);
  return (
    <RouteContext value={routeContext}>
      <ToastProvider resetKey={deletionCount}>
        {/* The inner boundary keeps navigation working if a page throws. The outer one catches errors in the shell. */}
        <ErrorBoundary resetKey={page.path} fallback={renderFailure}>
          <Shell page={page.route.page}>
            <div key={`${deletionCount} ${page.path}`} className="page" data-announcer-scope="">
              <ErrorBoundary fallback={renderFailure}>{page.element}</ErrorBoundary>
            </div>
          </Shell>
        </ErrorBoundary>
      </ToastProvider>
    </RouteContext>
  );
}
