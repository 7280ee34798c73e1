import { type Arrangement, formatArrangement } from '#/course/briefs/arrangement';
import { DARES_TITLE } from '#/course/dares/dare';
import type { Brief } from '#/course/schema/puzzle';
import { ShareButton } from '#/web/puzzle/ShareButton';
import { hrefTo, useRouteContext } from '#/web/router';
import { getDarePath } from './dare-link';

/** Sends a design as a dare. The message is the same whether it holds or breaks. */
export function ShareDesignButton({ brief, arrangement }: { brief: Brief; arrangement: Arrangement }) {
  const { path } = useRouteContext();
  const href = hrefTo(path, getDarePath(brief.id, formatArrangement(brief, arrangement)));
  return (
    <ShareButton
      dare={`This is my design for “${brief.title}”. ${DARES_TITLE}`}
      getUrl={() => new URL(href, location.href).href}
    />
  );
}
