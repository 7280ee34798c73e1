/** What Faultline is, how its claims are checked, and what it leaves out. */
import { lessons } from 'virtual:lessons';
import { MISSING_TOPICS } from '#/web/pages/course/missing-topics';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { repository } from '#/web/router/repository';

export function AboutPage() {
  return (
    <>
      <PageHeader title="About">
        Faultline teaches distributed systems by letting you break small ones.
      </PageHeader>
      <div className="prose">
        <p>
          {`The ${lessons.length} lessons are for engineers and students who can read a little code.`} Each
          has a small system that runs in your browser. You crash its servers or cut its links, and see what
          happens. Then you practise with <Link to="/practice/#puzzles">puzzles</Link> and a short quiz.
        </p>
        <h2>How claims are checked</h2>
        <p>
          The lessons’ networks run on one deterministic simulator: the same scenario, seed and faults always
          give the same run. Each time the site is built, it computes the lessons’ pictures, runs the checks
          that their authors wrote for them, and replays the network puzzles’ solutions. If a check fails, so
          does the build. Most pictures show runs. The others show a formula, count a quorum, or judge an
          example that was written by hand. Puzzles with cards don’t use the simulator: a separate search
          tries every order of their steps, with up to two failures.
        </p>
        <p>
          Some claims cover one run, some cover many random runs, and some cover every order of events in a
          small system. None of that is a proof for systems of any size.
        </p>
        <p>
          The simulator can’t read prose, such as a picture’s caption. Nor can it check answers that rest on
          an argument, or statements about real products. For those, each lesson lists its sources. Defaults
          change, so check the documentation of your version.
        </p>
        <h2>What the course leaves out</h2>
        <ul>
          <li>
            Real performance. The systems have a few nodes and made-up delays, so their numbers show a
            mechanism and don’t predict your latency.
          </li>
          <li>Proofs. The lessons give the idea of an argument, and name the paper that has the rest.</li>
          <li>Production detail. Each protocol is cut down to what its lesson needs.</li>
          <li>{`Some usual exam topics, such as ${MISSING_TOPICS}.`}</li>
          <li>Storage engines, batch processing, blockchains, and most of security.</li>
          <li>How to install or operate any particular product.</li>
        </ul>
        <h2>Your data</h2>
        <p>
          There are no accounts and no tracking. Your work, your name and your settings stay in this browser.
          To move them to another browser, use “Save as a file” at the bottom of this page. “Delete it all”
          removes them, for example from a shared computer.
        </p>
        <p>
          A browser can also delete a site’s data by itself. Safari does so after 7 to 30 days without a
          visit, and other browsers do when the disk is nearly full. So once you have work to keep, Faultline
          asks the browser to keep it. Firefox then asks for your permission, and other browsers decide
          without asking you. If the browser refuses, Faultline offers you a file when you finish a lesson or
          a review. Save that file before a long break, and before you close a private window.
        </p>
        <h2>Source and licences</h2>
        <p>
          The code is under the MIT licence, and the lessons are under{' '}
          <a href="https://creativecommons.org/licenses/by/4.0/">CC BY 4.0</a>, so you may copy and adapt them
          if you credit Faultline. The site also includes{' '}
          <Link to="/licences.txt">packages with their own licences</Link>.
        </p>
        {repository ? (
          <p>
            To read the source or to report a mistake, go to <a href={repository}>the repository</a>.
          </p>
        ) : (
          <p>This copy doesn’t name its repository. To get the source, ask the person who hosts it.</p>
        )}
      </div>
    </>
  );
}
