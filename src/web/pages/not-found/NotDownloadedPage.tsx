/** Shown offline for a lesson that isn't cached. */

import { Link } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Button } from '#/web/ui';

export function NotDownloadedPage() {
  return (
    <>
      <PageTitle>This lesson isn’t downloaded yet</PageTitle>
      <p className="text">
        The server can’t be reached. Check your connection, then try again. The <Link to="/lab/">Lab</Link>{' '}
        and the lessons that you have opened before work offline.
      </p>
      <p className="text">
        <Button variant="primary" onClick={() => location.reload()}>
          Try again
        </Button>
      </p>
    </>
  );
}
