/** What an exercise asks for: its task, properties and faults, and the API. */

import { InlineCode } from '#/web/question/InlineCode';
import { Kbd } from '#/web/ui';
import type { ApiEntry, Exercise } from '../model/exercise';
import { describeFaults, describeTiming, getApiReference } from '../model/node-api';
import { getProperties, NO_ERRORS } from '../model/properties';
import styles from './Exercise.module.css';

export function Paragraphs({ texts }: { texts: readonly string[] }) {
  return texts.map((text) => (
    <p key={text}>
      <InlineCode text={text} />
    </p>
  ));
}

function ApiList({ entries }: { entries: readonly ApiEntry[] }) {
  return (
    <dl className={styles.api}>
      {entries.map(({ usage, description }) => (
        <div key={usage}>
          <dt>
            <code translate="no">{usage}</code>
          </dt>
          <dd>
            <InlineCode text={description} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Task({ exercise }: { exercise: Exercise }) {
  const { safety, liveness } = getProperties(exercise);
  const { specific, general } = getApiReference(exercise);
  return (
    <div className={styles.text}>
      <div className={styles.task}>
        <Paragraphs texts={exercise.task} />
      </div>
      <h2>What must hold</h2>
      <ul>
        {[...safety, ...liveness]
          .filter(([name]) => name !== NO_ERRORS)
          .map(([name, { description }]) => (
            <li key={name}>
              <b>{name}.</b> <InlineCode text={description} />
            </li>
          ))}
      </ul>
      <h2>What can go wrong</h2>
      <Paragraphs texts={[describeFaults(exercise), describeTiming(exercise)]} />
      <h2>What you can use</h2>
      <ApiList entries={specific} />
      <h2>Messages, disk and time</h2>
      <p>
        Your file runs on every node that Faultline doesn’t run itself. Each node has its own variables. A
        crash loses them, keeps the disk, and runs the file again.
      </p>
      <ApiList entries={general} />
      <p className={styles.note}>
        Write JavaScript or TypeScript. Types aren’t checked. This browser saves your code as you type. In the
        editor, <Kbd>Ctrl</Kbd> or <Kbd>Cmd</Kbd> with <Kbd>Enter</Kbd> starts the test. To leave the editor,
        press <Kbd>Esc</Kbd> and then <Kbd>Tab</Kbd>.
      </p>
    </div>
  );
}
