/**
 * Migrates stored functions, DAGs and triggers. Before format 20 a definition had one of two sets of
 * defaults, selected by its field `edition`. The migration states the settings that keep its behavior.
 */
import { type Fields, hasFields } from '../fields.ts';
import { lacksLevelToFlush } from './flushing-functions.ts';

/** The settings of a function or a DAG. `edition` is a number, or else absent or `null`. */
export function withStatedSettings({ edition, ...definition }: Fields): Fields {
  const hasEdition = typeof edition === 'number';
  const { language, annotations, onMismatch } = definition;
  return {
    ...definition,
    // It is the default, but a machine of 1.4.0 that is handed this definition would send the request.
    ...(hasEdition && { onMismatch: onMismatch ?? 'stop' }),
    ...(language === 'python' && {
      annotations: annotations ?? (hasEdition ? 'convert' : 'endpoints'),
    }),
  };
}

/** From format 20 on, every Python function states its `annotations`. */
export function migrateDefinition(definition: unknown): unknown {
  if (!hasFields(definition)) return definition;
  const isOld =
    'edition' in definition ||
    (definition['language'] === 'python' && definition['annotations'] === undefined);
  const stated = isOld ? withStatedSettings(definition) : definition;
  return lacksLevelToFlush(stated)
    ? { ...stated, consistency: 'lww', levelOrigin: 'migration' }
    : stated;
}

/**
 * The settings of a trigger, as a record or as the body of a request. Without an edition, its caller could
 * also replace the values that the DAG sets, and choose the service's address. Neither is kept.
 */
export function withStatedTriggerSettings(
  { edition, decodeCharset: _decodeCharset, ...trigger }: Fields,
  runsDag: boolean,
): Fields {
  const hasEdition = typeof edition === 'number';
  const { http, schedule, failure, open, publicAddress } = trigger;
  return {
    ...trigger,
    ...(hasFields(http) && {
      http: {
        ...http,
        rollbackOn5xx: http['rollbackOn5xx'] ?? hasEdition,
        rollbackOn4xx: http['rollbackOn4xx'] ?? hasEdition,
      },
      ...(runsDag && { open: open ?? (hasEdition ? [] : 'defaults') }),
    }),
    ...((http ?? schedule) !== undefined && { publicAddress: publicAddress ?? true }),
    ...(hasFields(failure) && !hasEdition && { failure: { status: 'failed', ...failure } }),
  };
}

/** From format 20 on, a record states each setting that its kind of trigger reads. */
export function migrateTrigger(record: unknown): unknown {
  if (!hasFields(record)) return record;
  const { target, http, schedule, failure, open, publicAddress } = record;
  const runsDag = hasFields(target) && target['kind'] === 'dag';
  const required = [
    ...(hasFields(http) ? [http['rollbackOn5xx'], http['rollbackOn4xx']] : []),
    ...(hasFields(http) && runsDag ? [open] : []),
    ...((http ?? schedule) === undefined ? [] : [publicAddress]),
    ...(hasFields(failure) ? [failure['status']] : []),
  ];
  if (!('edition' in record || 'decodeCharset' in record || required.includes(undefined)))
    return record;
  const stated = withStatedTriggerSettings(record, runsDag);
  return hasFields(stated['failure'])
    ? { ...stated, failure: { ...stated['failure'], status: stated['failure']['status'] ?? 'any' } }
    : stated;
}

/** Before format 20, a run's `on4xx` and `on5xx` were `warn` where the run commits its writes. */
export const migrateResponseRule = (rule: unknown): unknown => (rule === 'warn' ? undefined : rule);
