import { BREAKER_RULE, BUDGET_RULE } from '#/course/system/assumptions';
import { changeCall, removeCall } from '#/course/system/edit';
import { type Call, getPart, listFallbacks, type System } from '#/course/system/system';
import { formatList } from '#/engine/text';
import { Button, ButtonRow, Checkbox, Select, Switch } from '#/web/ui';
import { RetriesField, SettingField } from './fields';
import styles from './Rail.module.css';

interface CallSettingsProps {
  system: System;
  call: Call;
  /** What an example's calls are for is fixed. */
  isExample: boolean;
  /** Leaves out all but the first fields, so that the click that opens the panel has less to render and lay out. */
  isOpening: boolean;
  onEdit: (system: System) => void;
  onCut: () => void;
}

const EFFECT_OPTIONS = [
  { value: 'reads', label: 'Only reads' },
  { value: 'changes', label: 'Changes data' },
  { value: 'keyed', label: 'Changes data, with an idempotency key' },
] as const;

function FurtherSettings({ system, call, isExample, onEdit, onCut }: CallSettingsProps) {
  const change = (settings: Partial<Call>) => onEdit(changeCall(system, call.id, settings));
  const isDelivery = getPart(system, call.from).type === 'queue';
  const fallbacks = formatList(listFallbacks(system, call.to).map(({ to }) => getPart(system, to).name));
  const failureOptions = [
    { value: 'required', label: 'Required: the request fails' },
    {
      value: 'optional',
      label: fallbacks ? `Optional: ask ${fallbacks} instead` : 'Optional: go on without it',
    },
  ];

  return (
    <>
      {!isDelivery && (
        <>
          <RetriesField value={call.retries} onChange={(retries) => change({ retries })} />
          {call.retries > 0 && (
            <Switch
              label="Retry budget"
              hint={BUDGET_RULE}
              checked={call.hasBudget}
              onChange={(hasBudget) => change({ hasBudget })}
            />
          )}
          <Switch
            label="Circuit breaker"
            hint={BREAKER_RULE}
            checked={call.hasBreaker}
            onChange={(hasBreaker) => change({ hasBreaker })}
          />
        </>
      )}
      {!isExample && (
        <>
          {!isDelivery && (
            <Select
              label="If the call fails"
              value={call.isOptional ? 'optional' : 'required'}
              options={failureOptions}
              onChange={(value) => change({ isOptional: value === 'optional' })}
            />
          )}
          <Select
            label="What it does"
            value={call.effect}
            options={EFFECT_OPTIONS}
            onChange={(effect) => change({ effect })}
          />
          {(system.kinds.length > 1 || call.skips.length > 0) && (
            <fieldset className={styles.kinds}>
              <legend>Made for</legend>
              {system.kinds.map(({ id, name }) => (
                <Checkbox
                  key={id}
                  label={name}
                  checked={!call.skips.includes(id)}
                  onChange={(isMade) =>
                    change({
                      skips: isMade ? call.skips.filter((other) => other !== id) : [...call.skips, id],
                    })
                  }
                />
              ))}
            </fieldset>
          )}
        </>
      )}
      <ButtonRow>
        <Button variant="quiet" onClick={onCut}>
          Cut this link
        </Button>
        {!isExample && (
          <Button variant="quiet" onClick={() => onEdit(removeCall(system, call.id))}>
            Remove this call
          </Button>
        )}
      </ButtonRow>
    </>
  );
}

export function CallSettings(props: CallSettingsProps) {
  const { system, call, isExample, isOpening, onEdit } = props;
  const change = (settings: Partial<Call>) => onEdit(changeCall(system, call.id, settings));
  const isDelivery = getPart(system, call.from).type === 'queue';
  const kinds = system.kinds.filter(({ id }) => !call.skips.includes(id)).map(({ name }) => name);

  return (
    <div className={styles.form}>
      {isExample && !isDelivery && (
        <p className={styles.note}>
          This call is {call.isOptional ? 'optional' : 'required'}
          {kinds.length < system.kinds.length && `, and only ${formatList(kinds)} makes it`}.
        </p>
      )}
      {getPart(system, call.from).type === 'cache' && (
        <p className={styles.note}>
          The cache’s caller makes this call when it gets no entry from the cache.
        </p>
      )}
      <div className={styles.pair}>
        <SettingField
          label="Timeout (ms)"
          setting="timeoutMs"
          value={call.timeoutMs}
          onCommit={(timeoutMs) => change({ timeoutMs })}
        />
        <SettingField
          label={isDelivery ? 'Messages at a time' : 'Bulkhead (calls)'}
          setting="bulkhead"
          value={call.bulkhead}
          onCommit={(bulkhead) => change({ bulkhead })}
        />
      </div>
      <p className={styles.note}>
        {isDelivery
          ? 'A message that isn’t confirmed within the timeout is delivered again. Each replica takes at most this many messages at a time. 0 means one for each of its workers.'
          : 'A bulkhead limits how many of these calls can wait at the same time. Further calls fail at once. 0 means no limit.'}
      </p>
      {!isOpening && <FurtherSettings {...props} />}
    </div>
  );
}
