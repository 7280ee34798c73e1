/** How a claim was checked, with the table of a claim about many worlds: for those who ask. */

import type { LessonData } from '#/course/schema/lesson';
import { Disclosure } from '#/ui';
import styles from './Claims.module.css';

type Claim = LessonData['claims'][number];
type Matrix = Extract<Claim, { kind: 'matrix' }>;

export function ClaimDetail({ claim, detail }: { claim: Claim; detail: string | undefined }) {
  if (detail === undefined) return <p className={styles.detail}>Not run.</p>;
  return (
    <Disclosure className={styles.more} summary="How it was checked">
      {claim.kind === 'matrix' && <Table claim={claim} />}
      <p className={styles.detail}>{detail}</p>
    </Disclosure>
  );
}

/** The claim's own table: the proof says whether it is so. */
function Table({ claim: { properties, rows } }: { claim: Matrix }) {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td />
          {properties.map((property) => (
            <th key={property} scope="col">
              {property}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, holds }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {holds.map((yes, i) => (
              <td key={properties[i]}>{yes ? 'always' : 'not always'}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
