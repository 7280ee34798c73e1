/** What the scene oracles ask of a raw history. A node is given by its id or label, and defaults to any node. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, HistoryEvent, Json, Micros, View } from '#/engine/sim';

/** Reads "A, B and C". */
export const splitList = (text: string): string[] => text.split(/, | and | or /);

/** Whether a duration such as "1,200 ms" or "2.5 s" is right, give or take one in its last digit. */
export function isAbout(text: string, actualUs: Micros): boolean {
  const [amount = '', unit = ''] = text.replace(',', '').split(/\s/);
  const unitUs = { ms: 1e3, s: 1e6, min: 6e7 }[unit] ?? Number.NaN;
  return Math.abs(Number(amount) - actualUs / unitUs) <= (unit === 'ms' ? 1 : 0.1);
}

export function createRunQueries(nodes: Scenario['nodes'], history: readonly HistoryEvent[], view: View) {
  /** @throws If no node has this name. */
  function getId(name: string): string {
    const node = nodes.find(({ id, label }) =>
      [id, label].some((own) => own?.toLowerCase() === name.toLowerCase()),
    );
    if (!node) throw new Error(`The stage names “${name}”, which is no node.`);
    return node.id;
  }
  function getEvents(name?: string): readonly HistoryEvent[] {
    const id = name && getId(name);
    return id ? history.filter(({ node }) => node === id) : history;
  }
  /** Returns the disk writes and recorded effects with a key. */
  const getEffects = <Value = Json>(key: string, name?: string) =>
    getEvents(name).flatMap((item) => {
      const place = { node: String(item.node), at: item.at, event: item.event };
      if (item.type === 'persisted' && item.key === key) return { ...place, value: item.value as Value };
      if (item.type !== 'recorded' || item.record.kind !== 'effect' || item.record.name !== key) return [];
      return { ...place, value: item.record.value as Value };
    });
  /** Returns the links that touch all of these nodes, at the end of the run. */
  const getLinks = (...names: string[]) =>
    view.links.filter(({ from, to }) => names.map(getId).every((id) => id === from || id === to));
  const getStatus = (name: string) => view.nodes.find(({ id }) => id === getId(name))?.status;
  const getCompletions = (name?: string) =>
    getEvents(name).flatMap((item) => (item.type === 'completed' ? item : []));

  return {
    params: view.params,
    getId,
    getEffects,
    hasEffect: (key: string, name?: string) => getEffects(key, name).length > 0,
    isDown: (name: string) => getStatus(name) === 'crashed',
    isPaused: (name: string) => getStatus(name) === 'paused',
    isStopped: (name: string) => getStatus(name) !== 'running',
    isCut: (...names: string[]) => getLinks(...names).some(({ cut }) => cut),
    isLossy: (...names: string[]) => getLinks(...names).some(({ rules }) => rules.loss > 0),
    isDelayed: (...names: string[]) => getLinks(...names).some(({ rules }) => rules.delayUs > 0),
    hasCrashed: (name?: string) => getEvents(name).some(({ type }) => type === 'crashed'),
    hasLostDisk: (name?: string) =>
      getEvents(name).some((item) => item.type === 'crashed' && item.disk === 'lost'),
    hasCommand: (verb: Command['verb'], name?: string) =>
      history.some(
        (item) =>
          item.type === 'command' &&
          item.command.verb === verb &&
          (!name || JSON.stringify(item.command).includes(`"${getId(name)}"`)),
      ),
    hasError: (error: string) =>
      getCompletions().some(({ observation }) => observation.as === 'error' && observation.value === error),
    hasTimedOut: (name?: string) =>
      getCompletions(name).some(({ observation }) => observation.as === 'timeout'),
    /** Whether a call of this node failed, has no answer, or still waits to start, as at a paused node. */
    lacksAnswer(name?: string) {
      const count = (type: string) => getEvents(name).filter((item) => item.type === type).length;
      const answered = getCompletions(name).filter(({ outcome }) => outcome === 'ok').length;
      return Math.max(count('invoked'), count('queued')) > answered;
    },
  };
}

export type RunQueries = ReturnType<typeof createRunQueries>;
