/** Lists the course's own tools and the side tools, and says whom each is for. */
import { SIDE_TOOLS } from '#/course/side-tools';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { PAGE_PATHS } from '#/web/router/route';
import { sitePages } from '#/web/router/site-pages';
import { ArrowRightIcon } from '#/web/ui';
import styles from './ToolsPage.module.css';

function describePage(page: keyof typeof sitePages, audience: string) {
  const { title, description } = sitePages[page];
  return { name: title, address: `/${PAGE_PATHS[page]}`, audience, description };
}

const groups = [
  {
    title: 'With the lessons',
    tools: [
      describePage('system', 'For engineers with an architecture to review'),
      describePage('lab', 'For readers who wonder “what if?”'),
      describePage('review', 'For readers who want to remember'),
      describePage('glossary', 'For readers who meet a new word'),
    ],
  },
  { title: 'Beyond the course', tools: SIDE_TOOLS },
].filter(({ tools }) => tools.length > 0);

export function ToolsPage() {
  return (
    <>
      <PageHeader title="Tools">
        All of these are optional. If you are new here, start with <Link to="/course/">the course</Link>.
      </PageHeader>
      {groups.map(({ title, tools }) => (
        <section key={title} className={styles.group}>
          <h2>{title}</h2>
          <ul>
            {tools.map(({ name, address, audience, description }) => (
              <li key={address}>
                <h3>
                  <Link to={address}>
                    {name} <ArrowRightIcon size={18} />
                  </Link>
                </h3>
                <p className={styles.audience}>{audience}</p>
                <p>{description}</p>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}
