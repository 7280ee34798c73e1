/** The page for teachers: how to present, share, assign, grade, print and host the course. */

import { useState } from 'react';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Kbd } from '#/web/ui';
import { AssignmentBuilder } from './AssignmentBuilder';
import { Gradebook } from './Gradebook';
import styles from './Teach.module.css';

const SECTIONS = [
  ['assign', 'Assign', 'One link with lessons, puzzles and exercises'],
  ['grade', 'Grade', 'From the students’ files to a spreadsheet'],
  ['present', 'Present', 'Full screen, with a clicker'],
  ['share', 'Link and embed', 'A run, a puzzle or a picture'],
  ['print', 'Print', 'A handout, with or without the key'],
  ['host', 'Host a copy', 'Unchanged for the whole semester'],
] as const;

export function TeachPage() {
  const [builtLink, setBuiltLink] = useState('');
  return (
    <div className={styles.page}>
      <PageHeader title="Teach with Faultline">
        You and your students need no accounts, and no server collects their work. You may copy and change the
        lessons under CC BY 4.0.
      </PageHeader>
      <nav aria-label="On this page" className={styles.contents}>
        {SECTIONS.map(([id, title, summary]) => (
          <a key={id} href={`#${id}`}>
            <b>{title}</b> <span>{summary}</span>
          </a>
        ))}
      </nav>

      <h2 id="assign">Make an assignment</h2>
      <p>
        An assignment is a link. Students open it, do the work in their browser, and download one file with
        their name. They hand it in by email or through your course platform. Keep the link, because you need
        it for grading. It records the questions of each quiz, so questions that we add later don’t count.
      </p>
      <p>
        Quizzes and puzzles are the same for everyone. The <Link to="/practice/#exercises">exercises</Link> on
        clocks and consistency models are generated, so you can ask for, say, five cases at level 2, and each
        student gets their own. The cases depend on the student’s name and on the link. Every change below
        makes a new link with new cases, so copy the link last.
      </p>
      <p>
        On a course platform, set the link to open in a new tab. Inside the platform’s frame, a browser may
        keep the work apart from a normal tab’s, and may block the download. Students get a warning there, and
        can copy their file as text.
      </p>
      <AssignmentBuilder onLinkChange={setBuiltLink} />

      <h2 id="grade">Grade the files</h2>
      <p>
        Each student’s moves in each puzzle are replayed, and multiple-choice answers are checked against the
        key. You get one row per student, with a score and its maximum: one point for each right first answer
        and each solved puzzle. The row also has their first answer to each question and the result of each
        puzzle. The last columns say which first attempts were unaided: a question without a hint, or a puzzle
        without <b>Show me</b>. Watching a solution earns no point until the student has solved the puzzle
        too. A puzzle’s hints and failed tries cost nothing, but the row counts its hints and designs. In work
        from version 1.2 or earlier, a puzzle’s hint still counts as help. Every file is graded against your
        link. Missing work, duplicate names, damaged files and files for another assignment are flagged.
      </p>
      <p>
        Each student’s cases are generated again from their name and your link, and their answers are
        replayed. A case earns one point if it was solved without a wrong answer. Cases that were made for
        another name or assignment earn nothing, and are flagged. A row also has the file’s date, and any
        earlier names that were entered in that browser. An earlier name can mean a shared computer, or a
        second try with new cases.
      </p>
      <p>
        A question or puzzle that has left the course can’t be replayed, so work on it is listed but earns no
        point. It is left out of the maximum for every student, even if another one has replaced it.
      </p>
      <Gradebook builtLink={builtLink} />
      <p>
        <b>Homework is on trust, so don’t use this for an exam.</b> Without a server, we can’t detect an
        edited file. A student can change their first answers, hints, date and earlier names, or start again
        in another browser. Our solutions and answer keys are public. A replay shows that the answers are
        right, but not who found them.
      </p>
      <p>
        From a terminal,{' '}
        <code translate="no">npm run lab -- grade &lt;folder&gt; --assignment "&lt;link&gt;"</code> in a copy
        of the repository writes the same table.
      </p>

      <h2 id="present">Present a puzzle</h2>
      <p>
        Open a lesson, such as <Link to="/learn/cap/">the CAP theorem</Link>, and choose <b>Present</b> in any
        puzzle’s <b>⋯</b> menu. The puzzle fills the screen in large type. A clicker, <Kbd>Page Down</Kbd> and{' '}
        <Kbd>Page Up</Kbd>, or the arrow keys step through the goal, a pause for the room’s vote, the solution
        and the explanation. You can play at every step, so try what the room has voted for. The puzzle always
        starts unsolved, and your saved progress stays as it is. <Kbd>Esc</Kbd> returns to the lesson.
      </p>

      <h2 id="share">Link to a run, or embed it</h2>
      <p>
        Break a system in the Lab as you like, and press <b>Share</b>. The link replays exactly that run, with
        your faults and settings, on any computer. It opens where you have paused. The <b>⋯</b> menu has the
        code that embeds the run in your own page. If a later version changes the scenario, the link opens it
        with the faults and settings that still apply, and says so.
      </p>
      <p>
        Every puzzle’s menu has <b>Copy embed code</b>. An embedded puzzle saves nothing, so use an assignment
        for graded work. Where a puzzle’s run plays in time, <b>Open in the Lab</b> shows that very run with
        every fault and setting.
      </p>
      <p>
        The download icon after a picture’s caption, <b>Save or embed</b>, gives you an image for your slides,
        or the interactive picture for your page. Both name the lesson that they come from.
      </p>

      <h2 id="print">Print a handout</h2>
      <p>
        At the end of a lesson, choose <b>Print</b> or <b>Print with the answer key</b>. The handout has the
        text, the pictures, the puzzles and the quiz. The key starts on a page of its own. Where a puzzle
        stands in the article, the text after it explains its solution, with or without the key.
      </p>
      <p>
        Each exercise has <b>Print a sheet</b>, with six cases and, if you like, their answers.
      </p>

      <h2 id="host">Host a fixed copy</h2>
      <p>
        This site changes as we improve it. To keep lessons and links the same for a semester, run{' '}
        <code translate="no">npm run build</code> in a copy of the repository, and put the{' '}
        <code translate="no">dist</code> folder on any static web server, under any path. Make your
        assignments and grade them on that copy. <Link to="/about/">About Faultline</Link> has more on the
        source.
      </p>
      <p>
        If your server sends a Content Security Policy, lessons, puzzles and quizzes need{' '}
        <code translate="no">script-src 'self'</code>.
      </p>
    </div>
  );
}
