import { hrefTo, useRouteContext } from '#/web/router';
import { ArrowRightIcon, ButtonLink } from '#/web/ui';
import type { Destination } from './puzzle-order';

/** The main button that leads on. */
export function NextButton({ to, label }: Destination) {
  const { path } = useRouteContext();
  return (
    <ButtonLink variant="primary" href={hrefTo(path, to)} data-part="next">
      {label} <ArrowRightIcon size={18} />
    </ButtonLink>
  );
}
