/**
 * Sorts the fields of a record, which is one operation or event in JSON or EDN. Each field is read, is known
 * to be harmless, or is left for the caller to refuse.
 */

import type { Json } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { isJsonObject } from './json-values';
import { normalizeWord } from './operation-types';
import type { ParseChoice, ParseOptions } from './parse-options';

/** The names of each field, as `normalizeWord` spells them. */
const FIELD_NAMES = {
  process: 'process processid proc pid client clientid thread threadid worker session sessionid actor who',
  /** Holds the name of an operation, or the phase of an event. */
  label: 'type f op operation optype action method function cmd command kind event phase',
  key: 'key k register reg variable var queue lock resource',
  value: 'value val v',
  argument: 'argument arg input',
  expected: 'expected expect expectedvalue old oldvalue from',
  next: 'new newvalue to',
  result: 'result res output out return returned returnvalue ret response answer got swapped acquired',
  status: 'outcome status',
  flag: 'ok success succeeded',
  error: 'error err',
  exception: 'exception',
  start: 'start started begin invoke invoked invocation call called sent t0 tstart',
  end: 'end ended finish finished complete completed completion received t1 tend',
  time: 'time timestamp ts t at',
  index: 'index',
} as const;

type FieldName = Exclude<keyof typeof FIELD_NAMES, 'label'> | 'f' | 'phase';

/** They say where or how long an operation ran, or describe it, and no consistency model depends on that. */
const HARMLESS_NAMES = new Set(
  `id opid requestid reqid traceid spanid note notes comment description node nodeid server host replica region
  latency latencyms duration durationms debug final`.split(/\s+/),
);

const FIELDS_BY_NAME = new Map(
  Object.entries(FIELD_NAMES).flatMap(([field, names]) =>
    names.split(' ').map((name) => [name, field as keyof typeof FIELD_NAMES] as const),
  ),
);

/** `return` is a completion that doesn't say how the operation ended. */
type Phase = 'invoke' | 'ok' | 'fail' | 'info' | 'return';

const PHASES: ReadonlyMap<string, Phase> = new Map([
  ...['invoke', 'invocation', 'call', 'start', 'begin', 'request'].map((word) => [word, 'invoke'] as const),
  ...['return', 'response', 'reply', 'end', 'complete'].map((word) => [word, 'return'] as const),
  ['ok', 'ok'],
  ['fail', 'fail'],
  ['info', 'info'],
  ['timeout', 'info'],
]);

export interface RecordFields {
  readonly values: Partial<Record<Exclude<FieldName, 'f' | 'phase'>, Json | undefined>> & {
    f?: string;
    phase?: Phase;
  };
  /** What the record calls each field. */
  readonly names: Partial<Record<FieldName, string>>;
  /** The fields that are neither read nor harmless. */
  readonly unknownNames: readonly string[];
}

/** Throws a ParseError about a record, at its field called `name`. */
export type Refuse = (reason: string, name?: string, choices?: readonly ParseChoice[]) => never;

/** Quotes a name or value from the file, shortened for a message. */
export function quote(value: Json | undefined): string {
  const text = JSON.stringify(value ?? null);
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}

export const createIgnoreChoice = (names: readonly string[], { ignore = [] }: ParseOptions): ParseChoice => ({
  label: `Ignore ${formatList(names.slice(0, 5).map(quote))}`,
  options: { ignore: [...ignore, ...names.slice(0, 5)] },
});

export const describeUnknownField = (name: string): string =>
  `The field ${quote(name)} is unknown, and the verdict may depend on it. Rename it to process, type, key, value, result, outcome, start, end or time. If it holds such fields, move them up a level. If it is none of these, remove it.`;

interface NameMeaning {
  readonly field: keyof typeof FIELD_NAMES | 'harmless' | 'unknown';
  /** The unit that the name of a time states, as in `start_ms`. */
  readonly unit?: string | undefined;
}

