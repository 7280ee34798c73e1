/**
 * A text that somebody pasted, opened or named at a prompt: the one way in for all of them. It holds histories, or a log
 * with clocks, or nothing that the lab reads, and then it says what it is.
 */

import { foreignText } from './foreign';
import type { Unreadable } from './place';
import { type Histories, type ReadOptions, readHistories } from './read';
import { type Executions, readShiviz } from './shiviz/read';
import { allVisible, mayHide } from './visible';

export type OpenedText = Histories | Executions | Unreadable;

/** A clock such as {"host": 1} or [1, 0], or the pattern that says where clocks are. */
const hasClocks = /\{\s*"[^"\n]*"\s*:\s*\d|[[(]\d+(?:,\s?\d+)+[\])]|\(\?<clock>/;
/** The same as a member of an event. */
const clockMember = /"(?:[\w-]*clock|vc|vv|vector)"\s*:\s*[[{]/i;
/** JSON or EDN, and not the "[INFO]" that many logs begin with. */
const isData = /^\s*(?:[{;]|\[(?!\s*[A-Za-z]))/;

/** Never throws, and nothing that comes out of it can change how a page or a terminal shows the rest. */
export function openText(text: string, options: ReadOptions = {}): OpenedText {
  const opened = opening(text, options);
  return mayHide(text) ? allVisible(opened) : opened;
}

function opening(text: string, options: ReadOptions): OpenedText {
  const read = readHistories(text, options);
  if (read.ok || read.notJudged) return read;
  const log = (isData.test(text) ? clockMember : hasClocks).test(text) ? readShiviz(text) : read;
  const other = log.ok ? null : foreignText(text);
  return other === null ? log : { ok: false, line: 1, column: 1, reason: other };
}
