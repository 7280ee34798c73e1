/**
 * Parses JSON histories: a list of operations with a start and an end, or of events, as an array or as JSON
 * Lines. An object around the list can declare the data type and the initial value.
 */

import { type HistoryOperation, type ObjectName, objectNames } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { parseEventMaps } from './event-maps';
import { historyFromEvents } from './history-from-events';
import { inferOperationKeys } from './infer-keys';
import { describeReplies, type InterpretedOperation, interpretReply } from './interpret-reply';
import { type JsonDocument, type JsonPath, parseJsonDocument } from './json-parser';
import { isJsonObject } from './json-values';
import { getOperationType, normalizeWord, OPERATION_TYPES, QUERY_TYPES } from './operation-types';
import { getLineNumbers, MAX_OPERATIONS, ParseError } from './parse-error';
import type { ParseOptions } from './parse-options';
import { findOtherUnit, isTime, normalizeTimes, OTHER_UNIT_REASON } from './precise-numbers';
import { type Call, isNemesis, isNil, readCall, validateLockValue } from './read-call';
import {
  createFieldReader,
  createIgnoreChoice,
  describeUnknownField,
  isIntervalName,
  isLabelName,
  quote,
  type RecordFields,
  type Refuse,
} from './record-fields';
import { settleAssumptions } from './settle-assumptions';
import { type Declarations, type ParsedHistory, validateHistory } from './validate-history';

/** The names of a history's own fields, as `normalizeWord` spells them. */
const HEADER_NAMES = {
  ops: /^(?:ops|operations|history|events|log|trace|calls)$/,
  initial: /^(?:init|initial(?:values?|state)?)$/,
  model: /^(?:model|type|datatype|object)$/,
  name: /^name$/,
  replicas: /^replicas$/,
  harmless:
    /^(?:\$schema|id|title|description|notes?|comments?|source|system|test|scenario|author|date|version|verdict|expected|dependsondefinition)$/,
} as const;
type HeaderField = keyof typeof HEADER_NAMES;

const getHeaderField = (name: string) =>
  (Object.keys(HEADER_NAMES) as HeaderField[]).find((field) => HEADER_NAMES[field].test(normalizeWord(name)));

/** Recognizes a list of records that name an operation, also if it is grouped under other names. */
function hasOperation(json: Json | undefined, depth = 3): boolean {
  if (typeof json !== 'object' || json === null || depth === 0) return false;
  return Object.entries(json).some(([name, value]) =>
    typeof value === 'string'
      ? depth < 3 && isLabelName(name) && OPERATION_TYPES.has(getOperationType(value).type)
      : hasOperation(value, depth - 1),
  );
}

interface Header {
  readonly declared: Declarations;
  readonly records: readonly Json[];
  readonly recordsPath: JsonPath;
  readonly getInitialOffset: () => number;
}

function parseHeader(
  json: Json,
  path: JsonPath,
  defaultName: string,
  options: ParseOptions,
  { getOffset }: JsonDocument,
): Header {
  if (Array.isArray(json))
    return {
      declared: { name: defaultName },
      records: json,
      recordsPath: path,
      getInitialOffset: () => getOffset(path),
    };
  const refuse: Refuse = (reason, name, choices) => {
    throw new ParseError(
      getOffset(name === undefined ? path : [...path, name]),
      reason,
      choices && { choices },
    );
  };
  if (!isJsonObject(json)) return refuse('A history is an object, {"name", "initial", "ops"}.');
  const names: Partial<Record<HeaderField, string>> = {};
  const unknownNames: string[] = [];
  for (const name of Object.keys(json).filter((each) => !options.ignore?.includes(each))) {
    const field = getHeaderField(name);
    if (field === undefined) unknownNames.push(name);
    else if (field === 'harmless' || names[field] === undefined) names[field] = name;
    else refuse(`${quote(names[field])} and ${quote(name)} mean the same. Keep one of them.`, name);
  }
  const [records, initial, model, name, replicas] = [
    names.ops,
    names.initial,
    names.model,
    names.name,
    names.replicas,
  ].map((each) => (each === undefined ? undefined : json[each]));
  const section = Object.keys(json).find(
    (each) => each !== names.ops && each !== names.initial && hasOperation(json[each]),
  );
  if (section !== undefined)
    refuse(`${quote(section)} holds operations. Put all operations in one list, called ops.`, section);
  if (!Array.isArray(records))
    return refuse('ops is missing or is no list. Put all operations in one list, called ops.', names.ops);
  const [unknownName] = unknownNames;
  if (unknownName !== undefined) {
    const reason = `The field ${quote(unknownName)} is unknown, and the verdict may depend on it. Rename it to initial, model, replicas or name. Or remove it, if it is none of these.`;
    refuse(reason, unknownName, [createIgnoreChoice(unknownNames, options)]);
  }
  if (name !== undefined && typeof name !== 'string') return refuse('name is a text.', names.name);
  if (replicas !== undefined && !isJsonObject(replicas))
    return refuse('replicas is an object that says what each replica holds at the end.', names.replicas, [
      createIgnoreChoice([names.replicas as string], options),
    ]);
  const object: ObjectName | undefined = objectNames.find((each) => each === model);
  if (names.model !== undefined && !object)
    refuse(
      `${names.model} is one of ${objectNames.join(', ')}. Without it, the operations decide.`,
      names.model,
      [createIgnoreChoice([names.model], options)],
    );
  const isExport = Object.keys(json).join().replace(',replicas', '') === 'name,model,initial,ops';
  return {
    declared: { name: name ?? defaultName, object, initial, replicas, isExport },
    records,
    recordsPath: [...path, names.ops as string],
    getInitialOffset: () => getOffset([...path, names.initial ?? 'initial']),
  };
}

