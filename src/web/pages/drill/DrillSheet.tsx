import { useMemo, useState } from 'react';
import { type CaseId, formatCaseCode } from '#/course/drills/case-code';
import type { ListedDrill } from '#/course/drills/drills';
import { describeCase, generateSheet, generators } from '#/course/drills/generators';
import { getSolution, type SkillCase } from '#/course/grading/skill-grader';
import { SkillPicture } from '#/web/question/skill/SkillPicture';
import { Button, ButtonRow, Checkbox, joinSentences } from '#/web/ui';
import styles from './DrillPage.module.css';

interface DrillSheetProps {
  drill: ListedDrill;
  caseId: CaseId;
  /** The full address of that case. */
  link: string;
  onClose: () => void;
}

/** Six cases for paper. Their answers get a page of their own. */
export function DrillSheet({ drill: { id }, caseId, link, onClose }: DrillSheetProps) {
  const [hasAnswers, setHasAnswers] = useState(false);
  const cases = useMemo(() => generateSheet(id, caseId), [id, caseId]);
  const code = formatCaseCode(caseId);
  return (
    <div className={styles.sheet} data-part="sheet">
      <h2 tabIndex={-1}>{`Level ${caseId.level}, sheet ${code}`}</h2>
      <ButtonRow className={styles.sheetTools}>
        <Button variant="primary" onClick={() => print()}>
          Print
        </Button>
        <Button onClick={onClose}>Back to your case</Button>
        <Checkbox label="With answers" checked={hasAnswers} onChange={setHasAnswers} />
      </ButtonRow>
      <p>{`${describeCase(id, cases[0] as SkillCase)} ${generators[id].task}`}</p>
      <ol className={styles.cases}>
        {cases.map((skillCase) => (
          <li key={JSON.stringify(skillCase)}>
            <SkillPicture skillCase={skillCase} />
          </li>
        ))}
      </ol>
      <p className={styles.address}>
        Practise online, or print this sheet again: <span translate="no">{link}</span>
      </p>
      {hasAnswers && (
        <section className={styles.key}>
          <h2>{`Answers to sheet ${code}`}</h2>
          <ol>
            {cases.map((skillCase) => (
              <li key={JSON.stringify(skillCase)}>{joinSentences(getSolution(skillCase).key)}</li>
            ))}
          </ol>
        </section>
      )}
    </div>
  );
}
