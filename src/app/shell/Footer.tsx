/** The foot of every page: what may be done with this, and that it stays here. */

import type { ReactNode } from 'react';
import { OfflineCopy } from '../offline/OfflineCopy';
import { Link } from '../router';
import styles from './Shell.module.css';

/** `progress` is the place for exporting and importing what the learner has done. */
export function Footer({ progress }: { progress?: ReactNode }) {
  return (
    <footer className={styles.footer}>
      <OfflineCopy />
      {progress}
      <p>
        Nothing leaves your browser. Code: MIT. Lessons:{' '}
        <a href="https://creativecommons.org/licenses/by/4.0/" rel="license">
          CC BY 4.0
        </a>
        . <Link to="/licences.txt">Licences of the packages</Link>. <Link to="/gallery/">Gallery</Link>
      </p>
    </footer>
  );
}
