/** While an author writes: proves the lesson after each change, and says on its page what doesn't hold. Not in the build. */
import { type ReactNode, useEffect, useState } from 'react';
import type { Verdict } from '#/course/verify/verdict';
import type { LessonModule } from '../lesson-module';
import styles from './LiveProofs.module.css';

interface Props {
  slug: string;
  children: (proofs: LessonModule['proofs']) => ReactNode;
}

export function LiveProofs({ slug, children }: Props) {
  const [verdicts, setVerdicts] = useState<readonly Verdict[]>([]);
  useEffect(() => {
    const ask = () => import.meta.hot?.send('faultline:prove', slug);
    const hear = (all: readonly Verdict[]) => all[0]?.lesson === slug && setVerdicts(all);
    import.meta.hot?.on('faultline:proved', hear);
    import.meta.hot?.on('faultline:saved', ask);
    ask();
    return () => {
      import.meta.hot?.off('faultline:proved', hear);
      import.meta.hot?.off('faultline:saved', ask);
    };
  }, [slug]);
  const wrong = verdicts.filter(({ verdict }) => verdict !== 'held');
  const claims = verdicts.filter(({ kind }) => kind === 'claim');
  return (
    <>
      {children(Object.fromEntries(claims.map((claim) => [claim.id, claim])))}
      {wrong.length > 0 && (
        <details className={styles.wrong} data-part="proofs">
          <summary>
            Failed proofs: {wrong.length} of {verdicts.length}
          </summary>
          <pre>{wrong.map(({ kind, id, detail }) => `${kind} ${id}: ${detail}`).join('\n\n')}</pre>
        </details>
      )}
    </>
  );
}
