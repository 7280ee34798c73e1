import { describe, expect, it } from 'vitest';
import { formatCommand, getCommandNames } from '#/engine/presentation/format-command';
import { createFormatContext } from '#/engine/presentation/labels';
import { type Command, describeCommand, getCommandRole } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario, scenarioNames } from '../scenarios.fixture';

async function loadContext(name: string) {
  const scenario = await loadScenario(name);
  return createFormatContext(scenario, await loadProtocol(scenario.protocol));
}

const context = await loadContext('retries');
const links = [{ from: 'phones', to: 'service' }];
const message = { ...links[0], kind: 'request', nth: 1, copy: 1 };
const node = 'service';

describe('faults and repairs', () => {
  const describeFields = (command: object) => ({
    ...describeCommand(command as Command, getCommandNames(context)),
    isRepair: getCommandRole(command as Command) === 'repair',
  });

  it.each([
    [{ verb: 'delay', message, byUs: 20_000 }, 'delay connect 1, copy 2 from phones to service by 20 ms'],
    [
      { verb: 'crash', node, disk: 'lost', afterEffect: 3, on: 'request' },
      'crash service after its third effect on the next connect, disk lost',
    ],
    [{ verb: 'rule', links, rules: { loss: 1 } }, 'loss 100 % on phones→service'],
    [{ verb: 'slow', node, factor: 3 }, 'make service 3× slower'],
    [{ verb: 'clock', node, driftPpm: 500 }, 'make the clock of service run 0.05 % fast'],
    [{ verb: 'clock', node, offsetUs: -40_000 }, 'set the clock of service 40 ms slow'],
    [{ verb: 'clock', node, stepUs: 12_000, driftPpm: 0 }, 'step the clock of service 12 ms forward'],
  ])('words %j as a fault', (command, action) => {
    expect(describeFields(command)).toMatchObject({ action, isRepair: false });
  });

  it.each([
    [{ verb: 'clock', node, offsetUs: -300, driftPpm: 0 }, 'the clock of service is corrected'],
    [{ verb: 'clock', node, offsetUs: 0 }, 'the clock of service is corrected'],
    [{ verb: 'clock', node, driftPpm: 0 }, 'the clock of service runs at the right speed'],
    [{ verb: 'slow', node, factor: 1 }, 'service runs at full speed again'],
    [
      { verb: 'rule', links, rules: { loss: 0 } },
      'messages on the link from phones to service are no longer lost',
    ],
  ])('words %j as a repair', (command, effect) => {
    const wording = describeFields(command);
    expect(wording).toMatchObject({ effect, isRepair: true });
    expect(wording.action).not.toMatch(/\d/);
  });
});

describe('settings', () => {
  it.each([
    ['retries', 'rejectsAll', true, 'start “Service down”'],
    ['retries', 'rejectsAll', false, 'end “Service down”'],
    ['retries', 'backoffBaseUs', 1_500_000, 'set first wait to 1.5 s'],
    ['retries', 'workUs', 1, 'change a setting'],
    ['cascading', 'slowdown', 3, 'set database slower to 3×'],
    ['cascading', 'slowdown', 1, 'end “Database slower”'],
    ['cascading', 'rejectsAll', true, 'reject every call for 5 seconds'],
    ['cascading', 'rejectsAll', false, 'end “Reject every call for 5 seconds”'],
  ])('in %s, words %s = %s by its label', async (name, param, value, text) => {
    expect(formatCommand({ verb: 'set', param, value }, await loadContext(name))).toBe(text);
  });

  it('finds a label for every setting in a scenario’s script and buttons', async () => {
    const texts = (await Promise.all(scenarioNames.map(loadContext))).flatMap((each) => {
      const { name, script = [], actions } = each.scenario;
      return [...script, ...actions, ...actions.flatMap(({ followUps = [] }) => followUps)]
        .flatMap((item) => Object.values(item) as (Command | undefined)[])
        .flatMap((field) => (field?.verb === 'set' ? `${name}: ${formatCommand(field, each)}` : []));
    });
    expect(texts.length).toBeGreaterThan(10);
    expect(texts.filter((text) => /change a setting|[a-z][A-Z]|\b(true|false)\b/.test(text))).toEqual([]);
  });
});
