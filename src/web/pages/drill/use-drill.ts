/** Chooses a drill's case from the address and the saved progress, and saves the work on it. */

import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import {
  type CaseId,
  type CodeError,
  formatCaseCode,
  type Level,
  parseCaseCode,
} from '#/course/drills/case-code';
import type { ListedDrill } from '#/course/drills/drills';
import { generateCase, getNextLevel } from '#/course/drills/generators';
import { getSkillState } from '#/course/grading/skill-grader';
import { getProgressStore } from '#/web/progress';
import { type DrillProgress, getCaseProgress } from '#/web/progress/drill-progress';
import type { SavedResponses } from '#/web/question/question-panel-props';
import { replaceSearch, useSearch } from '#/web/router';
import { drawCaseId } from './draw-case-id';

const CASE_PARAMETER = 'case';
const ERROR_TEXTS: Readonly<Record<CodeError, string>> = {
  malformed: 'is damaged',
  newer: 'is from a newer version of this exercise',
};

function putInAddress(code: string): void {
  const query = new URLSearchParams(location.search);
  query.set(CASE_PARAMETER, code);
  replaceSearch(`?${query}`);
}

/** Returns the case that the learner last had at a level, unless it is solved. */
function findOpenCase(drill: ListedDrill, stored: DrillProgress | undefined, level: Level): CaseId | null {
  const last = stored?.cases.findLast((other) => other.level === level);
  if (!last) return null;
  const id = parseCaseCode(drill, last.code);
  return typeof id === 'object' && getSkillState(generateCase(drill.id, id), last.responses).step ? id : null;
}

/** The address names the tab's case, so that another tab can't change it. Opening a case saves nothing. */
export function useDrill(drill: ListedDrill, stored: DrillProgress | undefined) {
  const linked = new URLSearchParams(useSearch()).get(CASE_PARAMETER);
  const [resumed] = useState(stored?.cases.at(-1));
  const [freshId] = useState(() => drawCaseId(drill, resumed?.level ?? 1));
  const wanted = linked ?? resumed?.code;
  const parsed = wanted === undefined ? undefined : parseCaseCode(drill, wanted);
  const { version, level, seed } = typeof parsed === 'object' ? parsed : freshId;
  const caseId = useMemo(() => ({ version, level, seed }), [version, level, seed]);
  const code = formatCaseCode(caseId);
  const skillCase = useMemo(() => generateCase(drill.id, caseId), [drill, caseId]);
  const saved = getCaseProgress(stored, code);
  const state = getSkillState(skillCase, saved.responses);
  const isFirstVisit = wanted === undefined;

  // It stays for the whole case, so that the first answer moves nothing.
  const [notice, setNotice] = useState<{ code: string; text: string }>();
  if (typeof parsed === 'string' && notice?.code !== code) {
    const source = linked === null ? 'Your saved case' : 'This link';
    setNotice({ code, text: `${source} ${ERROR_TEXTS[parsed]}, so here is a fresh case.` });
  }

  // Only on opening: after Back, the address is already that of the next page.
  const nameCase = useEffectEvent(() => {
    if (!isFirstVisit) putInAddress(code);
  });
  useEffect(() => nameCase(), []);

  return {
    caseId,
    code,
    saved,
    isFirstVisit,
    notice: notice?.code === code ? notice.text : null,
    getLink: () => `${location.origin}${location.pathname}?${CASE_PARAMETER}=${code}`,
    save(work: SavedResponses): void {
      const isNewlySolved = state.step !== null && !getSkillState(skillCase, work.responses).step;
      getProgressStore().saveDrill(drill.id, { ...work, code, level }, isNewlySolved);
      putInAddress(code);
    },
    /** Another level goes on with its open case. By default, the level follows the answers to this case. */
    startCase(next: Level = getNextLevel(level, state, saved.hints)): void {
      const nextCode = formatCaseCode(
        (next !== level && findOpenCase(drill, stored, next)) || drawCaseId(drill, next),
      );
      const work = { ...getCaseProgress(stored, nextCode), code: nextCode, level: next };
      getProgressStore().saveDrill(drill.id, work, false);
      putInAddress(nextCode);
    },
  };
}
