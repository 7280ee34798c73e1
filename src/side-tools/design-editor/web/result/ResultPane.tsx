/** All that stands below the headline: the good day, the problems, and as a second view the failure table. */

import { useId, useState } from 'react';
import { encodeDesign } from '#/course/designs/design-link';
import type { Program } from '#/engine/designs/program';
import { type Design, MAX_PROMISES } from '#/engine/designs/schema';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import { formatList } from '#/engine/text';
import { Coverage } from '#/web/cards/Coverage';
import { getDesignDarePath } from '#/web/cards/design-dare-link';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, ButtonLink, ButtonRow, CopyButton, CopyIcon, getPanelProps, Tabs } from '#/web/ui';
import type { VerdictChanges } from '../../model/compare-verdicts';
import { addUntried } from '../../model/edit-design';
import { formatMarkdown } from '../../model/format-markdown';
import { formatEnding } from '../../model/format-problem';
import { useEditor } from '../editor/editor-context';
import { FailureTable } from './FailureTable';
import { ProblemList, type Watch, WatchButton } from './ProblemList';
import styles from './Result.module.css';

const TABS = [
  { value: 'problems', label: 'Problems' },
  { value: 'table', label: 'If one part fails' },
];

/** An attack by hand knows only promises, so the problems become its goals too. */
function forbidProblems(design: Design, { problems }: DesignVerdict): Design {
  const goals = problems.flatMap(({ severity, prohibitions }) => (severity === 'minor' ? [] : prohibitions));
  return { ...design, promises: [...design.promises, ...goals].slice(0, MAX_PROMISES) };
}

interface ResultPaneProps {
  name: string;
  program: Program;
  verdict: DesignVerdict;
  changes: VerdictChanges | undefined;
  onWatch: Watch;
}

export function ResultPane({ name, program, verdict, changes, onWatch }: ResultPaneProps) {
  const { design, edit } = useEditor();
  const { path } = useRouteContext();
  const id = useId();
  const [tab, setTab] = useState('problems');
  const { goodDays, problems, untried } = verdict;
  const getLink = () => new URL(`#cards=${encodeDesign({ name, design })}`, location.href).href;
  const hasFindings = problems.some(({ severity }) => severity !== 'minor');
  const untriedButton = untried.length > 0 && (
    <ButtonRow className={styles.tools}>
      <Button
        variant={hasFindings ? 'plain' : 'primary'}
        onClick={() => edit((draft) => addUntried(draft, untried))}
      >
        {`Add ${formatList(untried)}`}
      </Button>
    </ButtonRow>
  );
  return (
    <div className={styles.pane}>
      {!hasFindings && untriedButton}
      <div className={styles.goodDays} data-part="good-day">
        {changes?.isGoodDayChanged && <p className={styles.change}>Your edit has changed the good day.</p>}
        {goodDays.map((day) => (
          <p key={day.title + formatEnding(day)}>
            <strong>{`${day.title}: `}</strong>
            {formatEnding(day)} <WatchButton story={day} onWatch={onWatch} />
          </p>
        ))}
      </div>
      <Tabs id={id} label="Result" tabs={TABS} value={tab} onChange={setTab} />
      <div {...getPanelProps(id, 'problems', tab)}>
        {problems.length === 0 && <p className={styles.removed}>None in the runs that were tried.</p>}
        <ProblemList problems={problems} changes={changes} onWatch={onWatch} />
      </div>
      <div {...getPanelProps(id, 'table', tab)}>
        <FailureTable verdict={verdict} onWatch={onWatch} />
      </div>
      {hasFindings && untriedButton}
      <Coverage verdict={verdict} />
      <ButtonRow className={styles.tools}>
        <ButtonLink
          href={hrefTo(path, getDesignDarePath({ name, design: forbidProblems(design, verdict) }, true))}
        >
          Break it by hand
        </ButtonLink>
        <CopyButton
          icon={<CopyIcon size={16} />}
          text={() => formatMarkdown(name, getLink(), program, verdict)}
          successMessage="Copied, with each problem’s steps and a link."
        >
          Copy as Markdown
        </CopyButton>
      </ButtonRow>
    </div>
  );
}
