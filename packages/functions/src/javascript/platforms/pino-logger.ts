/**
 * The logger that `faas-js-runtime` takes from pino. Its lines go to the run's log.
 */
import type { Fields } from './gateway-event.ts';
import { levels, log } from './own-function.ts';

const RANKS = { trace: 10, debug: 20, info: 30, warn: 40, error: 50, fatal: 60 };
const rankOf = (level: string): number => new Map(Object.entries(RANKS)).get(level) ?? Infinity;

/** A line ends with the bindings of its logger. Every level is logged until the function sets `level`. */
export function pinoLogger(bindings: Fields = {}, level = 'trace'): object {
  let bound = bindings;
  const isLevelEnabled = (name: string): boolean =>
    name in RANKS && rankOf(name) >= rankOf(logger.level);
  const methods = Object.entries(levels).map(([name, write]): [string, unknown] => [
    name,
    (...values: readonly unknown[]): void => {
      if (!isLevelEnabled(name in RANKS ? name : 'debug')) return;
      write(...values, ...(Object.keys(bound).length > 0 ? [bound] : []));
    },
  ]);
  const logger: { level: string } = Object.assign(
    (...values: readonly unknown[]) => log(...values),
    Object.fromEntries(methods),
    {
      level,
      levels: { values: RANKS },
      isLevelEnabled,
      silent: () => undefined,
      bindings: () => ({ ...bound }),
      setBindings: (more: Fields) => void (bound = { ...bound, ...more }),
      child: (more: Fields, options?: { readonly level?: string }) =>
        pinoLogger({ ...bound, ...more }, options?.level ?? logger.level),
      flush: (done?: () => void) => done?.(),
    },
  );
  return logger;
}
