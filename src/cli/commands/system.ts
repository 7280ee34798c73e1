/** `lab system`: prints the failure table of a system. Exits with 0 whatever the verdicts are, unless one is unknown. */

import { Option } from 'commander';
import { z } from 'zod';
import { ASSUMPTIONS } from '#/course/system/assumptions';
import { LOADS_TITLE } from '#/course/system/describe-checks';
import { EXAMPLES } from '#/course/system/examples';
import { getFaultKey } from '#/course/system/fault';
import { isolateName } from '#/course/system/isolate-names';
import { formatMarkdown, sortRows } from '#/course/system/markdown';
import { LINK_PREFIX, SystemError } from '#/course/system/parse-system';
import { createReport, describeShares } from '#/course/system/report';
import {
  isExampleId,
  isWinKey,
  listSaved,
  readSystem,
  type SavedSystem,
} from '#/course/system/stored-systems';
import type { System } from '#/course/system/system';
import { computeTable, type FaultRow } from '#/course/system/table';
import { formatCount, getErrorMessage } from '#/engine/text';
import { type ConfigureCommand, formatTable, getExitCode, UsageError } from '../command';
import type { JsonOutput } from '../output-schemas';

type RowOutput = JsonOutput<'system'>['rows'][number];

const SOURCES = `an example (${Object.keys(EXAMPLES).join(', ')}), a shared link, or an exported progress file`;

const progressFile = z.object({
  version: z.number(),
  // Earlier formats have no systems.
  systems: z
    .array(
      // A bad entry is listed as a system that can't be read, so that the others still open.
      z
        .object({ id: z.string(), revision: z.int().catch(0), source: z.string().nullable() })
        .catch({ id: '', revision: 0, source: '' }),
    )
    .default([]),
});

function listSystemsInFile(path: string, readFile: (path: string) => string): SavedSystem[] {
  let text: string;
  try {
    text = readFile(path);
  } catch (error) {
    throw new UsageError(`${getErrorMessage(error)} Give ${SOURCES}.`);
  }
  let stored: z.infer<typeof progressFile>;
  try {
    stored = progressFile.parse(JSON.parse(text));
  } catch {
    throw new UsageError(`${path} is not progress from Faultline, or is damaged. Export the progress again.`);
  }
  return listSaved(stored.systems);
}

function describeSaved({ key, system }: SavedSystem): string {
  if (system instanceof SystemError) return 'A system that can’t be read';
  if (isWinKey(key)) return `${system.name} (as it met the goal)`;
  return isExampleId(key) ? `${system.name} (the example, with your settings)` : system.name;
}

/** @param pick A system's number in the list, or else its name. */
function pickSystem(saved: readonly SavedSystem[], pick: string | undefined): System | SystemError {
  if (saved.length === 0)
    throw new UsageError('This file has no systems. Make one at /system/, and export the progress again.');
  const numbered = saved.filter((_, index) => String(index + 1) === pick);
  const named = saved.filter(
    ({ system }) => !(system instanceof SystemError) && (pick === undefined || system.name === pick),
  );
  if (pick === undefined && named.length === 0)
    throw new UsageError(
      'No system in this file can be read. It is damaged, or from a newer version of Faultline.',
    );
  const [match, ...others] = numbered.length > 0 ? numbered : named;
  if (match && others.length === 0) return match.system;
  const problem =
    pick === undefined
      ? `This file has ${formatCount(saved.length, 'system')}.`
      : `“${pick}” matches ${match ? 'several systems' : 'no system'} in this file.`;
  const list = formatTable(saved.map((entry, index) => [`  ${index + 1}`, describeSaved(entry)]));
  throw new UsageError([`${problem} Choose one with --pick and its number:`, ...list].join('\n'));
}

function findSystem(
  source: string,
  pick: string | undefined,
  readFile: (path: string) => string,
): System | SystemError {
  const isLink = source.includes(LINK_PREFIX);
  if (!isLink && /^https?:\/\//.test(source))
    throw new UsageError(
      'This address holds no system. Copy the whole link under “Share”, and put it in quotes.',
    );
  if (!isLink && !isExampleId(source)) return pickSystem(listSystemsInFile(source, readFile), pick);
  if (pick !== undefined) throw new UsageError('--pick is only for a progress file. Leave it out.');
  if (isExampleId(source)) return EXAMPLES[source];
  return readSystem(source.slice(source.indexOf(LINK_PREFIX) + LINK_PREFIX.length).trim());
}

function toJson(system: System, row: FaultRow): RowOutput {
  const { title, recovery, reasons, findings, checks, loads, assumptions } = createReport(system, row);
  return {
    fault: getFaultKey(row.fault),
    title,
    tone: row.verdict.tone,
    verdict: row.verdict.label,
    requests: system.kinds.flatMap(({ name }, index) => {
      const shares = row.measures?.shares[index];
      return shares ? { name, ...shares } : [];
    }),
    loads: row.loads.map(({ perSecond, capacity }, index) => {
      const { name, text } = loads[index] as (typeof loads)[number];
      return { name, perSecond, capacity, text };
    }),
    recovery,
    reasons: reasons.map(({ lead, text }) => (lead ? `${lead}: ${text}` : text)),
    findings: [...findings],
    checks: [...checks],
    assumptions: [...assumptions],
  };
}

function formatDetails(row: RowOutput): string[] {
  const { title, verdict, requests, loads, reasons, findings, checks, assumptions } = row;
  const details = [
    ...requests.map((shares) => `${isolateName(shares.name)}: ${describeShares(shares)}`),
    ...reasons,
    ...findings,
    ...checks,
    ...assumptions.map((text) => `Assumes: ${text}`),
    `${LOADS_TITLE}:`,
    ...formatTable(loads.map(({ name, text }) => [`  ${name}`, text])),
  ];
  return ['', `${title}: ${verdict}`, ...details.map((line) => `  ${line}`)];
}

const formatText = ({ system, rows, assumptions }: JsonOutput<'system'>): string[] => [
  `${isolateName(system)}: what happens when each part fails`,
  '',
  ...formatTable([
    ['Fault', 'Verdict', 'After the repair'],
    ...rows.map(({ title, verdict, recovery }) => [title, verdict, recovery ?? '–']),
  ]),
  ...rows.flatMap(formatDetails),
  '',
  'What the model assumes',
  ...assumptions.map((text) => `  ${text}`),
];

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('<system>', SOURCES)
    .option('--pick <number|name>', 'which system of a progress file that has several')
    .addOption(
      new Option('--format <format>', 'how to print the table').choices(['text', 'markdown']).default('text'),
    );

  command.action((source: string, options: { pick?: string; format: 'text' | 'markdown' }) => {
    const system = findSystem(source, options.pick, context.readFile);
    if (system instanceof SystemError) throw new UsageError(system.message);
    const rows = sortRows([...computeTable(system)]);
    const json: JsonOutput<'system'> = {
      system: system.name,
      assumptions: [...ASSUMPTIONS],
      rows: rows.map((row) => toJson(system, row)),
    };
    const lines = options.format === 'markdown' ? [formatMarkdown(system, rows).trimEnd()] : formatText(json);
    const isUnknown = rows.some(({ verdict, measures }) => verdict.tone === 'unknown' || !measures);
    context.print({ json, lines, exitCode: getExitCode(false, isUnknown) });
  });
};
