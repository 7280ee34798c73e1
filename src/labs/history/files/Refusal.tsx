/** Why a text was not opened: where it makes no sense, or what it is, and how else it could be read. */

import type { Wishes } from '#/history/wishes';
import { Button, Notice } from '#/ui';
import styles from './OpenPanel.module.css';
import type { Refused } from './read-text';

export interface RefusalProps {
  wrong: Refused | string;
  /** What was opened, by the name that a sentence begins with. */
  from: string;
  onChoose: (wishes: Wishes) => void;
}

export function Refusal({ wrong, from, onChoose }: RefusalProps) {
  if (typeof wrong === 'string') {
    return (
      <Notice tone="error" title="The lab cannot read this" live="assertive">
        <p>{wrong}</p>
      </Notice>
    );
  }
  const { line, column, reason, notJudged, choices = [], excerpt } = wrong;
  return (
    <Notice
      tone={notJudged ? 'warning' : 'error'}
      title={notJudged ? 'The lab does not judge this' : 'The lab cannot read this'}
      live="assertive"
      actions={choices.map(({ label, wishes }) => (
        <Button key={label} onClick={() => onChoose(wishes)}>
          {label}
        </Button>
      ))}
    >
      <p>
        {notJudged ? '' : `${from}, line ${line}, column ${column}: `}
        {reason} Your drawing has not changed.
      </p>
      {!notJudged && excerpt.text.trim() !== '' && (
        <pre translate="no" className={styles.excerpt} aria-hidden="true">
          {`${excerpt.text}\n${' '.repeat(excerpt.at)}^`}
        </pre>
      )}
    </Notice>
  );
}
