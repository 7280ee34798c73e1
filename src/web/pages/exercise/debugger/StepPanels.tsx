/** The debugger's panels: what happens in the run, and each node's state at the cursor. */

import { type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import type { DebugStep, DebugTrace } from '#/course/exercises/debugger/debug-trace';
import type { Exercise } from '#/course/exercises/exercise';
import { RESERVED_PREFIX } from '#/course/exercises/sandbox/effects';
import { formatTime } from '#/web/figure';
import { InlineCode } from '#/web/pages/lesson/questions/InlineCode';
import { cx, getPanelProps, Tabs } from '#/web/ui';
import styles from './Debugger.module.css';
import { findConstants, getValues, getWindow, isFault, type NamedValue } from './trace-queries';

interface Props {
  trace: DebugTrace;
  /** The indexes of the steps that aren't folded. */
  stops: readonly number[];
  nodes: Exercise['nodes'];
  cursor: number;
  getName: (node: string) => string;
  onSeek: (index: number) => void;
}

const TABS = [
  { value: 'summary', label: 'Summary' },
  { value: 'messages', label: 'Messages' },
  { value: 'variables', label: 'Variables' },
  { value: 'disk', label: 'Disks' },
  { value: 'console', label: 'Console' },
] as const;

const FAULT_TYPES = ['crash', 'fault', 'repair', 'error', 'violation'] as const;

const LISTS: Record<
  'summary' | 'messages' | 'console',
  { types: readonly DebugStep['type'][]; empty: string }
> = {
  summary: {
    types: ['call', 'answer', 'output', ...FAULT_TYPES],
    empty: 'This run has no call, output or fault.',
  },
  messages: { types: ['send', ...FAULT_TYPES], empty: 'No message is sent in this run.' },
  console: { types: ['log'], empty: 'Lines from `console.log` appear here.' },
};

/** Moves the focus between the rows of a list, which is a single tab stop. */
const ROW_OFFSETS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

function StepList({ trace, stops, cursor, getName, onSeek, list }: Props & { list: keyof typeof LISTS }) {
  const { steps, messages } = trace;
  const { types, empty } = LISTS[list];
  const rows = useMemo(
    () => stops.filter((index) => types.includes((steps[index] as DebugStep).type)),
    [stops, steps, types],
  );
  // While a message arrives, its row is the current one.
  const sentIn = list === 'messages' ? messages[steps[cursor]?.message ?? -1]?.sentIn : undefined;
  const position = rows.findLastIndex((index) => index <= (sentIn ?? cursor));
  const current = rows[position];
  const listRef = useRef<HTMLOListElement>(null);

  // biome-ignore lint/correctness/useExhaustiveDependencies: follows the current row.
  useEffect(() => {
    const row = listRef.current?.querySelector<HTMLElement>('[aria-current]');
    const panel = listRef.current?.parentElement;
    if (!row || !panel) return;
    if (listRef.current?.contains(document.activeElement)) row.focus({ preventScroll: true });
    // `scrollIntoView` would also scroll the page.
    const offset = row.offsetTop - panel.scrollTop;
    if (offset < 0 || offset + row.offsetHeight > panel.clientHeight)
      panel.scrollTop = row.offsetTop - (panel.clientHeight - row.offsetHeight) / 2;
  }, [current]);

  if (rows.length === 0)
    return (
      <p className={styles.empty}>
        <InlineCode text={empty} />
      </p>
    );

  function describe(step: DebugStep): [content: ReactNode, aside: string] {
    const line = step.lines[0] && !isFault(step) ? `line ${step.lines[0]}` : '';
    const message = step.type === 'send' ? messages[step.message ?? -1] : undefined;
    if (step.logged !== undefined && step.node)
      return [
        <>
          <span className={styles.route}>{getName(step.node)}</span> <code translate="no">{step.logged}</code>
        </>,
        line,
      ];
    if (!message) return [<InlineCode key="text" text={step.text} />, line];
    const content = (
      <>
        <span className={styles.route}>
          {getName(message.from)} → {getName(message.to)}
        </span>{' '}
        <code translate="no">
          <b>{message.kind}</b> {message.body}
        </code>
      </>
    );
    return [content, message.fate === 'delivered' ? line : message.fate];
  }

  return (
    <ol ref={listRef} className={styles.rows}>
      {getWindow(rows, position).map((index) => {
        const step = steps[index] as DebugStep;
        const [content, aside] = describe(step);
        return (
          <li key={index}>
            <button
              type="button"
              className={cx(styles.row, index > cursor && styles.later)}
              data-type={step.type}
              aria-current={index === current ? 'step' : undefined}
              tabIndex={index === (current ?? rows[0]) ? 0 : -1}
              onClick={() => onSeek(index)}
              onKeyDown={(event) => {
                const offset = ROW_OFFSETS[event.key];
                const next = offset && rows[rows.indexOf(index) + offset];
                if (next === undefined) return;
                event.preventDefault();
                onSeek(next);
              }}
            >
              <span className={styles.time}>{formatTime(Math.round(step.at / 1000) * 1000)}</span>
              <span>{content}</span>
              <span className={styles.aside}>{aside}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

function Value({ value: { summary, items } }: Pick<NamedValue, 'value'>) {
  if (!items?.length || summary.length < 40) return <code>{summary}</code>;
  return (
    <details>
      <summary>
        <code>{summary}</code>
      </summary>
      <pre>{items.join('\n')}</pre>
    </details>
  );
}

function NodeValues({ trace, nodes, cursor, onSeek, store }: Props & { store: 'variables' | 'disk' }) {
  const hasValues = useMemo(
    () =>
      new Set(trace.steps.flatMap((step) => (Object.keys(step[store] ?? {}).length > 0 ? step.node : []))),
    [trace, store],
  );
  const constants = useMemo(() => findConstants(trace, store), [trace, store]);
  if (hasValues.size === 0)
    return (
      <p className={styles.empty}>
        {store === 'disk' ? 'No node saves anything in this run.' : 'The code has no top-level variables.'}
      </p>
    );
  return (
    <>
      <div className={styles.nodes}>
        {nodes
          .filter(({ id }) => hasValues.has(id))
          .map(({ id, label }) => {
            const values = getValues(trace, cursor, id, store).toSorted(
              (a, b) => Number(constants.has(a.name)) - Number(constants.has(b.name)),
            );
            const isDown =
              trace.steps.findLast(
                (step, i) => i <= cursor && step.node === id && ['crash', 'start'].includes(step.type),
              )?.type === 'crash';
            return (
              <section
                key={id}
                aria-label={label}
                data-current={trace.steps[cursor]?.node === id || undefined}
              >
                <h3>
                  {label} {isDown && <span className={styles.aside}>is down</span>}
                </h3>
                {values.length === 0 && <p className={styles.aside}>Empty</p>}
                <dl translate="no">
                  {values.map(({ name, value, changedIn }) => (
                    <div key={name} data-changed={changedIn === cursor || undefined}>
                      <dt>
                        <button type="button" title="Go to its last change" onClick={() => onSeek(changedIn)}>
                          {name.startsWith(RESERVED_PREFIX) ? (
                            <i>{name.slice(RESERVED_PREFIX.length)}</i>
                          ) : (
                            name
                          )}
                        </button>
                      </dt>
                      <dd>
                        <Value value={value} />
                      </dd>
                    </div>
                  ))}
                </dl>
              </section>
            );
          })}
      </div>
      <p className={styles.hint}>Click a name to go to its last change.</p>
    </>
  );
}

/** @param children Options, beside the tabs. */
export function StepPanels({ children, ...props }: Props & { children: ReactNode }) {
  const id = useId();
  const [tab, setTab] = useState<(typeof TABS)[number]['value']>('summary');
  return (
    <div className={styles.panels}>
      <div className={styles.tabRow}>
        <Tabs
          id={id}
          label="Details of the run"
          className={styles.tabs}
          tabs={TABS}
          value={tab}
          onChange={setTab}
        />
        {children}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <div key={tab} {...getPanelProps(id, tab, tab)} className={styles.panel} tabIndex={0}>
        {tab === 'variables' || tab === 'disk' ? (
          <NodeValues {...props} store={tab} />
        ) : (
          <StepList {...props} list={tab} />
        )}
      </div>
    </div>
  );
}
