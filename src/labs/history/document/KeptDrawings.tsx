/** The other drawings that this browser keeps, to be opened again, and what it could not read of them. */

import { Button, ButtonRow } from '#/ui';
import { downloadJson } from '../files/download-json';
import type { Desk } from './desk';
import styles from './KeptDrawings.module.css';
import { useDeskState } from './use-desk';

export function KeptDrawings({ desk }: { desk: Desk }) {
  const { others, aside } = useDeskState(desk, (state) => state.beside);
  return (
    <div data-part="kept">
      {others.length > 0 && (
        <>
          <h3 className={styles.title}>Your other drawings in this browser</h3>
          <ul className={styles.list}>
            {others.map(({ place, name, operations }) => (
              <li key={place}>
                <span className={styles.name}>
                  {name}, {operations} {operations === 1 ? 'operation' : 'operations'}
                </span>
                <ButtonRow label={name}>
                  <Button onClick={() => desk.take(place)}>Open</Button>
                  <Button variant="quiet" onClick={() => desk.remove(place)}>
                    Delete
                  </Button>
                </ButtonRow>
              </li>
            ))}
          </ul>
        </>
      )}
      {aside.map((name, i) => (
        <div key={name}>
          <p>A drawing that could not be read whole is kept as it was.</p>
          <ButtonRow label="The unreadable drawing">
            <Button onClick={() => downloadJson(`unreadable-drawing-${i + 1}.json`, desk.textOf(name) ?? '')}>
              Download it
            </Button>
            <Button variant="quiet" onClick={() => desk.remove(name)}>
              Delete it
            </Button>
          </ButtonRow>
        </div>
      ))}
    </div>
  );
}
