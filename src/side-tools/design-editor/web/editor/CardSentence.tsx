/** Each kind of card as a sentence whose words can be changed. Its options follow in smaller type. */

import type { ReactNode } from 'react';
import { getOperator, getSide, isNumeric } from '#/engine/designs/comparison';
import { getItemName, isStoreCard, listParts } from '#/engine/designs/compile-flow';
import { formatKey, normalizeChange, stopsAfterwards } from '#/engine/designs/format-design';
import type { Card, CardOf, Design, IfCard, Operand, StoreCard } from '#/engine/designs/schema';
import {
  type Address,
  type Draft,
  findTransactionStore,
  getBlock,
  listAllCards,
  listCardsBefore,
} from '../../model/card-tree';
import { setItem, setStore } from '../../model/edit-design';
import { listNames } from '../../model/names';
import { Choice, type Option, type TextOption, toOptions } from './Choice';
import styles from './Editor.module.css';
import { useEditor } from './editor-context';
import {
  ComparisonChoice,
  createConstantEntry,
  listConstantOptions,
  NameChoice,
  PartChoice,
  withSide,
} from './NameChoices';
import { ScopeChoice } from './Setup';

interface SentenceProps<Kind = Card> {
  card: Kind;
  address: Address;
  /** It has just been added, and asks for its name. */
  isNew: boolean;
}

const ROW_CONDITIONS = [
  { value: undefined, label: 'always' },
  { value: 'present', label: 'only if present' },
  { value: 'unchanged', label: 'only if unchanged', hint: 'since it was read: compare-and-set' },
] as const;

const WRITE_CONDITIONS = [
  ...ROW_CONDITIONS,
  { value: 'absent', label: 'only if absent', hint: 'a unique key, or a lock' },
  { value: 'higher', label: 'only if higher', hint: 'a number, such as a newer version' },
] as const;

const OUTCOMES = [
  { value: 'ok', label: 'succeeded' },
  { value: 'refused', label: 'was refused', hint: 'its “only if” wasn’t met' },
  { value: 'unknown', label: 'timed out', hint: 'without this test, a timeout ends the flow' },
];

const REPLIES = [
  { value: 'ok', label: 'ok' },
  { value: 'refused', label: 'refused', hint: 'a final no' },
  { value: 'error', label: 'error', hint: 'the user may retry' },
] as const;

const assign = (draft: Draft<Design>, address: Address, changes: object) =>
  Object.assign(getBlock(draft, address)[address.index] as object, changes);

function useUpdate<Kind extends Card>({ address }: SentenceProps<Kind>): (changes: Partial<Kind>) => void {
  const { edit } = useEditor();
  return (changes) => edit((draft) => assign(draft, address, changes));
}

function listReadItems(design: Design, address: Address): string[] {
  const reads = listCardsBefore(design, address)
    .filter(isStoreCard)
    .filter((card) => 'read' in card || 'change' in card);
  return [...new Set(reads.map(getItemName))];
}

function Options({ children }: { children: ReactNode }) {
  return <span className={styles.options}>{children}</span>;
}

function FlagChoice({
  label,
  value,
  texts: [off, on],
  onChange,
}: {
  label: string;
  value: boolean | undefined;
  texts: readonly [off: string, on: string];
  onChange: (value: true | undefined) => void;
}) {
  return (
    <Choice
      label={label}
      tone={value ? undefined : 'default'}
      value={value || undefined}
      options={[
        { value: undefined, label: off },
        { value: true, label: on },
      ]}
      onChange={onChange}
    />
  );
}

interface OperandChoiceProps {
  address: Address;
  value: Operand | undefined;
  /** Listed first. */
  extras: readonly Option<Operand | undefined>[];
  /** Comes before every other label. */
  prefix: string;
  needsNumber?: boolean;
  onChange: (value: Operand | undefined) => void;
}

