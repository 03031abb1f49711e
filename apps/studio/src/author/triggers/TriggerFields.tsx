/** The fields of a trigger's form, by kind. */
import { listDags, listFunctions } from '@stormglass/client';
import { type TriggerDetail, triggerMethods } from '@stormglass/contract';
import { type ChangeCause, changeCauses } from '@stormglass/core';
import { useId } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { levelChoices } from '../objective/level-choices.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { KeyChips } from './KeyChips.tsx';
import { Row } from './Row.tsx';
import type { FormErrors, TriggerForm } from './trigger-form.ts';
import { targetText } from './trigger-texts.ts';
import { useNow } from './use-triggers.ts';
import { useOwnFunctions } from '../../base/blocks/use-block-functions.ts';
import page from '../../base/page/Page.module.css';
import styles from './Triggers.module.css';

const ON_4XX = [
  { id: 'roll-back', label: 'Rolls the write back', setting: true },
  { id: 'commit', label: 'Keeps the write', setting: false },
  { id: 'fail', label: 'Fails the run', setting: undefined },
];

export interface FieldsProps {
  readonly form: TriggerForm;
  readonly errors: FormErrors;
  readonly saved: TriggerDetail | undefined;
  readonly change: (change: Partial<TriggerForm>) => void;
}

type TextName = {
  [Name in keyof TriggerForm]-?: string extends TriggerForm[Name] ? Name : never;
}[keyof TriggerForm];

interface TextProps extends FieldsProps {
  readonly name: TextName;
  readonly label: string;
  readonly hint?: string;
  readonly placeholder?: string;
  readonly autoFocus?: boolean;
}

export function Text({ form, errors, change, name, saved: _saved, ...rest }: TextProps) {
  return (
    <Field
      {...rest}
      isLabelHidden
      isMono
      isReadOnly={!useMayChange()}
      validationBehavior="aria"
      value={form[name]}
      error={errors[name]}
      onChange={(text) => change({ [name]: text })}
    />
  );
}

const TextRow = (props: TextProps) => (
  <Row title={props.label}>
    <Text {...props} />
  </Row>
);

const NO_TARGET = '-';

function useTargets() {
  const backend = useBackend();
  const dags = useRequest(['dags'], () => listDags(backend)).value ?? [];
  const functions =
    useOwnFunctions(useRequest(['functions'], () => listFunctions(backend)).value) ?? [];
  const targets = [
    ...dags.map(({ name }) => ({ kind: 'dag', name }) as const),
    ...functions.map(({ name }) => ({ kind: 'function', name }) as const),
  ];
  const choices = targets.map((target) => ({ id: targetText(target), label: targetText(target) }));
  return { choices, find: (id: string) => targets.find((target) => targetText(target) === id) };
}

export function TargetField({ form, errors, change }: FieldsProps) {
  const { choices, find } = useTargets();
  return (
    <Row title="Runs">
      <Select
        label="Runs"
        isLabelHidden
        isDisabled={!useMayChange()}
        choices={
          form.target ? choices : [{ id: NO_TARGET, label: 'Choose a DAG or function' }, ...choices]
        }
        value={form.target ? targetText(form.target) : NO_TARGET}
        onChange={(id) => change({ target: find(id) })}
      />
      {errors.target !== undefined && (
        <p role="alert" data-tone="danger">
          {errors.target}
        </p>
      )}
    </Row>
  );
}

const methodChoices = triggerMethods.map((id) => ({ id, label: id }));

export function RouteFields(props: FieldsProps) {
  return (
    <div className={styles['route']}>
      <Select
        label="Method"
        isLabelHidden
        isDisabled={!useMayChange()}
        choices={methodChoices}
        value={props.form.method}
        onChange={(method) => props.change({ method })}
      />
      <Text {...props} name="path" label="Path" placeholder="/orders/{id}" />
    </div>
  );
}

export function AddressFields(props: FieldsProps) {
  const { saved } = props;
  return (
    <>
      {saved?.url !== undefined && (
        <Row title="URL">
          <div className={styles['pair']}>
            <code className={styles['url']} data-testid="trigger-url">
              {saved.url}
            </code>
            <CopyButton text={saved.url} label="Copy" isLabelShown />
          </div>
        </Row>
      )}
      <Row title="Method, path">
        <RouteFields {...props} />
      </Row>
    </>
  );
}

const AUTH_WORDS = [
  ['none', 'Everybody'],
  ['api-key', 'Whoever has an API key'],
] as const;

