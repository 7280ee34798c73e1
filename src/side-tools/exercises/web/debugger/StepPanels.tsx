/** The debugger's panels: what happens in the run, and each node's state at the cursor. */

import { type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { InlineCode } from '#/web/question/InlineCode';
import { cx, getPanelProps, Tabs } from '#/web/ui';
import type { DebugStep, DebugTrace } from '../../model/debugger/debug-trace';
import { formatStepTime } from '../../model/debugger/format-step-time';
import type { Exercise } from '../../model/exercise';
import { ComparisonTables } from './ComparisonTables';
import styles from './Debugger.module.css';
import { getWindow, hasConflict, isFault } from './trace-queries';
import { ValueTable } from './ValueTable';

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

const MAX_MESSAGES_WITHOUT_FILTER = 20;
/** The summary lists lost messages, unless they would bury the rest. */
const MAX_LISTED_LOSSES = 5;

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

/** A long time may wrap, but not between a number and its unit. */
const formatWrappingTime = (us: number) => formatStepTime(us).replace(/(\d) /g, '$1\u00a0');

function StepList({
  trace,
  stops,
  cursor,
  getName,
  onSeek,
  list,
  filter,
}: Props & { list: keyof typeof LISTS; filter: string }) {
  const { steps, messages } = trace;
  const { types, empty } = LISTS[list];
  const rows = useMemo(() => {
    const losses = stops.filter((index) => steps[index]?.type === 'loss');
    return stops.filter((index) => {
      const step = steps[index] as DebugStep;
      const message = messages[step.message ?? -1];
      if (message && !`${message.kind} ${message.body}`.toLowerCase().includes(filter.trim().toLowerCase()))
        return false;
      if (step.type === 'violation' && steps[index - 1]?.type === 'error') return false;
      if (step.type === 'start') return step.at > 0 && list !== 'console';
      if (step.type === 'loss')
        return list === 'summary' && (step.isScheduled || losses.length <= MAX_LISTED_LOSSES);
      return types.includes(step.type);
    });
  }, [stops, steps, messages, types, list, filter]);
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
        <InlineCode text={filter ? 'No message matches the filter.' : empty} />
      </p>
    );

  function describe(step: DebugStep): [content: ReactNode, aside: string] {
    const line = step.lines[0] && !isFault(step) ? `line ${step.lines.slice(0, 2).join(' ← ')}` : '';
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
              <span className={styles.time}>{formatWrappingTime(step.at)}</span>
              <span>{content}</span>
              <span className={styles.aside}>{aside}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** @param children Options, beside the tabs. */
export function StepPanels({ children, ...props }: Props & { children: ReactNode }) {
  const id = useId();
  const { comparison } = props.trace;
  const tabs = comparison ? [{ value: 'comparison', label: comparison.label } as const, ...TABS] : TABS;
  const [tab, setTab] = useState<(typeof tabs)[number]['value']>(() =>
    comparison && hasConflict(comparison) ? 'comparison' : 'summary',
  );
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const [filter, setFilter] = useState('');
  const hasFilter = tab === 'messages' && props.trace.messages.length > MAX_MESSAGES_WITHOUT_FILTER;
  const renderPanel = () => {
    if (tab === 'comparison')
      return (
        comparison && <ComparisonTables comparison={comparison} cursor={props.cursor} onSeek={props.onSeek} />
      );
    if (tab === 'variables' || tab === 'disk')
      return <ValueTable {...props} store={tab} expanded={expanded} onExpand={setExpanded} />;
    return <StepList {...props} list={tab} filter={tab === 'messages' ? filter : ''} />;
  };
  return (
    <div className={styles.panels}>
      <div className={styles.tabRow}>
        <Tabs
          id={id}
          label="Details of the run"
          className={styles.tabs}
          tabs={tabs}
          value={tab}
          onChange={setTab}
        />
        {children}
      </div>
      {hasFilter && (
        <input
          type="search"
          className={styles.filter}
          aria-label="Filter the messages"
          placeholder="Filter by kind or body"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <div key={tab} {...getPanelProps(id, tab, tab)} className={styles.panel} tabIndex={0}>
        {renderPanel()}
        {tab === 'summary' && (
          <p className={styles.hint}>
            To go to a line’s next effect, click its number in the editor, or press Alt + Enter on the line.
          </p>
        )}
      </div>
    </div>
  );
}