function OperandChoice({ address, value, extras, prefix, needsNumber, onChange }: OperandChoiceProps) {
  const { design } = useEditor();
  const isConsumer = design.parts[design.flows[address.flow]?.on ?? ''] === 'queue';
  const current = typeof value === 'object' && 'read' in value ? value : undefined;
  const toRead = (read: string, plus = 0) => (plus === 0 ? { read } : { read, plus });
  const reads = [...new Set([...listReadItems(design, address), ...(current ? [current.read] : [])])].flatMap(
    (read) =>
      [...new Set([0, 1, -1, current?.plus ?? 0])].map((plus) => ({
        value: toRead(read, plus),
        label: `the ${read} that was read${plus === 0 ? '' : ` ${plus > 0 ? '+' : '−'} ${Math.abs(plus)}`}`,
      })),
  );
  const options: Option<Operand>[] = [
    {
      value: { request: true },
      label: isConsumer ? 'the message’s value' : 'this user’s value',
      hint: needsNumber ? 'such as an amount' : 'their ID, or the data or version sent',
    },
    ...reads,
    ...listConstantOptions(design, value, needsNumber),
  ];
  const textOptions: TextOption[] = [createConstantEntry(onChange, needsNumber)];
  if (current)
    textOptions.push({
      label: `Add another amount to ${current.read}…`,
      onEnter: (text) => onChange(toRead(current.read, Number(text))),
    });
  return (
    <Choice
      label="Value"
      tone={value === undefined ? 'default' : undefined}
      value={current ? toRead(current.read, current.plus) : value}
      options={[...extras, ...options.map((option) => ({ ...option, label: prefix + option.label }))]}
      textOptions={textOptions}
      onChange={onChange}
    />
  );
}

function ItemAndStore({
  card,
  address,
  isNew,
  preposition,
}: SentenceProps<StoreCard> & { preposition: string }) {
  const { design } = useEditor();
  const name = getItemName(card);
  return (
    <>
      <NameChoice
        label="Item"
        kind="item"
        value={name}
        isNew={isNew}
        onPick={(draft, item) => setItem(draft, address, item)}
      />
      {preposition}
      <PartChoice
        label="Store"
        kinds={['database', 'cache']}
        value={design.items?.[name]?.in ?? '?'}
        onPick={(draft, store) => setStore(draft, address, store)}
      />
    </>
  );
}

function ReadSentence(props: SentenceProps<CardOf<'read'>>) {
  const { design } = useEditor();
  const update = useUpdate(props);
  const { card, address } = props;
  return (
    <>
      <strong>Read</strong>
      <ItemAndStore {...props} preposition="from" />
      {(card.lock || findTransactionStore(design, address)) && (
        <Options>
          <FlagChoice
            label="Lock"
            value={card.lock}
            texts={['without a lock', 'and lock it (FOR UPDATE)']}
            onChange={(lock) => update({ lock })}
          />
        </Options>
      )}
    </>
  );
}

function WriteSentence(props: SentenceProps<CardOf<'write'>>) {
  const update = useUpdate(props);
  const { card, address } = props;
  return (
    <>
      <strong>Save</strong>
      <ItemAndStore {...props} preposition="in" />
      <Options>
        <OperandChoice
          address={address}
          value={card.value}
          prefix="as "
          extras={[{ value: undefined, label: 'no value', hint: 'the row just exists, as 1' }]}
          onChange={(value) => update({ value })}
        />
        <Choice
          label="Condition"
          tone={card.only ? undefined : 'default'}
          value={card.only}
          options={WRITE_CONDITIONS}
          onChange={(only) => update({ only })}
        />
        <FlagChoice
          label="Expiry"
          value={card.expires}
          texts={['no expiry', 'expires']}
          onChange={(expires) => update({ expires })}
        />
      </Options>
    </>
  );
}

function AmountWords(props: SentenceProps<CardOf<'change'>>) {
  const update = useUpdate(props);
  const { by, subtracts } = normalizeChange(props.card);
  return (
    <>
      <Choice
        label="Change"
        value={subtracts}
        options={[
          { value: false, label: 'Add' },
          { value: true, label: 'Take' },
        ]}
        onChange={(value) => update({ by, subtracts: value || undefined })}
      />
      <OperandChoice
        address={props.address}
        value={by}
        prefix=""
        extras={[]}
        needsNumber
        onChange={(amount = by) => update({ by: amount, subtracts: subtracts || undefined })}
      />
      {subtracts ? 'from' : 'to'}
    </>
  );
}

