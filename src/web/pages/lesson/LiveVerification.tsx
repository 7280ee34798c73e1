/** Development only: verifies the lesson after each save, and lists failures on its page. */
import { useEffect, useState } from 'react';
import type { ItemResult } from '#/course/verify/verification-result';
import styles from './LiveVerification.module.css';

export function LiveVerification({ slug }: { slug: string }) {
  const [results, setResults] = useState<readonly ItemResult[]>([]);
  useEffect(() => {
    const requestVerification = () => import.meta.hot?.send('faultline:verify', slug);
    const handleResults = (received: readonly ItemResult[]) =>
      received[0]?.lesson === slug && setResults(received);
    import.meta.hot?.on('faultline:verified', handleResults);
    import.meta.hot?.on('faultline:saved', requestVerification);
    requestVerification();
    return () => {
      import.meta.hot?.off('faultline:verified', handleResults);
      import.meta.hot?.off('faultline:saved', requestVerification);
    };
  }, [slug]);
  const failures = results.filter(({ verdict }) => verdict !== 'passed');
  if (failures.length === 0) return null;
  return (
    <details className={styles.failures} data-part="verification">
      <summary>
        Failed checks: {failures.length} of {results.length}
      </summary>
      <pre>{failures.map(({ kind, id, detail }) => `${kind} ${id}: ${detail}`).join('\n\n')}</pre>
    </details>
  );
}
