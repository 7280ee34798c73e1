/** Sends requests at the playhead: any value in a cluster, and the scenario's own elsewhere. */

import { useState } from 'react';
import { type Cluster, findCluster } from '#/course/lab/cluster';
import { type DelayedCommand, getActionCommands } from '#/engine/scenario/action-commands';
import { nodeId } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { createFaultTiming } from '#/web/puzzle/live/create-fault-timing';
import type { LiveRun } from '#/web/puzzle/live/use-live-run';
import { Button, Select, TextField } from '#/web/ui';
import { addCommand } from './create-lab-editor';
import styles from './LabPanel.module.css';

/** Longer values don't fit in log cells, message labels and result sentences. */
const MAX_VALUE_LENGTH = 8;

function send(run: LiveRun, commands: readonly DelayedCommand[]): void {
  const atUs = createFaultTiming(run.playedTry).getNow();
  let moves = run.edits.committedMoves;
  let resumeUs = atUs;
  for (const { afterUs, command } of commands) {
    const [added, addedUs] = addCommand(run.system, moves, { at: atUs + afterUs, command });
    moves = added;
    if (afterUs === 0) resumeUs = addedUs;
  }
  run.actions.change(moves, resumeUs);
}

function RequestForm({ run, cluster: { clientRole, update, canRead } }: { run: LiveRun; cluster: Cluster }) {
  const clients = run.system.scenario.nodes.filter(({ role }) => role === clientRole);
  // Alice has sent the scenario's first request, so Bob is the one who can compete with it.
  const [client, setClient] = useState<string>(clients.at(-1)?.id ?? '');
  const [value, setValue] = useState('blue');
  const invoke = (op: { f: string; value?: string }) =>
    send(run, [{ afterUs: 0, command: { verb: 'invoke', node: nodeId(client), op } }]);
  return (
    <form
      className={styles.requests}
      aria-label="Send a request"
      onSubmit={(event) => {
        event.preventDefault();
        invoke({ f: update, value: value.trim() });
      }}
    >
      <Select
        label="Client"
        value={client}
        options={clients.map(({ id, label }) => ({ value: id as string, label: label ?? id }))}
        onChange={setClient}
      />
      <TextField
        label="Value"
        value={value}
        onChange={setValue}
        maxLength={MAX_VALUE_LENGTH}
        required
        pattern=".*\S.*"
        autoComplete="off"
        autoCapitalize="off"
      />
      <Button type="submit">{capitalize(update)}</Button>
      {canRead && <Button onClick={() => invoke({ f: 'read' })}>Read</Button>}
    </form>
  );
}

export function Requests({ run }: { run: LiveRun }) {
  const { name, actions } = run.system.scenario;
  const cluster = findCluster(name);
  if (cluster) return <RequestForm run={run} cluster={cluster} />;
  const offered = actions.filter(
    ({ command }) => command && ['invoke', 'set', 'clock'].includes(command.verb),
  );
  if (offered.length === 0) return null;
  return (
    <div className={styles.requests}>
      {offered.map((action) => (
        <Button key={action.id} onClick={() => send(run, getActionCommands(action))}>
          {action.label}
        </Button>
      ))}
    </div>
  );
}
