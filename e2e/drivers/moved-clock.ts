/**
 * Lets a server, a command or a cluster's engine believe in another time.
 */
import type { TestEngine } from '../cluster/test-engine.ts';

const importing = (source: string): Record<string, string> => ({
  NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(source)}`,
});

/** The environment of a Node process whose clock is ahead by this much. */
export function clockMovedBy(ms: number): Record<string, string> {
  const source = `const now = Date.now; Date.now = () => now() + ${ms};
    Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + ${ms} });`;
  return importing(source);
}

/**
 * The environment of a Node process whose clock is ahead by the milliseconds in this file, read again.
 * Its monotonic clock stays as it is, as when a machine has slept.
 */
export const clockSetBy = (file: string): Record<string, string> =>
  importing(`import { readFileSync } from 'node:fs'; const now = Date.now;
    Date.now = () => now() + Number(readFileSync(${JSON.stringify(file)}, 'utf8'));`);

/** @param ahead an expression of SQL, of the type `interval` */
async function setEngineClock(engine: TestEngine, url: string, ahead: string): Promise<void> {
  const database = new URL(url).pathname.slice(1);
  await engine.primary.query(
    `CREATE OR REPLACE FUNCTION public.clock_timestamp() RETURNS timestamptz
       RETURN pg_catalog.clock_timestamp() + ${ahead};
     ALTER DATABASE ${database} SET search_path = public, pg_catalog`,
    database,
  );
}

/** Moves the clock that the database's later connections read. A cluster's machines follow it. */
export const moveEngineClock = (engine: TestEngine, url: string, ms: number): Promise<void> =>
  setEngineClock(engine, url, `${ms} * interval '1 ms'`);

/** Lets that clock gain this share of the time that passes from now on. */
export const runEngineClockFast = (engine: TestEngine, url: string, gain: number): Promise<void> =>
  setEngineClock(
    engine,
    url,
    `${gain} * (pg_catalog.clock_timestamp() - to_timestamp(${Date.now() / 1_000}))`,
  );
