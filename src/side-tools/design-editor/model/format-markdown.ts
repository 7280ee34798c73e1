import { describeRun } from '#/engine/designs/describe-run';
import { formatCard, formatProperty } from '#/engine/designs/format-design';
import type { Program } from '#/engine/designs/program';
import type { Card } from '#/engine/designs/schema';
import { createValueFormat } from '#/engine/designs/verdict/explainer';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import type { Problem, Story } from '#/engine/designs/verdict/problems';
import { formatCauseLabel, formatEnding, listDetails } from './format-problem';

/** Names are only ever text, also in Markdown. */
const escapeText = (text: string): string => text.replace(/[\\`*_[\]<>|#&~$]/g, '\\$&');

function formatCards(cards: readonly Card[], trigger: string, indent: string): string[] {
  return cards.flatMap((card) => {
    const line = `${indent}- ${escapeText(formatCard(card, trigger))}`;
    const nest = (block: readonly Card[]) => formatCards(block, trigger, `${indent}  `);
    if ('transaction' in card) return [line, ...nest(card.transaction)];
    if (!('if' in card)) return [line];
    return [
      line,
      ...nest(card.then),
      ...(card.else?.length ? [`${indent}- otherwise`, ...nest(card.else)] : []),
    ];
  });
}

function formatRows(program: Program, problem: Problem, index: number): string[] {
  function formatRow({ moves }: Story, heading: string, details: readonly [string, string][]): string {
    const { events } = describeRun(program, moves, createValueFormat(program));
    const cells = [
      [`${index + 1}`],
      [heading, ...details.map(([label, text]) => `${label}: ${escapeText(text)}`)],
      events.map(
        ({ text, failure }, i) => `${i + 1}. ${failure ? `**${escapeText(text)}**` : escapeText(text)}`,
      ),
    ];
    return `| ${cells.map((lines) => lines.join('<br>')).join(' | ')} |`;
  }
  const title = `**${escapeText(problem.title)}**${problem.severity === 'minor' ? ' (minor)' : ''}`;
  return [
    formatRow(problem, title, listDetails(problem)),
    ...problem.otherStories.map((story, i) =>
      formatRow(story, `**${formatCauseLabel(i)}**`, [
        ['When', story.reason],
        ['Result', formatEnding(story)],
      ]),
    ),
  ];
}

/**
 * Formats a verdict for a design review, in GitHub's Markdown, with one row for each cause of a problem.
 * @param link The absolute address that opens the design.
 */
export function formatMarkdown(name: string, link: string, program: Program, verdict: DesignVerdict): string {
  const { design } = program;
  const { headline, caveats, goodDays, problems, coverage } = verdict;
  const list = (texts: readonly string[]) => texts.map((text) => `- ${escapeText(text)}`);
  const rows = problems.flatMap((problem, index) => formatRows(program, problem, index));
  const sections: [heading: string, lines: string[]][] = [
    ['Problems', rows.length > 0 ? ['| | Problem | Steps |', '| --- | --- | --- |', ...rows] : []],
    ['Promises', list(design.promises.map(formatProperty))],
    [
      'The design',
      [
        ...design.flows.flatMap((flow) => [
          ...list([`“${flow.name}” in ${flow.service}, on ${flow.on}`]),
          ...formatCards(flow.steps, flow.on, '  '),
        ]),
        ...list(
          Object.entries(design.items ?? {}).map(
            ([item, { in: store, per, start = 'missing' }]) =>
              `${item} is in ${store}, ${per ? `one per ${per}` : 'shared'}, and ${start} at first.`,
          ),
        ),
      ],
    ],
    ['What this covers', list(coverage)],
  ];
  const paragraphs = [
    `## ${escapeText(name)}`,
    [`**${escapeText(headline)}**`, ...caveats.map(escapeText), `[Open the design](<${link}>)`].join(' '),
    ...goodDays.map((day) => escapeText(`${day.title}: ${formatEnding(day)}`)),
    ...sections
      .filter(([, lines]) => lines.length > 0)
      .flatMap(([heading, lines]) => [`### ${heading}`, lines.join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
