import { describe, expect, it, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { evaluateCheck } from '#/engine/scenario/evaluate-check';
import type { FinishedRun } from '#/engine/scenario/finished-run';
import { simulateFullRun } from '#/engine/scenario/full-run';
import { scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import serviceData from '#/protocols/service/scenarios/service';
import { nullTicker, Player } from '#/web/player';
import { prepareLesson } from '../prepare-lesson';
import { onRunEnd } from './on-run-end';

const { data, module } = await prepareLesson(neitherLesson);
const createPlayer = () => new Player({ scenario: data.scenario, module, ticker: nullTicker });
const seekToEnd = (player: Player) => player.seek(player.timeScale().end);

describe('onRunEnd', () => {
  it('fires once each time the end is reached', () => {
    const player = createPlayer();
    const listener = vi.fn();
    const unsubscribe = onRunEnd(player, listener);
    player.step();
    expect(listener).not.toHaveBeenCalled();
    seekToEnd(player);
    expect(listener).toHaveBeenCalledTimes(1);
    player.select(null);
    expect(listener).toHaveBeenCalledTimes(1);
    player.rewind();
    seekToEnd(player);
    expect(listener).toHaveBeenCalledTimes(2);
    unsubscribe();
    player.reset();
    seekToEnd(player);
    expect(listener).toHaveBeenCalledTimes(2);
  });

  it('does not fire while the playhead is being dragged', () => {
    const player = createPlayer();
    const listener = vi.fn();
    onRunEnd(player, listener);
    player.seek(data.scenario.stop.atUs, true);
    expect(listener).not.toHaveBeenCalled();
    player.endSeek();
    expect(listener).toHaveBeenCalledTimes(1);
  });
});

it('waits for the metrics of a load run, which match the verifier’s', async () => {
  const service = scenario.parse(serviceData);
  const serviceModule = await loadProtocol('service');
  const player = new Player({ scenario: service, module: serviceModule, ticker: nullTicker });
  const results: FinishedRun[] = [];
  onRunEnd(player, (run) => results.push(run));
  seekToEnd(player);
  expect(results).toEqual([]);
  await player.loadMetrics();
  await expect.poll(() => results).toHaveLength(1);
  const [run] = results as [FinishedRun];
  expect(run.metrics).toEqual(simulateFullRun(service, serviceModule).metrics);
  const to = service.stop.atUs;
  const createGoodputCheck = (atLeast: number) => ({ measure: 'goodput', from: 0, to, atLeast }) as const;
  expect(evaluateCheck(createGoodputCheck(13), run, service, serviceModule).holds).toBe(true);
  expect(evaluateCheck(createGoodputCheck(14), run, service, serviceModule).holds).toBe(false);
});
