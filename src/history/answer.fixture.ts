/** What the lab answers to a text that somebody opens, through the one way in that the prompt and the page share. */

import type { ModelName } from '#/checkers';
import { judgeRecorded } from './judge-recorded';
import { openText } from './open';
import type { Wishes } from './wishes';

/** All that the lab says of a text, as a reader would see it. */
export function answerTo(text: string, wishes: Wishes = {}, model: ModelName = 'linearizable') {
  const read = openText(text, wishes);
  if (!read.ok) return { verdict: read.notJudged ? 'not judged' : 'refused', says: read.reason, blamed: [] };
  if ('executions' in read) {
    const said = read.executions.flatMap(({ hosts, events, missing }) => [
      `${hosts.length} hosts and ${events.length} events`,
      ...missing.map((run) => run.text),
    ]);
    return { verdict: 'drawn', says: said.join('. '), blamed: [] };
  }
  const [told] = read.histories;
  if (!told) throw new Error('There is no history in it.');
  const judgement = judgeRecorded(told.history, told.object, model);
  return {
    verdict: judgement.verdict as string,
    says: [...told.remarks.map((remark) => remark.text), judgement.reason].join(' '),
    blamed: judgement.operations.map((index) => told.history.operations[index]),
  };
}
