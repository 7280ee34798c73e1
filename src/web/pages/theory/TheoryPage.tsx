/** Every boxed statement of the course, on one printable page. */
import { parts } from 'virtual:lessons';
import Theory from 'virtual:theory';
import { getHeadingId } from '#/course/heading-id';
import { Conditions, Statement } from '#/web/pages/lesson/article/Statement';
import { ProseLink } from '#/web/pages/lesson/components/ProseLink';
import { PageHeader } from '#/web/router/PageHeader';
import { Button, cx } from '#/web/ui';
import styles from './TheoryPage.module.css';

export function TheoryPage() {
  return (
    <>
      <PageHeader title="Theory">
        The course’s definitions, theorems, algorithms and rules. Each leads to the lesson that explains it.
      </PageHeader>
      <div className={styles.page}>
        <nav aria-label="Topics" className={styles.topics}>
          {parts.map(({ title }) => (
            <a key={title} href={`#${getHeadingId(title)}`}>
              {title}
            </a>
          ))}
          <Button onClick={() => print()}>Print this page</Button>
        </nav>
        <div className={cx('prose', styles.statements)}>
          <Theory components={{ Statement, Conditions, a: ProseLink }} />
        </div>
      </div>
    </>
  );
}
