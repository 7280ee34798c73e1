import { useEffect } from 'react';
import { hrefTo, Link, useRouteContext } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';

/** Redirects to another page. It keeps the fragment, which may hold shared code. */
export function MovedPage({ name, address }: { name: string; address: string }) {
  const { path } = useRouteContext();
  useEffect(() => location.replace(hrefTo(path, address) + location.hash), [path, address]);
  return (
    <PageHeader title="This page has moved">
      <Link to={address}>{name}</Link>
    </PageHeader>
  );
}