function RowSentence(props: SentenceProps<CardOf<'delete' | 'change'>>) {
  const update = useUpdate(props);
  const { card } = props;
  return (
    <>
      {'change' in card ? <AmountWords {...props} card={card} /> : <strong>Delete</strong>}
      <ItemAndStore {...props} preposition={'change' in card ? 'in' : 'from'} />
      <Options>
        <Choice
          label="Condition"
          tone={card.only ? undefined : 'default'}
          value={card.only}
          options={ROW_CONDITIONS}
          onChange={(only) => update({ only })}
        />
      </Options>
    </>
  );
}

type Key = NonNullable<CardOf<'call'>['key']>;

function listKeyOptions({ flows, users = [] }: Design, address: Address, current: Key): Option<Key>[] {
  const on = flows[address.flow]?.on;
  const hasUsers = users.length > 0;
  const offer = (value: Key, hint?: string) => ({ value, hint, label: formatKey(value, on) });
  return [
    { value: 'none', label: 'without an idempotency key' },
    ...(on === 'timer' || current === 'run' ? [offer('run', 'such as a random ID')] : []),
    offer('request', on === 'timer' ? 'saved with the work' : 'changes if the user retries with a new key'),
    ...(hasUsers || current === 'user' ? [offer('user', 'one per user, such as the order’s ID')] : []),
  ];
}

function CallSentence(props: SentenceProps<CardOf<'call'>>) {
  const { design } = useEditor();
  const update = useUpdate(props);
  const { card, address, isNew } = props;
  const { key = 'none', undoes } = card;
  const others = listNames(design, 'call').filter((name) => name !== card.call);
  return (
    <>
      <strong>Call</strong>
      <NameChoice
        label="Action"
        kind="call"
        value={card.call}
        isNew={isNew}
        onPick={(draft, call) => assign(draft, address, { call })}
      />
      at
      <PartChoice
        label="Outside service"
        kinds={['outside']}
        value={card.at}
        onPick={(draft, at) => assign(draft, address, { at })}
      />
      <Options>
        <Choice
          label="Idempotency key"
          tone={key === 'none' ? 'default' : undefined}
          value={key}
          options={listKeyOptions(design, address, key)}
          onChange={(value) => update({ key: value })}
        />
        {(undoes || others.length > 0) && (
          <Choice
            label="Undoes"
            tone={undoes ? undefined : 'default'}
            value={undoes}
            options={[
              { value: undefined, label: 'undoes nothing' },
              ...others.map((name) => ({
                value: name,
                label: `undoes “${name}”`,
                hint: 'refused until that has happened',
              })),
            ]}
            onChange={(value) => update({ undoes: value })}
          />
        )}
      </Options>
    </>
  );
}

function IfSentence(props: SentenceProps<IfCard>) {
  const { design } = useEditor();
  const update = useUpdate(props);
  const { card, address } = props;
  const side = getSide(card);
  const isOutcome = card.if === 'last';
  const read = listReadItems(design, address);
  const items = listNames(design, 'item').map((name) => ({
    value: name,
    label: name,
    hint: read.includes(name) ? 'as it was read' : 'needs a Read first',
  }));
  function setSubject(subject: string): void {
    if (subject === 'last') update({ if: subject, [getOperator(card)]: undefined, is: 'refused' });
    else update(isOutcome ? { if: subject, is: 'present', isNot: undefined } : { if: subject });
  }
  return (
    <>
      <strong>{isOutcome && card.is === undefined ? 'Unless' : 'If'}</strong>
      <Choice
        label="What to test"
        value={card.if}
        options={[{ value: 'last', label: 'that step' }, ...items]}
        onChange={setSubject}
      />
      {isOutcome ? (
        <Choice
          label="Outcome"
          value={side}
          options={OUTCOMES}
          onChange={(value) => update(withSide(card, value))}
        />
      ) : (
        <>
          <ComparisonChoice value={card} onChange={update} />
          <OperandChoice
            address={address}
            value={side}
            prefix=""
            extras={toOptions(isNumeric(card) ? [] : ['present', 'missing'])}
            needsNumber={isNumeric(card)}
            onChange={(value) => update(withSide(card, value))}
          />
        </>
      )}
    </>
  );
}

