/**
 * Shows the details of the selected node, link, message or entry. In a narrow window it shows a summary, with
 * a button that opens the details in a bottom sheet.
 */

import { useState } from 'react';
import type { Selection } from '#/player';
import type { Scenario } from '#/scenario/schema/scenario';
import { type Entry, getEntry, type MessageView, type NodeId, type NodeView, type View } from '#/sim';
import { BottomSheet, Button, cx } from '#/ui';
import { capitalize, formatMessage, formatNode } from '../../format/names';
import { useRun, useRunState, useView } from '../../run';
import { EntryPanel, LinkPanel, MessagePanel, NodePanel } from './detail-panels';
import styles from './Inspector.module.css';

type Subject =
  | { readonly on: 'node'; readonly node: NodeView }
  | { readonly on: 'link'; readonly a: NodeId; readonly b: NodeId }
  | { readonly on: 'message'; readonly message: MessageView }
  | { readonly on: 'entry'; readonly entry: Entry };

/** Resolves a selection at the cursor. Returns null if the selected item doesn't exist there. */
function resolveSelection(selection: Selection, view: View, trace: readonly Entry[]): Subject | null {
  switch (selection?.on) {
    case 'node': {
      const node = view.nodes.find((n) => n.id === selection.id);
      return node ? { on: 'node', node } : null;
    }
    case 'link':
      return { on: 'link', a: selection.link.from, b: selection.link.to };
    case 'message': {
      const message = view.messages.find((m) => m.entry === selection.entry);
      if (message) return { on: 'message', message };
      // The message is no longer in flight, so show the entry that sent it.
      const entry = getEntry(trace, selection.entry);
      return entry ? { on: 'entry', entry } : null;
    }
    case 'entry': {
      const entry = getEntry(trace, selection.id);
      return entry ? { on: 'entry', entry } : null;
    }
    default:
      return null;
  }
}

function getSubjectName(subject: Subject, scenario: Scenario): string {
  switch (subject.on) {
    case 'node':
      return formatNode(scenario, subject.node.id);
    case 'link':
      return `Link ${formatNode(scenario, subject.a)}–${formatNode(scenario, subject.b)}`;
    case 'message':
      return capitalize(formatMessage(scenario, subject.message));
    case 'entry':
      return 'What happened';
  }
}

/** Returns a short status for the narrow layout, or an empty string. */
function getSubjectStatus(subject: Subject): string {
  switch (subject.on) {
    case 'node':
      return subject.node.label;
    case 'link':
      return '';
    case 'message':
      return subject.message.status;
    case 'entry':
      return '';
  }
}

export interface InspectorProps {
  className?: string | undefined;
}

function DetailPanel({ subject, view }: { subject: Subject; view: View }) {
  switch (subject.on) {
    case 'node':
      return <NodePanel key={subject.node.id} node={subject.node} view={view} />;
    case 'link':
      return <LinkPanel a={subject.a} b={subject.b} view={view} />;
    case 'message':
      return <MessagePanel message={subject.message} />;
    case 'entry':
      return <EntryPanel entry={subject.entry} />;
  }
}

function Summary({
  subject,
  scenario,
  onOpen,
}: {
  subject: Subject;
  scenario: Scenario;
  onOpen: () => void;
}) {
  const status = getSubjectStatus(subject);
  return (
    <div className={styles.narrowSummary}>
      <p>
        <b>{getSubjectName(subject, scenario)}</b>
        {status && `: ${status}`}
      </p>
      <Button aria-haspopup="dialog" onClick={onOpen}>
        Look inside
      </Button>
    </div>
  );
}

export function Inspector({ className }: InspectorProps) {
  const run = useRun();
  const view = useView();
  const selection = useRunState((s) => s.selection);
  const [isSheetOpen, setSheetOpen] = useState(false);
  const subject = resolveSelection(selection, view, run.trace());
  const { scenario } = run;
  if (!subject) {
    return (
      // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
      <section role="group" className={cx(styles.inspector, className)} aria-label="Inspector">
        <p className={styles.hint}>Choose a node, a link or a message to look inside it.</p>
      </section>
    );
  }
  const name = getSubjectName(subject, scenario);
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <section role="group" className={cx(styles.inspector, className)} aria-label={`Inspector: ${name}`}>
      <div className={styles.wideLayout}>
        <p className={styles.title}>{name}</p>
        <DetailPanel subject={subject} view={view} />
      </div>
      <Summary subject={subject} scenario={scenario} onOpen={() => setSheetOpen(true)} />
      <BottomSheet open={isSheetOpen} onClose={() => setSheetOpen(false)} title={name}>
        <div className={styles.panel}>
          <DetailPanel subject={subject} view={view} />
        </div>
      </BottomSheet>
    </section>
  );
}
