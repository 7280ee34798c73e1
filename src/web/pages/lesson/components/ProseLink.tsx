import type { AnchorHTMLAttributes } from 'react';
import { Link } from '#/web/router';

/** A link in an MDX page. Absolute paths are resolved against the app's base. */
export function ProseLink({ href = '', ...rest }: AnchorHTMLAttributes<HTMLAnchorElement>) {
  return href.startsWith('/') ? <Link to={href} {...rest} /> : <a href={href} {...rest} />;
}
