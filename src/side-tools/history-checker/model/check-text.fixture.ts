import type { ModelName } from '#/engine/checkers';
import { checkRecordedHistory } from './check-recorded-history';
import { parseInput } from './parse-input';
import type { ParseOptions } from './parse-options';

/** Parses and checks a text as the CLI and the history checker do, and returns what the user would see. */
export function checkText(text: string, options: ParseOptions = {}, model: ModelName = 'linearizable') {
  const parsed = parseInput(text, options);
  if (!parsed.ok)
    return {
      verdict: parsed.isUnsupported ? 'unsupported' : 'rejected',
      text: parsed.reason,
      counterexample: [],
    };
  const [first] = parsed.histories;
  if (!first) throw new Error('The text contains no history.');
  const result = checkRecordedHistory(first.history, first.object, model);
  return {
    verdict: result.verdict as string,
    text: [...first.remarks.map((remark) => remark.text), result.reason].join(' '),
    counterexample: result.operations.map((index) => first.history.operations[index]),
  };
}
