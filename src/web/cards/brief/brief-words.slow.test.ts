import { expect, it } from 'vitest';
import { type Arrangement, listCards } from '#/course/cards/briefs/arrangement';
import { compileBrief } from '#/course/cards/briefs/compile-brief';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import { Narrator } from '#/course/cards/briefs/narrator';
import { listArrangements } from '#/course/cards/briefs/solve-brief';
import type { Brief } from '#/course/schema/puzzle';
import { listChoices } from '#/engine/cards/by-hand/choices';
import { Referee } from '#/engine/cards/by-hand/referee';
import { isFailure, type Move } from '#/engine/cards/moves';
import { getContents } from '../bands/create-parts-band';
import { listDeckRows } from '../board/card-rows';
import { findKeyStep } from '../replay/key-step';
import { listCells } from '../replay/stage-lanes';
import { BRIEF_FAILURE_LABELS } from '../replay/stage-words';

const BRIEFS = Object.values(
  import.meta.glob<Brief>('../../../../lessons/*/*brief.ts', { eager: true, import: 'default' }),
);
const JARGON = [/\brows?\b/i, /request/i, /\b(dead|un)?lock/i, /commit/i, /transaction/i];
const RUN_COUNT = 40;
const MAX_MOVES = 25;

/** Attacks a design by hand with arbitrary moves, and lists the choices, captions and labels that it shows. */
function listShownTexts(brief: Brief, arrangement: Arrangement, seed: number): (string | undefined)[] {
  const program = compileBrief(brief, arrangement);
  if (typeof program === 'string') return [program];
  const [referee, narrator] = [new Referee(program), new Narrator(brief, arrangement, program)];
  const texts: (string | undefined)[] = [];
  let position = referee.start();
  for (let i = 0; i < MAX_MOVES && position.legalMoves.length > 0 && position.broken.length === 0; i++) {
    for (const { actor, action, failures } of listChoices(program, position, String, narrator))
      texts.push(actor, action, ...failures.map(({ text }) => text));
    const preferred = position.legalMoves.filter((move) => isFailure(move) === ((seed + i) % 5 === 0));
    const moves = preferred.length > 0 ? preferred : position.legalMoves;
    position = referee.play(position, moves[((seed + 7 * i) ** 3 % 101) % moves.length] as Move);
  }

  const run = narrator.describeRun(position.moves);
  const source = { program, brief, looks: brief.looks, run, broken: position.broken[0] };
  const rows = listDeckRows(brief, arrangement, program).flatMap((flow) => flow.rows);
  for (const [i, { text }] of run.events.entries()) {
    texts.push(text);
    for (const part of Object.keys(brief.system.parts)) {
      const { tokens, traces } = getContents(source, part, i + 1);
      texts.push(
        ...tokens.map((token) => token.text),
        ...traces.flatMap((trace) => [trace.label, ...trace.texts]),
      );
    }
  }
  for (const serial of run.qualifiers.keys())
    texts.push(
      ...listCells(source, rows, run.events, serial).flatMap(({ value, incident }) => [value, incident]),
    );
  for (const property of position.broken.filter((each) => typeof each === 'string')) {
    const { harm, reason } = explainHarm(brief, arrangement, { property, moves: position.moves });
    texts.push(harm, reason);
  }
  return [...texts, ...run.finalState, findKeyStep(source)?.text];
}

it.each(BRIEFS)('tells $id with no jargon but that of its story and cards', (brief) => {
  const cards = brief.flows.flatMap(listCards);
  const story = [brief.situation, brief.rules, ...cards.map(({ text }) => text)].join(' ');
  const designs = listArrangements(brief);
  const shown = Array.from({ length: RUN_COUNT }, (_, i) =>
    listShownTexts(brief, designs[Math.floor((i * designs.length) / RUN_COUNT)] as Arrangement, i),
  ).flat();
  const written = [...brief.flows, ...cards].flatMap(({ words }) => JSON.stringify(words) ?? []);
  const texts = [...new Set([...shown, ...written, ...Object.values(BRIEF_FAILURE_LABELS)])];
  const foreign = JARGON.filter((word) => !word.test(story));
  expect(texts.filter((text) => text && foreign.some((word) => word.test(text)))).toEqual([]);
  expect(shown.join(' ')).not.toMatch(/[{}]|undefined/);
});