interface OperationRecord {
  /** In the file's list. */
  readonly index: number;
  readonly fields: RecordFields;
  readonly call: Call;
  /** In an export, what an operation without an answer was drawn with. The page doesn't show it. */
  readonly drawn?: Pick<HistoryOperation, 'value' | 'result'>;
  readonly refuse: Refuse;
}

function readOperationRecords(
  { records, recordsPath, declared }: Header,
  options: ParseOptions,
  { getOffset }: JsonDocument,
): readonly OperationRecord[] {
  const readFields = createFieldReader(options);
  const sorted = records.flatMap((record, index) => {
    const refuse: Refuse = (reason, name, choices) => {
      const offset = getOffset([...recordsPath, index, ...(name === undefined ? [] : [name])]);
      throw new ParseError(offset, `Operation ${index + 1}: ${reason}`, choices && { choices });
    };
    const fields = readFields(record, refuse);
    return isNemesis(fields.values.process, fields.values.phase, fields.values.f)
      ? []
      : { index, fields, refuse };
  });
  return sorted.map(({ index, fields, refuse }) => {
    const { values, names, unknownNames } = fields;
    const [unknownName] = unknownNames;
    if (unknownName !== undefined) {
      const allNames = new Set(sorted.flatMap((each) => each.fields.unknownNames));
      refuse(describeUnknownField(unknownName), unknownName, [createIgnoreChoice([...allNames], options)]);
    }
    if (!isTime(values.start))
      refuse(
        'start is missing, or is no number or ISO date. Give every operation a start and an end.',
        names.start,
      );
    if (values.phase === 'invoke') refuse('With a start, type is one of ok, fail, info.', names.phase);
    if (names.time !== undefined)
      refuse(`It has a start, and also ${quote(names.time)}. If that is its end, call it end.`, names.time, [
        createIgnoreChoice([names.time], options),
      ]);
    const isUnanswered =
      declared.isExport &&
      names.status === 'outcome' &&
      (values.status === 'failed' || values.status === 'unknown');
    const { value, result } = values;
    const call = readCall(
      isUnanswered ? { ...fields, values: { ...values, result: undefined } } : fields,
      options,
      refuse,
    );
    if (!isTime(values.end) && values.end !== null && (values.end !== undefined || call.type === 'ok'))
      refuse('end is missing, or is no number or ISO date. Write null if no reply was ever seen.', names.end);
    const isStatedOk =
      call.type === 'ok' && [values.status, values.phase, values.flag].some((each) => !isNil(each));
    if (isStatedOk && values.end === null && !declared.isExport)
      refuse(
        'It is recorded as ok, but has no end. Give the time of its reply, or record it as unknown.',
        names.end,
      );
    if (isUnanswered)
      return {
        index,
        fields,
        call,
        refuse,
        drawn: { ...(value !== undefined && { value }), ...(result !== undefined && { result }) },
      };
    const hasAnswer = QUERY_TYPES.has(call.f)
      ? !isNil(call.value)
      : call.isRefused || typeof values.result === 'boolean';
    if (hasAnswer && call.type === 'ok' && values.end === null)
      refuse('It has an answer, but no end. Give the time at which the answer came.', names.end);
    if (hasAnswer && call.type !== 'ok' && QUERY_TYPES.has(call.f))
      refuse(
        `It did not succeed, but has the answer ${quote(call.value)}. Remove the answer, or record it as ok.`,
        names.result ?? names.value,
      );
    if (!declared.isExport) validateLockValue(call, fields, options, refuse);
    return { index, fields, call, refuse };
  });
}

