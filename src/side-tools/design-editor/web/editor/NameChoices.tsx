/** Choices of names and values, which several sentences share. */

import {
  type Comparison,
  getOperator,
  getSide,
  isNumeric,
  OPERATORS,
  type Operator,
} from '#/engine/designs/comparison';
import { getOperand, isReservedValue, listParts } from '#/engine/designs/compile-flow';
import { OPERATOR_TEXTS } from '#/engine/designs/format-design';
import { removeBidiControls } from '#/engine/designs/normalize-name';
import type { Constant, Design, PartKind } from '#/engine/designs/schema';
import { type Draft, listAllCards } from '../../model/card-tree';
import { DEFAULT_PART_NAMES, ensurePart } from '../../model/edit-design';
import { findFreeName, listNames, type NameKind, rename } from '../../model/names';
import { Choice, type Option, type TextOption, TypedName, toOptions } from './Choice';
import { useEditor } from './editor-context';

const MAX_SUGGESTED_VALUES = 20;
const MAX_SUGGESTED_NAMES = 8;

interface NameChoiceProps {
  label: string;
  value: string;
  onPick: (draft: Draft<Design>, name: string) => void;
}

function useRenameOption(kind: NameKind, name: string): TextOption {
  const { edit } = useEditor();
  return {
    label: 'Rename everywhere…',
    initial: name,
    onEnter: (text) => text !== name && edit((draft) => rename(draft, kind, name, text)),
  };
}

/** The name of a user, flow or item in its own row, where it can only be renamed. */
export function OwnName({ label, kind, value }: { label: string; kind: NameKind; value: string }) {
  return <TypedName label={label} option={useRenameOption(kind, value)} />;
}

/** An item or a call. A new card asks for its name at once. */
export function NameChoice({
  label,
  value,
  onPick,
  kind,
  isNew,
}: NameChoiceProps & { kind: 'item' | 'call'; isNew: boolean }) {
  const { design, edit } = useEditor();
  const names = listNames(design, kind);
  const pick = (name: string) => edit((draft) => onPick(draft, name));
  const another = {
    label: `New ${kind}…`,
    suggestions: names.filter((name) => name !== value).slice(-MAX_SUGGESTED_NAMES),
    // “Lease” beside “lease” would silently be another row.
    onEnter: (text: string) => pick(names.find((name) => name.toLowerCase() === text.toLowerCase()) ?? text),
  };
  return (
    <Choice
      label={label}
      tone="name"
      value={value}
      options={toOptions(names)}
      onChange={pick}
      textOptions={[another, useRenameOption(kind, value)]}
      startsTyping={isNew ? another : undefined}
    />
  );
}

export function PartChoice({
  label,
  value,
  onPick,
  kinds,
  isNew,
}: NameChoiceProps & { kinds: readonly PartKind[]; isNew?: boolean }) {
  const { design, edit } = useEditor();
  const options = listParts(design, ...kinds).map((name) => ({
    value: name,
    label: name,
    hint: design.parts[name] === 'cache' ? 'can lose rows' : undefined,
  }));
  const renaming = useRenameOption('part', value);
  const additions = kinds.map(
    (kind): TextOption => ({
      label: `New ${kind === 'outside' ? 'outside service' : kind}…`,
      initial: findFreeName(design, 'part', DEFAULT_PART_NAMES[kind]),
      onEnter: (name) => edit((draft) => onPick(draft, ensurePart(draft, kind, name))),
    }),
  );
  return (
    <Choice
      label={label}
      tone="name"
      value={value}
      options={options}
      onChange={(name) => edit((draft) => onPick(draft, name))}
      textOptions={[...additions, renaming]}
      startsTyping={isNew ? renaming : undefined}
    />
  );
}

function parseConstant(text: string): Constant {
  if (text === 'true' || text === 'false') return text === 'true';
  // An input method may type full-width digits.
  const digits = text.normalize('NFKC').replace('−', '-');
  return /^-?\d+$/.test(digits) ? Number(digits) : removeBidiControls(text).replace(/^["“'](.+)["”']$/, '$1');
}

export const createConstantEntry = (
  onChange: (value: Constant) => void,
  needsNumber = false,
): TextOption => ({
  label: needsNumber ? 'Type a number…' : 'Type a number or text…',
  onEnter: (text) => onChange(parseConstant(text)),
});

/** Lists the numbers and texts that the design has, so that none needs to be typed twice. */
export function listConstantOptions(
  design: Design,
  current: unknown,
  needsNumber = false,
): Option<Constant>[] {
  const values = [
    ...Object.values(design.items ?? {}).map(({ start }) => start),
    ...listAllCards(design).map(getOperand),
    ...(design.users ?? []).map(({ value }) => value),
  ];
  const outcomes = listAllCards(design)
    .filter((card) => 'if' in card && card.if === 'last')
    .map(getOperand);
  const known = [...new Set(values)].filter((value) =>
    needsNumber ? typeof value === 'number' : typeof value !== 'object' && !outcomes.includes(value),
  );
  return [...new Set([0, 1, ...known.slice(0, MAX_SUGGESTED_VALUES), current])]
    .filter(
      (value): value is Constant =>
        value !== undefined && typeof value !== 'object' && !isReservedValue(value),
    )
    .map((value) => ({ value, label: typeof value === 'string' ? `“${value}”` : String(value) }));
}

/** Returns a comparison with another right side. */
export const withSide = <Side,>(comparison: Comparison<unknown>, side: Side): Comparison<Side> => ({
  [getOperator(comparison)]: side,
});

export function ComparisonChoice<Side>({
  value,
  onChange,
}: {
  value: Comparison<Side>;
  onChange: (value: Comparison<Side>) => void;
}) {
  function setOperator(operator: Operator): void {
    const side = getSide(value);
    const needsNumber = isNumeric({ [operator]: side }) && isReservedValue(side);
    onChange({ [getOperator(value)]: undefined, [operator]: needsNumber ? 0 : side });
  }
  return (
    <Choice
      label="Comparison"
      value={getOperator(value)}
      options={OPERATORS.map((operator) => ({ value: operator, label: OPERATOR_TEXTS[operator] }))}
      onChange={setOperator}
    />
  );
}
