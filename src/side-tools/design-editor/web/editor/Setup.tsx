/** All of a design but its flows and promises: who uses it, how its items start, and which failures count. */

import { formatRetries } from '#/engine/designs/format-design';
import { type Design, FAILURE_KINDS, type User } from '#/engine/designs/schema';
import { capitalize, formatList } from '#/engine/text';
import { Button, ChevronDownIcon, Menu, PlusIcon } from '#/web/ui';
import type { Draft } from '../../model/card-tree';
import { addUser, listUnusedItems } from '../../model/edit-design';
import { Choice, toOptions } from './Choice';
import styles from './Editor.module.css';
import { useEditor } from './editor-context';
import { createConstantEntry, listConstantOptions, OwnName, PartChoice } from './NameChoices';
import { Row, Section } from './Row';

type ItemSettings = NonNullable<Design['items']>[string];

const RETRIES = (
  [
    [{ retries: undefined, insists: undefined }, undefined],
    [{ retries: 'same key', insists: undefined }, 'or gives up, after an error or silence'],
    [{ retries: 'new key', insists: undefined }, 'as after a reload'],
    [{ retries: 'same key', insists: true }, 'as a webhook’s sender does'],
    [{ retries: 'new key', insists: true }, undefined],
  ] as const
).map(([value, hint]) => ({ value, hint, label: formatRetries(value) }));

const SCOPES = [
  { value: undefined, label: 'one row for all users' },
  { value: 'user', label: 'one row per user' },
  { value: 'key', label: 'one row per request key', hint: 'a new key makes a new row' },
] as const;

export function ScopeChoice({ name, tone }: { name: string; tone?: 'default' }) {
  const { design, edit } = useEditor();
  return (
    <Choice
      label="Rows"
      tone={tone}
      value={design.items?.[name]?.per}
      options={SCOPES}
      onChange={(per) => edit((draft) => Object.assign(draft.items?.[name] as ItemSettings, { per }))}
    />
  );
}

export function Users() {
  const { design, edit } = useEditor();
  const requests = design.flows.filter(({ on }) => on === 'request').map(({ name }) => name);
  const [first] = requests;
  const { users = [] } = design;
  if (!first && users.length === 0) return null;
  return (
    <Section title="Users">
      {[...users.entries()].map(([index, { name, asks, value = 1, retries, insists }]) => {
        const update = (changes: Partial<User>) =>
          edit((draft) => Object.assign(draft.users?.[index] as User, changes));
        return (
          <Row key={index} removeLabel={`Remove ${name}`} onRemove={(draft) => draft.users?.splice(index, 1)}>
            <OwnName label="User" kind="user" value={name} />
            sends
            <Choice
              label="Request"
              value={asks}
              options={toOptions(requests)}
              onChange={(flow) => update({ asks: flow })}
            />
            with the value
            <Choice
              label="Value"
              value={value}
              options={listConstantOptions(design, value)}
              textOptions={[createConstantEntry((text) => update({ value: text }))]}
              onChange={(other) => update({ value: other })}
            />
            and
            <Choice
              label="Retries"
              value={{ retries, insists: (retries && insists) || undefined }}
              options={RETRIES}
              onChange={update}
            />
          </Row>
        );
      })}
      {first && (
        <Button
          variant="quiet"
          icon={<PlusIcon size={16} />}
          onClick={() => edit((draft) => addUser(draft, first))}
        >
          {users.length === 1 ? 'Add a user at the same time' : 'Add a user'}
        </Button>
      )}
    </Section>
  );
}

export function Items() {
  const { design, edit } = useEditor();
  const items = Object.entries(design.items ?? {});
  if (items.length === 0) return null;
  const unused = listUnusedItems(design);
  return (
    <Section title="Items">
      {[...items.entries()].map(([index, [name, item]]) => {
        const assign = (draft: Draft<Design>, changes: Partial<ItemSettings>) =>
          Object.assign(draft.items?.[name] as ItemSettings, changes);
        const update = (changes: Partial<ItemSettings>) => edit((draft) => assign(draft, changes));
        return (
          <Row
            key={index}
            removeLabel={`Remove the item “${name}”`}
            onRemove={unused.includes(name) ? (draft) => delete draft.items?.[name] : undefined}
          >
            <OwnName label="Item" kind="item" value={name} />
            in
            <PartChoice
              label="Store"
              kinds={['database', 'cache']}
              value={item.in}
              onPick={(draft, store) => assign(draft, { in: store })}
            />
            is
            <ScopeChoice name={name} />
            at first
            <Choice
              label="First value"
              value={item.start}
              options={[{ value: undefined, label: 'missing' }, ...listConstantOptions(design, item.start)]}
              textOptions={[createConstantEntry((start) => update({ start }))]}
              onChange={(start) => update({ start })}
            />
            <Choice
              label="In endings"
              tone={item.ignored ? undefined : 'default'}
              value={item.ignored || undefined}
              options={[
                { value: undefined, label: 'checked', hint: 'its final value is part of each ending' },
                { value: true, label: 'ignored', hint: 'its final value doesn’t matter' },
              ]}
              onChange={(ignored) => update({ ignored })}
            />
            {unused.includes(name) && <span className={styles.options}>No card uses it</span>}
          </Row>
        );
      })}
    </Section>
  );
}

const toggle = <Entry,>(list: readonly Entry[], entry: Entry): Entry[] =>
  list.includes(entry) ? list.filter((other) => other !== entry) : [...list, entry];

export function Failures() {
  const { design, edit } = useEditor();
  const { without = [], reliable = [] } = design;
  const items = FAILURE_KINDS.map((kind) => ({
    id: kind,
    label: capitalize(kind),
    checked: !without.includes(kind),
    onSelect: () =>
      edit((draft) => {
        draft.without = toggle(without, kind);
      }),
  }));
  const parts = Object.keys(design.parts).map((part) => ({
    id: part,
    label: `${part} can fail`,
    checked: !reliable.includes(part),
    onSelect: () =>
      edit((draft) => {
        draft.reliable = toggle(reliable, part);
      }),
  }));
  return (
    <Section title="Failures">
      <Menu
        label={without.length > 0 ? `All kinds but ${formatList([...new Set(without)])}` : 'All kinds'}
        variant="quiet"
        icon={<ChevronDownIcon size={16} />}
        items={items}
      />
      <Menu
        label={
          reliable.length > 0 ? `All parts but ${formatList([...new Set(reliable)])}` : 'All parts can fail'
        }
        variant="quiet"
        icon={<ChevronDownIcon size={16} />}
        items={parts}
      />
    </Section>
  );
}