export function AuthField({ form, saved, change }: FieldsProps) {
  const group = useId();
  const mayChange = useMayChange();
  return (
    <Row title="Who may call">
      <div role="radiogroup" aria-label="Who may call" className={styles['chips']}>
        {AUTH_WORDS.map(([auth, words]) => (
          <label key={auth} className={styles['option']}>
            <input
              type="radio"
              name={group}
              checked={form.auth === auth}
              disabled={!mayChange}
              onChange={() => change({ auth })}
            />
            {words}
          </label>
        ))}
      </div>
      {form.auth === 'api-key' && mayChange && saved && <KeyChips trigger={saved.name} />}
    </Row>
  );
}

export function CallerFields(props: FieldsProps) {
  const { form, change } = props;
  const mayChange = useMayChange();
  return (
    <>
      <TextRow
        {...props}
        name="origins"
        label="CORS origins"
        placeholder="https://shop.example, or *"
      />
      <TextRow
        {...props}
        name="idempotencyKey"
        label="Idempotency key"
        placeholder="the header, or such as request.body.id"
        hint="The same value sent again gets the first response, and nothing runs."
      />
      <Row title="Response">
        <label className={styles['option']}>
          <input
            type="checkbox"
            checked={form.stream === true}
            disabled={!mayChange}
            onChange={({ target }) =>
              change({ stream: target.checked || undefined, async: undefined })
            }
          />
          Stream it while the function runs
        </label>
        <label className={styles['option']}>
          <input
            type="checkbox"
            checked={form.async === true}
            disabled={!mayChange}
            onChange={({ target }) =>
              change({ async: target.checked || undefined, stream: undefined })
            }
          />
          Answer 202 immediately, and queue the run
        </label>
      </Row>
      <Row title="Error responses">
        <label className={styles['option']}>
          <input
            type="checkbox"
            checked={form.rollbackOn5xx !== false}
            disabled={!mayChange}
            onChange={({ target }) => change({ rollbackOn5xx: target.checked })}
          />
          Roll back on a 5xx response
        </label>
        <Select
          label="A 4xx response after a write"
          isDisabled={!mayChange}
          choices={ON_4XX}
          value={ON_4XX.find(({ setting }) => setting === form.rollbackOn4xx)?.id ?? 'fail'}
          onChange={(chosen) =>
            change({ rollbackOn4xx: ON_4XX.find(({ id }) => id === chosen)?.setting })
          }
        />
      </Row>
    </>
  );
}

const timingChoices = [
  { id: 'cron', label: 'By a cron expression' },
  { id: 'every', label: 'At an interval' },
  { id: 'at', label: 'Once' },
] as const;

function NextRun({ saved: { enabled, nextRunAt } }: { readonly saved: TriggerDetail }) {
  const now = useNow();
  const none = enabled ? 'None is left.' : 'None while it is switched off.';
  return (
    <Row title="Next run">
      <p data-testid="next-run">
        {nextRunAt === undefined ? none : `${dateTimeText(nextRunAt, now)}, your time`}
      </p>
    </Row>
  );
}

const DAY_NAMES = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

const dayChoices = [
  { id: '*', label: 'Every day' },
  { id: '1-5', label: 'Weekdays' },
  ...DAY_NAMES.map((name, at) => ({ id: `${(at + 1) % 7}`, label: `${name}s` })),
];

/** The usual cron expressions, for those who do not write them by heart. */
function DaysAndTime({ form, change }: FieldsProps) {
  const mayChange = useMayChange();
  const [, minute = '', hour = '', days] =
    /^([0-5]?\d) ([01]?\d|2[0-3]) \* \* (\*|1-5|[0-6])$/u.exec(form.cron.trim()) ?? [];
  if (days === undefined) return null;
  return (
    <Row title="Days, time">
      <div className={styles['days']}>
        <Select
          label="Days"
          isLabelHidden
          isDisabled={!mayChange}
          choices={dayChoices}
          value={days}
          onChange={(chosen) => change({ cron: `${minute} ${hour} * * ${chosen}` })}
        />
        <input
          type="time"
          aria-label="Time of day"
          disabled={!mayChange}
          value={`${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`}
          onChange={({ target }) => {
            const [hours, minutes] = target.value.split(':').map(Number);
            if (minutes !== undefined) change({ cron: `${minutes} ${hours} * * ${days}` });
          }}
        />
      </div>
    </Row>
  );
}

