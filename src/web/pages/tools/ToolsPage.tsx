/** Lists the tools that the header and footer don't link to, and says whom each is for. */
import { SIDE_TOOLS } from '#/course/side-tools';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { PAGE_PATHS } from '#/web/router/route';
import { sitePages } from '#/web/router/site-pages';
import { ArrowRightIcon } from '#/web/ui';
import styles from './ToolsPage.module.css';

const tools = [
  {
    name: sitePages.system.title,
    address: `/${PAGE_PATHS.system}`,
    audience: 'For engineers with an architecture to review',
    description: sitePages.system.description,
  },
  ...SIDE_TOOLS,
];

export function ToolsPage() {
  return (
    <>
      <PageHeader title="Tools">
        All of these are optional. If you are new here, start with <Link to="/course/">the course</Link>.
      </PageHeader>
      <ul className={styles.tools}>
        {tools.map(({ name, address, audience, description }) => (
          <li key={address}>
            <h2>
              <Link to={address}>
                {name} <ArrowRightIcon size={18} />
              </Link>
            </h2>
            <p className={styles.audience}>{audience}</p>
            <p>{description}</p>
          </li>
        ))}
      </ul>
    </>
  );
}
