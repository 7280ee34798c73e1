/** Chooses a drill's case from the link and the saved progress, and saves the work on it. */

import { useMemo, useState } from 'react';
import {
  type CodeError,
  formatCaseCode,
  type Level,
  parseCaseCode,
  SEED_COUNT,
} from '#/course/drills/case-code';
import type { DrillId } from '#/course/drills/drills';
import { generateCase, getNextLevel } from '#/course/drills/generators';
import { getSkillState } from '#/course/grading/skill-grader';
import { getProgressStore } from '#/web/progress';
import type { DrillProgress } from '#/web/progress/drill-progress';
import type { SavedResponses } from '#/web/question/question-panel-props';
import { replaceSearch, useSearch } from '#/web/router';

const CASE_PARAMETER = 'case';
const NO_RESPONSES: SavedResponses = { responses: [], hints: 0 };
const ERROR_TEXTS: Readonly<Record<CodeError, string>> = {
  malformed: 'is damaged',
  older: 'is from an older version of this exercise',
  newer: 'is from a newer version of this exercise',
};

const drawSeed = () => Math.floor(Math.random() * SEED_COUNT);

/** A link only shows its case. The first answer makes it the saved one. */
export function useDrill(id: DrillId, stored: DrillProgress | undefined) {
  const query = new URLSearchParams(useSearch());
  const linked = query.get(CASE_PARAMETER);
  const wanted = linked ?? stored?.code;
  const [freshSeed] = useState(drawSeed);
  const parsed = wanted === undefined ? undefined : parseCaseCode(wanted);
  const { level, seed } =
    typeof parsed === 'object' ? parsed : { level: stored?.level ?? 1, seed: freshSeed };
  const code = formatCaseCode({ level, seed });
  const skillCase = useMemo(() => generateCase(id, { level, seed }), [id, level, seed]);
  const saved = stored?.code === code ? stored : NO_RESPONSES;
  const state = getSkillState(skillCase, saved.responses);

  // It stays for the whole case, so that the first answer moves nothing.
  const [notice, setNotice] = useState<{ code: string; text: string }>();
  if (typeof parsed === 'string' && notice?.code !== code) {
    const source = linked === null ? 'Your saved case' : 'This link';
    setNotice({ code, text: `${source} ${ERROR_TEXTS[parsed]}, so here is a fresh case.` });
  }

  function dropLink(): void {
    if (linked === null) return;
    query.delete(CASE_PARAMETER);
    replaceSearch(String(query) && `?${query}`);
  }

  return {
    code,
    level,
    seed,
    skillCase,
    saved,
    isSolved: !state.step,
    isFirstVisit: wanted === undefined,
    notice: notice?.code === code ? notice.text : null,
    getLink: () => `${location.origin}${location.pathname}?${CASE_PARAMETER}=${code}`,
    save(work: SavedResponses): void {
      const isNewlySolved = state.step !== null && !getSkillState(skillCase, work.responses).step;
      getProgressStore().saveDrill(id, { ...work, code, level }, isNewlySolved);
      dropLink();
    },
    /** By default, the level follows the answers to this case. */
    startCase(next: Level = getNextLevel(level, state, saved.hints)): void {
      const nextCode = formatCaseCode({ level: next, seed: drawSeed() });
      getProgressStore().saveDrill(id, { ...NO_RESPONSES, code: nextCode, level: next }, false);
      dropLink();
    },
  };
}
