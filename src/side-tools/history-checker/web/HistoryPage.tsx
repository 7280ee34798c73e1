/** The history checker's page: checks histories against consistency models. */

import { useHash } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { HistoryLab } from './HistoryLab';

export function HistoryPage() {
  return (
    <>
      <PageHeader title="History checker" parent={['/tools/', 'Tools']}>
        A history records what clients asked and what came back. Drag its bars or open your own, and see which
        consistency models it satisfies.
      </PageHeader>
      <HistoryLab hash={useHash()} />
    </>
  );
}
