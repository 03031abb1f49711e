/**
 * Opens a recorded data folder in three ways: as it is, imported into a cluster, and exported from that.
 * Opens a recorded engine too.
 */
import { copyFileSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ApiDriver } from '../drivers/api-driver.ts';
import { clockMovedBy, moveEngineClock } from '../drivers/moved-clock.ts';
import { LONG_LEASE } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { transfer } from '../cluster/transfer.ts';
import { test } from '../fixtures/contract-fixture.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';

type Format = number | `${number}-${string}`;
type Use = (api: ApiDriver, server: ServerProcess) => Promise<void>;
/** Further environment variables of the servers. */
type Env = Readonly<Record<string, string>>;

/** The files that a recording has beside the server's data. */
const NOTES = ['session-token.txt', 'issued.json'];

/** A recorded run may be paused because no machine had this label. */
const SETTINGS = { LABELS: 'gpu', ...ONE_WORKER, ...LONG_LEASE };

const archiveOf = (format: Format): string =>
  join(import.meta.dirname, `recorded-data/format-${format}.tar.gz`);

const NEWEST = Math.max(
  ...readdirSync(join(import.meta.dirname, 'recorded-data')).map((name) =>
    Number(/^format-(\d+)/u.exec(name)?.[1] ?? 0),
  ),
);

/** Every change opens every folder and engine. Only a release imports and exports the older folders. */
const isTransferred = (format: Format): boolean =>
  format === NEWEST || process.env['STORMGLASS_ALL'] !== 'no';

/** Within the day for which a repeated request is known, and after the four hours of an invitation. */
const AGE_MS = 12 * 3_600_000;

/**
 * How far to move the clock so that a recording has the same age on every day. Else its idempotency keys and
 * waits would end some day, and its test with them.
 */
function shiftOf(format: Format): number {
  // A tar file's first header has the time of its entry there, in octal seconds.
  const seconds = gunzipSync(readFileSync(archiveOf(format))).toString('latin1', 136, 147);
  return Number.parseInt(seconds, 8) * 1_000 + AGE_MS - Date.now();
}

export async function withFolder(format: Format, use: Use, more?: Env): Promise<void> {
  const env = { ...SETTINGS, ...more, ...clockMovedBy(shiftOf(format)) };
  const server = await ServerProcess.start({ dataArchive: archiveOf(format), env });
  try {
    await use(new ApiDriver(server.url), server);
  } finally {
    await server.dispose();
  }
}

let engine: TestEngine | undefined;

async function withCluster(format: Format, use: Use, more?: Env): Promise<void> {
  engine ??= await TestEngine.start();
  const served = await engine.newDatabase();
  const shiftMs = shiftOf(format);
  const clock = clockMovedBy(shiftMs);
  await moveEngineClock(engine, served, shiftMs);
  const source = await ServerProcess.create({ dataArchive: archiveOf(format) });
  const machine = await ServerProcess.create({ env: { ENGINE: served, CLUSTER_PORT: '0' } });
  const single = await ServerProcess.create();
  try {
    await transfer('import', source.dataDir, { ENGINE: served, ...clock });
    // From a copy, so that the machine finds just what the import has left.
    const copy = await engine.newDatabase(served);
    await moveEngineClock(engine, copy, shiftMs);
    await transfer('export', single.dataDir, { ENGINE: copy, ...clock });
    for (const server of [machine, single]) {
      for (const name of NOTES.filter((note) => existsSync(join(source.dataDir, note))))
        copyFileSync(join(source.dataDir, name), join(server.dataDir, name));
      await server.start({ env: { ...SETTINGS, ...more, ...clock } });
      await test.step(server === machine ? 'imported' : 'exported', () =>
        use(new ApiDriver(server.url), server),
      );
      await server.killEverything();
    }
  } finally {
    await Promise.all([source, machine, single].map((server) => server.dispose()));
  }
}

/** For a recording that has no record of its own kind for an import or an export to convert. */
export function testRecordedFolder(title: string, format: Format, use: Use, more?: Env): void {
  test(title, () => withFolder(format, use, more));
}

/** Call {@link stopEngine} after all tests of the file. */
export function testRecorded(title: string, format: Format, use: Use, more?: Env): void {
  testRecordedFolder(title, format, use, more);
  if (!isTransferred(format)) return;
  test(`C13: ${title}, imported and exported`, () => {
    test.skip(...withoutPostgres);
    return withCluster(format, use, more);
  });
}

/** Serves the `pg_dump` of a cluster that was killed. Call {@link stopEngine} after all tests of the file. */
export function testRecordedEngine(title: string, format: Format, use: Use, more?: Env): void {
  test(title, async () => {
    test.skip(...withoutPostgres);
    engine ??= await TestEngine.start();
    const served = await engine.newDatabase();
    const dump = readFileSync(join(import.meta.dirname, `recorded-data/engine-${format}.sql.gz`));
    await engine.primary.query(gunzipSync(dump).toString(), new URL(served).pathname.slice(1));
    const shiftMs = shiftOf(format);
    await moveEngineClock(engine, served, shiftMs);
    await using machine = await ServerProcess.start({
      env: { ...SETTINGS, ...more, ...clockMovedBy(shiftMs), ENGINE: served, CLUSTER_PORT: '0' },
    });
    await use(new ApiDriver(machine.url), machine);
  });
}

export async function stopEngine(): Promise<void> {
  await engine?.dispose();
  engine = undefined;
}