export function ScheduleFields(props: FieldsProps) {
  const { form, saved, change } = props;
  return (
    <>
      <Row title="When">
        <Select
          label="When"
          isLabelHidden
          isDisabled={!useMayChange()}
          choices={timingChoices}
          value={form.timing}
          onChange={(timing) => change({ timing })}
        />
      </Row>
      {form.timing === 'cron' && (
        <>
          <TextRow {...props} name="cron" label="Cron" hint="Minute, hour, day, month, weekday." />
          <DaysAndTime {...props} />
          <TextRow {...props} name="timezone" label="Time zone" placeholder="UTC" />
        </>
      )}
      {form.timing === 'every' && <TextRow {...props} name="everySeconds" label="Seconds apart" />}
      {form.timing === 'at' && (
        <TextRow
          {...props}
          name="at"
          label="Time"
          hint="ISO 8601. A time that has passed runs now."
        />
      )}
      {saved && <NextRun saved={saved} />}
    </>
  );
}

const changeChoices = [
  {
    id: 'newest',
    label: 'Only the newest state',
    description:
      'One run at a time for each key. Changes during a run are combined into one more run.',
  },
  {
    id: 'each',
    label: 'Each change',
    description: 'One run per change, in any order, with its cause and the previous value.',
  },
] as const;

const CAUSE_LABELS = { write: 'Put or merge', delete: 'Delete', expiry: 'Expiry' };

export function KeyFields(props: FieldsProps) {
  const { form, errors, change } = props;
  const { on } = form;
  const mayChange = useMayChange();
  const toggle = (cause: ChangeCause, isOn: boolean) =>
    change({ on: changeCauses.filter((other) => (other === cause ? isOn : on?.includes(other))) });
  return (
    <>
      <TextRow
        {...props}
        name="prefix"
        label="Key prefix"
        placeholder="order:"
        hint={
          form.prefix === ''
            ? 'Without a prefix, a change of any key starts a run.'
            : 'A change of a key that begins with it starts a run.'
        }
      />
      <Row title="Changes">
        <Select
          label="Changes"
          isLabelHidden
          isDisabled={!mayChange}
          choices={changeChoices}
          value={on === undefined ? 'newest' : 'each'}
          onChange={(id) => change({ on: id === 'each' ? (on ?? [...changeCauses]) : undefined })}
        />
        {on !== undefined && (
          <div className={page['line']} role="group" aria-label="Causes">
            {changeCauses.map((cause) => (
              <label key={cause} className={styles['option']}>
                <input
                  type="checkbox"
                  checked={on.includes(cause)}
                  disabled={!mayChange}
                  onChange={({ target }) => toggle(cause, target.checked)}
                />
                {CAUSE_LABELS[cause]}
              </label>
            ))}
          </div>
        )}
        {errors.on !== undefined && <Notice tone="danger">{errors.on}</Notice>}
      </Row>
    </>
  );
}

export function FailureFields({ form, change }: FieldsProps) {
  const { choices, find } = useTargets();
  return (
    <Row title="Failures of">
      <Select
        label="Failures of"
        isLabelHidden
        isDisabled={!useMayChange()}
        choices={[{ id: NO_TARGET, label: 'All DAGs and functions' }, ...choices]}
        value={form.watched ? targetText(form.watched) : NO_TARGET}
        onChange={(id) => change({ watched: find(id) })}
      />
      <label className={styles['option']}>
        <input
          type="checkbox"
          checked={form.isOnlyFailed !== true}
          disabled={!useMayChange()}
          onChange={({ target }) => change({ isOnlyFailed: !target.checked })}
        />
        Also runs that have not failed, but need attention
      </label>
      <p>
        A failure that no handler handles starts a run, at most one a minute for each cause. The
        failed run can still be retried.
      </p>
    </Row>
  );
}

export function RunFields(props: FieldsProps) {
  const { form, change } = props;
  const example = form.target?.kind === 'dag' ? '{"node": {"parameter": 1}}' : '{"parameter": 1}';
  return (
    <Row title="Fixed arguments">
      <div className={styles['wrapping']}>
        <Text {...props} name="arguments" label="Fixed arguments" placeholder={example} />
        <Select
          label="Level"
          isLabelHidden
          isDisabled={!useMayChange()}
          choices={levelChoices}
          value={form.consistency}
          onChange={(consistency) => change({ consistency })}
        />
      </div>
    </Row>
  );
}