function interpretName(name: string): NameMeaning {
  const word = normalizeWord(name);
  if (HARMLESS_NAMES.has(word)) return { field: 'harmless' };
  const field = FIELDS_BY_NAME.get(word);
  if (field) return { field };
  const [, stem = '', suffix, unit] = /^(.{1,20}?)(time|timestamp|ts|at)?(ms|us|ns|s)?$/.exec(word) ?? [];
  const stemField = FIELDS_BY_NAME.get(stem);
  if (stemField === 'start' || stemField === 'end' || stemField === 'time') return { field: stemField, unit };
  return stemField === 'result' && suffix ? { field: 'end', unit } : { field: 'unknown' };
}

/** Returns true for a name of an operation's start or end. */
export const isIntervalName = (name: string): boolean => ['start', 'end'].includes(interpretName(name).field);

/** Returns true for a field that can name an operation. */
export const isLabelName = (name: string): boolean => interpretName(name).field === 'label';

/** Porcupine and many papers call an operation's times `call` and `return`, or `invoke` and `response`. */
const isReturnTime = (
  name: string,
  fields: readonly NameMeaning['field'][],
  allNames: readonly string[],
): boolean =>
  /^(?:return|ret|response)$/i.test(name) &&
  !fields.includes('end') &&
  allNames.some((other) => /^(?:call|invo)/i.test(other));

/** Creates a reader for the records of one history. It refuses a field that is given twice, and mixed units of time. */
export function createFieldReader(options: ParseOptions): (record: Json, refuse: Refuse) => RecordFields {
  const meanings = new Map<string, NameMeaning>(options.ignore?.map((name) => [name, { field: 'harmless' }]));
  const phases = new Map<string, Phase | null>();
  let nameWithUnit: string | undefined;

  function getMeaning(name: string, refuse: Refuse): NameMeaning {
    const known = meanings.get(name);
    if (known) return known;
    const meaning = interpretName(name);
    meanings.set(name, meaning);
    if (meaning.unit === undefined) return meaning;
    nameWithUnit ??= name;
    if (meanings.get(nameWithUnit)?.unit !== meaning.unit)
      refuse(`${quote(nameWithUnit)} and ${quote(name)} have different units. Give all times in one.`, name);
    return meaning;
  }

  function getPhase(word: string): Phase | null {
    if (!phases.has(word)) phases.set(word, PHASES.get(normalizeWord(word)) ?? null);
    return phases.get(word) ?? null;
  }

  return (record, refuse) => {
    if (!isJsonObject(record))
      return refuse('Expected an object with fields such as process, type and value.');
    const values: Partial<Record<FieldName, Json>> = {};
    const names: RecordFields['names'] = {};
    const unknownNames: string[] = [];
    const allNames = Object.keys(record);
    for (const name of allNames) {
      const meaning = getMeaning(name, refuse).field;
      let value = record[name] as Json;
      // Beside `process`, a thread or a client says only where it ran.
      if (meaning === 'harmless' || (meaning === 'process' && name !== 'process' && 'process' in record))
        continue;
      if (meaning === 'unknown' || (meaning === 'time' && name !== 'time' && 'time' in record)) {
        unknownNames.push(name);
        continue;
      }
      let field: FieldName = meaning === 'label' ? 'f' : meaning;
      if (meaning === 'label') {
        if (typeof value !== 'string')
          return refuse(`${quote(name)} must be a word, such as "read" or "ok".`, name);
        const phase = name === 'f' ? null : getPhase(value);
        if (phase) [field, value] = ['phase', phase];
      }
      if (
        field === 'result' &&
        isReturnTime(
          name,
          allNames.map((each) => getMeaning(each, refuse).field),
          allNames,
        )
      )
        field = 'end';
      const other = names[field];
      if (other !== undefined && values[field] !== value) {
        const advice =
          field === 'f' ? 'The type of an event is invoke, ok, fail or info.' : 'Keep one of them.';
        refuse(
          `${quote(other)} is ${quote(record[other])}, and ${quote(name)} is ${quote(record[name])}, but they mean the same here. ${advice}`,
          name,
          [other, name].map((each) => createIgnoreChoice([each], options)),
        );
      }
      values[field] = value;
      names[field] = name;
    }
    return { values: values as RecordFields['values'], names, unknownNames };
  };
}
