/** A design's promises as sentences, including the endings that it forbids. */

import { Fragment } from 'react';
import { getSide, isNumeric } from '#/engine/designs/comparison';
import { ANSWER_TEXTS, formatFact, formatHappened, formatProperty } from '#/engine/designs/format-design';
import type { Answer, Design, DesignPromise, Fact } from '#/engine/designs/schema';
import { formatTimes } from '#/engine/text';
import { Menu, PlusIcon } from '#/web/ui';
import { listAllCards } from '../../model/card-tree';
import { listNames } from '../../model/names';
import { Choice, type Option, toOptions } from './Choice';
import styles from './Editor.module.css';
import { useEditor } from './editor-context';
import { ComparisonChoice, createConstantEntry, listConstantOptions, withSide } from './NameChoices';
import { Row, Section } from './Row';

interface Editable<Value> {
  value: Value;
  onChange: (value: Value) => void;
}

const ANSWERS = Object.entries(ANSWER_TEXTS).map(([value, label]) => ({ value: value as Answer, label }));
const TIMES = ([undefined, 'never', 'once', 'more than once'] as const).map((value) => ({
  value,
  label: formatHappened(value),
}));
const LIMITS = Array.from({ length: 10 }, (_, value) => ({ value, label: formatTimes(value) }));

/** Returns the simplest fact about the same thing. */
function getSubject(fact: Fact): Option<Fact> {
  if ('told' in fact) return { value: { told: 'ok' }, label: fact.user ?? 'the user' };
  if ('effect' in fact) return { value: { effect: fact.effect }, label: `“${fact.effect}”` };
  if ('askedAfter' in fact) return { value: fact, label: formatFact(fact) };
  if ('unsaved' in fact)
    return { value: { unsaved: fact.unsaved }, label: formatFact({ unsaved: fact.unsaved }) };
  if ('duplicated' in fact)
    return {
      value: { duplicated: fact.duplicated },
      label: formatFact({ duplicated: fact.duplicated }),
    };
  return { value: { item: fact.item, is: 'present' }, label: fact.item };
}

function listSubjects(design: Design): Fact[] {
  const items = listNames(design, 'item');
  return [
    ...(design.users?.length ? [{ told: 'ok' } as const] : []),
    ...listNames(design, 'call').map((effect) => ({ effect })),
    ...items.map((item) => ({ item, is: 'present' })),
    ...items.filter((item) => design.items?.[item]?.per === 'key').map((duplicated) => ({ duplicated })),
    ...items
      .filter((item) =>
        listAllCards(design).some((card) => 'write' in card && card.write === item && card.expires),
      )
      .map((unsaved) => ({ unsaved })),
  ];
}

function Predicate({ value: fact, onChange }: Editable<Fact>) {
  const { design } = useEditor();
  if ('duplicated' in fact || 'unsaved' in fact || 'askedAfter' in fact) return null;
  if ('told' in fact)
    return (
      <Choice
        label="Answer"
        value={fact.told}
        options={ANSWERS}
        onChange={(told) => onChange({ ...fact, told })}
      />
    );
  if ('effect' in fact)
    return (
      <Choice
        label="How often"
        value={fact.times}
        options={TIMES}
        onChange={(times) => onChange({ ...fact, times })}
      />
    );
  const side = getSide(fact);
  const needsNumber = isNumeric(fact);
  const setSide = (value: typeof side) => onChange({ ...fact, ...withSide(fact, value) });
  const options: Option<typeof side>[] = [
    ...toOptions(needsNumber ? [] : ['present', 'missing']),
    ...listNames(design, 'item').map((item) => ({
      value: { item },
      label: needsNumber ? item : `equal to ${item}`,
    })),
    { value: { request: true }, label: `${fact.user ?? 'the user'}’s value` },
    ...listConstantOptions(design, side, needsNumber),
  ];
  return (
    <>
      <ComparisonChoice value={fact} onChange={(comparison) => onChange({ ...fact, ...comparison })} />
      <Choice
        label="Value"
        value={side}
        options={options}
        textOptions={[createConstantEntry(setSide, needsNumber)]}
        onChange={setSide}
      />
    </>
  );
}

function FactWords({
  value: fact,
  onChange,
  onRemove,
}: Editable<Fact> & { onRemove: (() => void) | undefined }) {
  const { design } = useEditor();
  const users = listNames(design, 'user');
  const current = getSubject(fact);
  const others = listSubjects(design).filter(
    (other) => JSON.stringify(other) !== JSON.stringify(current.value),
  );
  const subjects: Option<Fact | null>[] = [
    current,
    ...others.map(getSubject),
    ...(onRemove ? [{ value: null, label: 'Remove this condition' }] : []),
  ];
  const isShared = 'item' in fact && !design.items?.[fact.item]?.per && typeof getSide(fact) !== 'object';
  return (
    <>
      <Choice<Fact | null>
        label="Subject"
        tone="name"
        value={current.value}
        options={subjects}
        onChange={(subject) => (subject ? onChange(subject) : onRemove?.())}
      />
      <Predicate value={fact} onChange={onChange} />
      {(fact.user || (users.length > 1 && !isShared)) && (
        <Choice
          label="Whose"
          tone="default"
          value={fact.user}
          options={[
            { value: undefined, label: 'each user' },
            ...users.map((name) => ({ value: name, label: `only ${name}` })),
          ]}
          onChange={(user) => onChange({ ...fact, user })}
        />
      )}
    </>
  );
}

