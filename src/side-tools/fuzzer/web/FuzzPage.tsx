/** The page of the fuzz lab: fuzzes a scenario until a property is violated. */
import type { Content } from '#/course/parse-content';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { hrefTo, useRouteContext } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { FuzzLab } from './FuzzLab';

interface FuzzPageProps {
  initialSystem: { readonly scenario: Scenario; readonly module: ProtocolModule };
  content: Content;
}

export function FuzzPage({ initialSystem, content }: FuzzPageProps) {
  const { path } = useRouteContext();
  return (
    <>
      <PageHeader title="Fuzzer" parent={['/tools/', 'Tools']}>
        It tries random crashes, partitions and delays until a protocol breaks, and then shrinks that run to
        the steps that matter.
      </PageHeader>
      <FuzzLab initialSystem={initialSystem} content={content} labUrl={hrefTo(path, '/lab/')} />
    </>
  );
}