function Words(props: SentenceProps) {
  const { design } = useEditor();
  const update = useUpdate(props);
  const { card, address } = props;
  if ('read' in card) return <ReadSentence {...props} card={card} />;
  if ('write' in card) return <WriteSentence {...props} card={card} />;
  if ('delete' in card || 'change' in card) return <RowSentence {...props} card={card} />;
  if ('call' in card) return <CallSentence {...props} card={card} />;
  if ('if' in card) return <IfSentence {...props} card={card} />;
  if ('transaction' in card)
    return (
      <>
        <strong>Transaction</strong>
        in
        <PartChoice
          label="Database"
          kinds={['database']}
          value={card.in ?? listParts(design, 'database')[0] ?? '?'}
          onPick={(draft, name) => assign(draft, address, { in: name })}
        />
      </>
    );
  if ('publish' in card)
    return (
      <>
        <strong>Publish</strong>
        to
        <PartChoice
          label="Queue"
          kinds={['queue']}
          isNew={
            props.isNew &&
            listAllCards(design).filter((other) => 'publish' in other && other.publish === card.publish)
              .length === 1
          }
          value={card.publish}
          onPick={(draft, publish) => assign(draft, address, { publish })}
        />
        <Options>
          <OperandChoice
            address={address}
            value={card.value ?? { request: true }}
            prefix="with "
            extras={[]}
            onChange={(value) => update({ value })}
          />
        </Options>
      </>
    );
  if (!('reply' in card)) return <strong>{'ack' in card ? 'Acknowledge' : 'Stop'}</strong>;
  return (
    <>
      <strong>Reply</strong>
      <Choice label="Answer" value={card.reply} options={REPLIES} onChange={(reply) => update({ reply })} />
    </>
  );
}

/** Says what a transaction around a card does, or doesn't do, to it. */
function getTransactionNote(design: Design, { card, address }: SentenceProps): string | undefined {
  const store = findTransactionStore(design, address);
  if (!store) return undefined;
  if ('stop' in card && card.stop) return 'Stopping here rolls the transaction back';
  const isOutside = isStoreCard(card)
    ? !('read' in card) && design.items?.[getItemName(card)]?.in !== store
    : 'call' in card || 'publish' in card;
  return isOutside ? 'A rollback doesn’t undo this' : undefined;
}

/** With several users or keys, a wrong guess about whose row it is changes the design, so every card shows it. */
function ScopeOption({ name }: { name: string }) {
  const { users = [], items = {} } = useEditor().design;
  const matters = users.length > 1 || users.some(({ retries }) => retries === 'new key');
  return (
    matters &&
    Object.hasOwn(items, name) && (
      <Options>
        <ScopeChoice name={name} tone="default" />
      </Options>
    )
  );
}

export function CardSentence(props: SentenceProps) {
  const { design } = useEditor();
  const update = useUpdate(props);
  const { card, address } = props;
  const isLast = address.path.length === 0 && address.index === getBlock(design, address).length - 1;
  const stops = stopsAfterwards(card);
  const note = getTransactionNote(design, props);
  return (
    <div className={styles.sentence}>
      <Words {...props} />
      {(stops || (('reply' in card || 'ack' in card) && !isLast)) && (
        <FlagChoice
          label="Afterwards"
          value={stops}
          texts={['and go on', 'and stop']}
          onChange={(stop) => update({ stop })}
        />
      )}
      {isStoreCard(card) && <ScopeOption name={getItemName(card)} />}
      {note && <Options>{note}</Options>}
    </div>
  );
}
