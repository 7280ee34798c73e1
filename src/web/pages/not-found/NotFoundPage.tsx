/** The 404 page. */
import { SearchButton } from '#/web/pages/course/SearchButton';
import { Link, useRouteContext } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';

export function NotFoundPage() {
  const { path } = useRouteContext();
  // The prerendered page stands for every address, and is never hydrated.
  const lastPart = path === '404.html' ? undefined : path.split('/').findLast(Boolean);
  const name = lastPart?.replace(/\.html?$|%[0-9a-f]{2}/gi, ' ');
  return (
    <>
      <PageTitle>There is no page at this address</PageTitle>
      <p className="text">
        The link may be old, or one letter off. Every lesson is on the <Link to="/course/">course page</Link>,
        and every scenario in the <Link to="/lab/">Lab</Link>.
      </p>
      <p className="text">
        <SearchButton name={name} />
      </p>
    </>
  );
}