/** Parses operations that have a start and an end. */
function parseOperations(header: Header, options: ParseOptions, document: JsonDocument): ParsedHistory {
  const { declared, recordsPath, getInitialOffset } = header;
  const records = readOperationRecords(header, options, document);
  const written = records.flatMap(({ fields: { values } }) => [values.start ?? null, values.end ?? null]);
  if (!declared.isExport) records[Math.floor(findOtherUnit(written) / 2)]?.refuse(OTHER_UNIT_REASON);
  const { times, baseTime } = normalizeTimes(written);
  const getOffset = (i: number, member?: 'type' | 'value') => {
    const { index, fields } = records[i] as OperationRecord;
    const name = member && fields.names[member === 'type' ? 'f' : member];
    return document.getOffset([...recordsPath, index, ...(name === undefined ? [] : [name])]);
  };
  const types = new Set(records.map(({ call }) => call.f));

  return settleAssumptions((chosen) => {
    const policy = { ...chosen, types };
    const interpreted = records.map(
      ({ call, drawn, fields: { values, names }, refuse }, i): InterpretedOperation => {
        const [start, end] = [times[2 * i] ?? null, times[2 * i + 1] ?? null];
        if (start === null || (end === null && !isNil(values.end)))
          return refuse('Its times are too large or too fine to compare.', names.start);
        if (end !== null && end < start)
          refuse(`It ends at ${values.end}, before it starts at ${values.start}.`, names.end);
        const { fields, ambiguity } = interpretReply(call.f, call.value, call, policy);
        const operation: HistoryOperation = {
          process: call.process,
          ...(call.key === undefined ? {} : { key: call.key }),
          ...drawn,
          ...fields,
          start,
          end,
        };
        return { operation, ambiguity, getOffset: () => getOffset(i) };
      },
    );
    const keyed = inferOperationKeys(
      interpreted.map(({ operation }) => operation),
      declared.object ?? null,
      chosen,
      getOffset,
    );
    const replies = describeReplies(interpreted, policy);
    const parsed = validateHistory(
      keyed.operations,
      declared,
      chosen,
      { initial: getInitialOffset, operation: getOffset },
      [
        ...(baseTime === null ? [] : [{ text: `Times are counted from the first of them, ${baseTime}.` }]),
        ...keyed.remarks,
        ...replies.remarks,
      ],
    );
    // An export means what the page showed.
    return { parsed, assumptions: declared.isExport ? [] : replies.assumptions };
  }, options);
}

/** Events, and operations without times, have neither a start nor an end. */
function isEvent(record: Json | undefined, options: ParseOptions): boolean {
  if (!isJsonObject(record)) return false;
  return !Object.keys(record).some((name) => isIntervalName(name) && !options.ignore?.includes(name));
}

const isHistory = (json: Json | undefined): boolean =>
  !isJsonObject(json) ||
  Object.keys(json).some((name) => getHeaderField(name) === 'ops' && Array.isArray(json[name]));

/** @throws {ParseError} */
export function parseJsonHistories(
  text: string,
  name: string,
  options: ParseOptions,
): readonly ParsedHistory[] {
  const document = parseJsonDocument(text);
  const { value: root } = document;
  if (Array.isArray(root) && root.length === 0)
    throw new ParseError(0, 'The list is empty, so there is nothing to check.');
  const isCollection = Array.isArray(root) && isHistory(root[0]);
  let operationCount = 0;
  return (isCollection ? (root as readonly Json[]) : [root]).map((json, i) => {
    const path = isCollection ? [i] : [];
    const header = parseHeader(json, path, isCollection ? `${name} ${i + 1}` : name, options, document);
    const { records, recordsPath, declared } = header;
    if (!isCollection && isEvent(records[0], options)) {
      const offsets = document.getItemOffsets(recordsPath);
      const lines = getLineNumbers(text, offsets);
      const maps = records.map((map, j) => ({ map, offset: offsets[j] ?? 0, line: lines[j] ?? 1 }));
      return historyFromEvents(parseEventMaps(maps, options, 'json'), declared, options);
    }
    operationCount += records.length;
    if (operationCount > MAX_OPERATIONS)
      throw new ParseError(document.getOffset(path), `More than ${MAX_OPERATIONS} operations.`);
    return parseOperations(header, options, document);
  });
}