function FactList({
  value: facts,
  onChange,
  word,
  mayBeEmpty,
}: Editable<Fact[]> & { word: 'and' | 'or'; mayBeEmpty?: boolean }) {
  const { design } = useEditor();
  const [added] = listSubjects(design);
  return (
    <>
      {[...facts.entries()].map(([index, fact]) => (
        <Fragment key={index}>
          {index > 0 && <span>{word}</span>}
          <FactWords
            value={fact}
            onChange={(changed) => onChange(facts.with(index, changed))}
            onRemove={mayBeEmpty || facts.length > 1 ? () => onChange(facts.toSpliced(index, 1)) : undefined}
          />
        </Fragment>
      ))}
      {added && (
        <button type="button" className={styles.extend} onClick={() => onChange([...facts, added])}>
          {`+ ${facts.length > 0 ? word : 'if'}`}
        </button>
      )}
    </>
  );
}

function PromiseWords({ value: promise, onChange }: Editable<DesignPromise>) {
  const { design } = useEditor();
  if ('atMost' in promise)
    return (
      <>
        <Choice
          label="Call"
          tone="name"
          value={promise.effect}
          options={toOptions(listNames(design, 'call'))}
          onChange={(effect) => onChange({ ...promise, effect })}
        />
        happens at most
        <Choice
          label="Limit"
          value={promise.atMost}
          options={LIMITS}
          onChange={(atMost) => onChange({ ...promise, atMost })}
        />
        <Choice
          label="Counted"
          value={promise.each ?? false}
          options={[
            { value: false, label: 'in all' },
            { value: true, label: 'per user' },
          ]}
          onChange={(each) => onChange({ ...promise, each })}
        />
      </>
    );
  if ('never' in promise)
    return (
      <>
        Never, not even briefly:
        <FactList word="and" value={promise.never} onChange={(never) => onChange({ never })} />
      </>
    );
  if ('possible' in promise)
    return (
      <>
        Without failures, it can end so that
        <FactList word="and" value={promise.possible} onChange={(possible) => onChange({ possible })} />
      </>
    );
  const [late, prompt] =
    'forbid' in promise
      ? (['Forbidden ending:', 'Forbidden, even until an expiry:'] as const)
      : (['In the end', 'Without waiting for an expiry'] as const);
  const when = (
    <Choice
      label="When"
      value={promise.promptly || undefined}
      options={[
        { value: undefined, label: late },
        { value: true, label: prompt },
      ]}
      onChange={(promptly) => onChange({ ...promise, promptly })}
    />
  );
  if ('forbid' in promise)
    return (
      <>
        {when}
        <FactList word="and" value={promise.forbid} onChange={(forbid) => onChange({ ...promise, forbid })} />
      </>
    );
  const conditions = promise.if ?? [];
  return (
    <>
      {when}
      {conditions.length > 0 && 'if'}
      <FactList
        word="and"
        mayBeEmpty
        value={conditions}
        onChange={(facts) => onChange({ ...promise, if: facts })}
      />
      {conditions.length > 0 && 'then'}
      <FactList word="or" value={promise.then} onChange={(then) => onChange({ ...promise, then })} />
    </>
  );
}

/** A promise is undefined if the design has nothing that it could be about. */
function listNewPromises(design: Design): [label: string, promise: DesignPromise | undefined][] {
  const [effect] = listNames(design, 'call');
  const items = listNames(design, 'item');
  const cached = items.find((item) => design.parts[design.items?.[item]?.in ?? ''] === 'cache');
  const copy = cached ?? items[1];
  const original = items.find((item) => item !== copy);
  const [first, second] = listSubjects(design);
  // A cache may always be empty.
  const excuses = cached ? [{ item: cached, is: 'missing' }] : [];
  return [
    ['A call happens at most N times', effect ? { effect, atMost: 1 } : undefined],
    [
      'Two items end equal',
      copy && original ? { then: [{ item: copy, is: { item: original } }, ...excuses] } : undefined,
    ],
    ['If this, then in the end that', first && second && { if: [first], then: [second] }],
    ['It never ends like this', first && { forbid: [second ?? first] }],
    ['This is never true, not even briefly', first && { never: [second ?? first] }],
    ['It can end like this', first && { possible: [second ?? first] }],
  ];
}

export function Promises() {
  const { design, edit } = useEditor();
  const items = listNewPromises(design).map(([label, promise]) => ({
    id: label,
    label,
    unavailable: !promise,
    onSelect: () => promise && edit((draft) => draft.promises.push(promise)),
  }));
  return (
    <Section title="Promises">
      <Row>{formatProperty('completion')}</Row>
      {[...design.promises.entries()].map(([index, promise]) => (
        <Row
          key={index}
          removeLabel={`Remove the promise: ${formatProperty(promise)}`}
          onRemove={(draft) => draft.promises.splice(index, 1)}
        >
          <PromiseWords
            value={promise}
            onChange={(changed) => edit((draft) => draft.promises.splice(index, 1, changed))}
          />
        </Row>
      ))}
      <Menu label="Add a promise" variant="quiet" icon={<PlusIcon size={16} />} items={items} />
    </Section>
  );
}
