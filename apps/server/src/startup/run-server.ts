/**
 * The life cycle of the server process: configuration, start-up and shutdown.
 *
 * The process ends on Ctrl-C or SIGTERM, and when its launcher is gone, so that it is never orphaned.
 * A machine of a cluster first finishes its work. A single server does so only at SIGTERM, and until a
 * Ctrl-C.
 */
import { MachineEnded } from '@stormglass/control';
import { openJail, SILENT_LOG, tuneV8, watchProcessPauses } from '@stormglass/node';
import { StoreRefusal } from '@stormglass/runtime';
import { makeFunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { pino, type Logger } from 'pino';
import { networkAddresses } from '../class/network/network-addresses.ts';
import { isWildcard } from '../config/setting-texts.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { startEmbeddedCluster } from '../adapters/cluster/embedded-cluster.ts';
import { CannotStart } from '../config/cannot-start.ts';
import { readConfig, type Config } from '../config/config.ts';
import { Conditions } from '../data/conditions.ts';
import { hasLocalCluster, localClusterNotice } from '../data/local-cluster-folder.ts';
import { StoreFailed } from '../data/store-failed.ts';
import { until } from '../api/forwarding/unanswered.ts';
import { prepareClass } from './class-start.ts';
import { loadImportedToken } from './imported-token.ts';
import { serveMachine, type StartCluster } from './serve-machine.ts';
import type { RunningServer, ServeOptions } from './serve.ts';
import { answersWhileStarting, obstaclesIn } from './starting-answers.ts';

/** How long a stop waits for the start of a machine that is joining, which can hand over only afterwards. */
const JOIN_MS_MAX = 10_000;
/** How long closing may take before the process ends anyway; workers notice that and end, too. */
const CLOSE_MS_MAX = 8_000;
/** A purge has no limit. One that takes longer than this says so. */
const PURGE_NOTICE_AFTER_MS = 2_000;
/** A shorter limit after a bug. Acknowledged writes are on disk already. */
const CLOSE_AFTER_BUG_MS_MAX = 2_000;

/**
 * `tools/launch` restarts the server after `EXIT_BUG` and `EXIT_ENDED`, but not after `EXIT_CANNOT_START`.
 */
const EXIT_CANNOT_START = 1;
const EXIT_BUG = 70;
/** The machine is not a member of its cluster any more. */
const EXIT_ENDED = 75;

const STANDARD_ERROR = 2;
/** Log output buffered while it cannot be written. Further lines are dropped. */
const LOG_BACKLOG_BYTES_MAX = 1024 * 1024;
/** Files are made 0600, folders 0700. */
const OWNER_ONLY_UMASK = 0o077;

/** Each line names this machine as `self`, once it has joined a cluster. */
function makeLogger({ logLevel }: Config, progress: Progress): Logger {
  // On a terminal the start-up banner is enough, so only warnings and errors are logged.
  const level = logLevel ?? (process.stderr.isTTY ? 'warn' : 'info');
  const destination = pino.destination({
    fd: STANDARD_ERROR,
    sync: true,
    maxLength: LOG_BACKLOG_BYTES_MAX,
  });
  // The log may lie on the disk that is full.
  destination.on('error', () => undefined);
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  return pino(
    { name: 'stormglass', level, mixin: () => ({ self: progress.machine }) },
    destination,
  );
}

const say = (text: string): void => {
  process.stdout.write(`${text}\n`);
};

function fail(message: string, exitCode = EXIT_CANNOT_START): never {
  process.stderr.write(`${message}\n`);
  process.exit(exitCode);
}

const count = (number: number, noun: string): string =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

function usualBanner(url: string, { host }: Config): readonly string[] {
  const others = isWildcard(host) ? networkAddresses(host, Number(url.split(':').at(-1))) : [];
  return [
    `Stormglass is ready at ${url}`,
    ...others.map((other) => `Others sign in with the token at ${other.url}`),
    '',
    'Open it in a browser and start with an example: it runs immediately.',
    `The API is described at ${url}/docs`,
  ];
}

function describeCluster({ machines, ring }: Cluster, config: Config): readonly string[] {
  const parts = [count(config.workers, 'worker'), count(ring.nodes.length, 'storage node')];
  const engine = machines.engine();
  if (engine === undefined)
    return [
      `${parts.join(', ')}, data in ${config.dataDir}. Ctrl-C stops everything.`,
      ...(hasLocalCluster(config.dataDir) ? localClusterNotice(config.dataDir) : []),
    ];
  return [
    `This is machine ${machines.self}, with ${parts[0]}. The cluster has ` +
      `${count(machines.view().machines.length, 'machine')} and ${parts[1]}.`,
    `Its data is in PostgreSQL ${engine.version}. Ctrl-C hands over and stops this machine.`,
  ];
}

function announce(lines: readonly string[]): void {
  say('');
  for (const line of lines) say(`  ${line}`.trimEnd());
  say('');
}

type End = (reason: string, exitCode: number) => void;

/** How far the start has come. */
interface Progress {
  machine?: string;
  /** Set when a machine begins to join its cluster. Tells whether a fault holds it up. */
  isJoinHeldUp?: () => boolean;
  forClass?: ReturnType<typeof prepareClass>;
  server?: RunningServer;
}

/** @param whenHurried ends a single server's wait for its work */
async function close(
  progress: Progress,
  exitCode: number,
  whenHurried: Promise<void>,
): Promise<void> {
  const { isJoinHeldUp } = progress;
  if (exitCode === 0 && isJoinHeldUp !== undefined) {
    const isOver = (): boolean => progress.server !== undefined || isJoinHeldUp();
    await until(isOver, performance.now() + JOIN_MS_MAX);
  }
  const { server } = progress;
  // `finish` has a limit of its own.
  if (exitCode === 0 && server !== undefined)
    await (server.cluster.machines.isAlone
      ? Promise.race([server.finish(), whenHurried])
      : server.finish());
  const closeMs = exitCode === 0 ? CLOSE_MS_MAX : CLOSE_AFTER_BUG_MS_MAX;
  const limit = setTimeout(() => process.exit(exitCode), closeMs);
  const folder = exitCode === 0 ? server?.cluster.folder : undefined;
  if (folder !== undefined)
    folder.onPurge = () => {
      clearTimeout(limit);
      // Tells the launcher to wait.
      if (process.connected) process.send?.('purging', () => undefined);
      setTimeout(() => {
        say('Purging deleted data from the files. Ctrl-C leaves the rest to the next stop.');
        process.on('SIGINT', () => process.exit(exitCode));
      }, PURGE_NOTICE_AFTER_MS);
    };
  await server?.close();
}

/** Installed before anything starts, so that an early Ctrl-C leaves nothing behind either. */
function installShutdownHandlers(logger: Logger, progress: Progress): End {
  let isEnding = false;
  const hurry = Promise.withResolvers<void>();
  const end: End = (reason, exitCode) => {
    if (reason !== 'SIGTERM') hurry.resolve();
    if (isEnding) return;
    isEnding = true;
    logger.info({ reason }, 'ending');
    close(progress, exitCode, hurry.promise).then(
      () => process.exit(exitCode),
      (error: unknown) => {
        logger.error({ err: error }, 'could not close');
        process.exit(EXIT_BUG);
      },
    );
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      end(signal, 0);
    });
  }
  // The IPC channel closes when the launcher ends.
  process.on('disconnect', () => {
    end('the launcher is gone', 0);
  });
  process.on('uncaughtException', (error) => {
    // Only the first error is logged; errors during shutdown follow from it.
    const isDisk = error instanceof StoreFailed;
    if (!isEnding)
      logger.fatal({ err: error }, isDisk ? error.message : 'a bug stopped the server');
    end(isDisk ? 'a store failed' : 'a bug', EXIT_BUG);
  });
  return end;
}

/** The one fork: the stores come from a data folder, or from an engine. */
function start(options: ServeOptions, progress: Progress, end: End): Promise<RunningServer> {
  const { config, logger } = options;
  const { engine: settings } = config;
  const prepared = (importedToken?: Uint8Array): ServeOptions => {
    if (config.isClass) progress.forClass = prepareClass(config, importedToken);
    return { ...options, config: progress.forClass?.config ?? config };
  };
  if (settings === undefined) {
    const own = prepared();
    return serveMachine(own, async () => ({
      cluster: await startEmbeddedCluster(own.config, logger),
      options: own,
      folder: config.dataDir,
    }));
  }
  const conditions = new Conditions(logger);
  const join: StartCluster = async (server, answers) => {
    const { joinCluster } = await import('./join-cluster.ts');
    const token = config.isClass ? await loadImportedToken(config, conditions, logger) : undefined;
    return joinCluster(server, {
      ...prepared(token),
      answers,
      settings,
      conditions,
      onJoining: () => (progress.isJoinHeldUp = () => obstaclesIn(conditions).length > 0),
      onJoined: (id) => (progress.machine = id),
      onStop: () => end('asked to stop', 0),
      onEnd: ({ reason, detail }) => {
        if (reason === 'left') return;
        // Immediately: others have taken over, and nothing that this process still knows may be answered.
        logger.fatal({ reason }, detail);
        process.exit(EXIT_ENDED);
      },
    });
  };
  return serveMachine(options, join, answersWhileStarting(config, conditions));
}

/** Runs before the start, so that a machine does not join its cluster only to leave it again. */
async function requireJail(): Promise<void> {
  await openJail({ codePaths: [], isRequired: true, log: SILENT_LOG }).catch((error: unknown) => {
    throw new CannotStart(
      `JAIL=required, but ${error instanceof Error ? error.message : String(error)}. ` +
        'The remedies are in docs/operating/access.md, under "Without a jail".',
    );
  });
}

/** With an engine, a start can fail for a reason that passes, and its launcher then tries again. */
function failStart(error: unknown, config: Config, logger: Logger): never {
  const hasEngine = config.engine !== undefined;
  if (error instanceof CannotStart) fail(error.message);
  if (error instanceof MachineEnded) fail(error.message, EXIT_ENDED);
  if (error instanceof StoreRefusal && hasEngine) fail(error.failure.detail, EXIT_ENDED);
  if (error instanceof StoreRefusal && error.failure.type === 'storage-full')
    fail(`The disk of ${config.dataDir} is too full to start. Free some MB on it and start again.`);
  logger.fatal({ err: error }, 'could not start');
  fail(
    `Stormglass could not start: ${error instanceof Error ? error.message : String(error)}`,
    hasEngine ? EXIT_BUG : EXIT_CANNOT_START,
  );
}

/** Resolves when the server answers. Ends the process when it cannot start. */
export async function runServer(variables: NodeJS.ProcessEnv): Promise<void> {
  const read = readConfig(variables);
  if (!read.ok) fail(read.message);
  const { config } = read;
  process.umask(OWNER_ONLY_UMASK);
  watchProcessPauses();
  const progress: Progress = {};
  const logger = makeLogger(config, progress);
  const end = installShutdownHandlers(logger, progress);
  try {
    if (config.isJailRequired) await requireJail();
    const analyzeFunction = makeFunctionAnalyzer();
    progress.server = await start({ config, logger, analyzeFunction }, progress, end);
    const { forClass } = progress;
    const { url, cluster } = progress.server;
    // Only the controller knows the secret of its own link.
    const hasOwnerLink = cluster.machines.controller() === cluster.machines.self;
    const banner = (hasOwnerLink ? forClass?.bannerOf(url) : undefined) ?? usualBanner(url, config);
    announce([...banner, ...describeCluster(cluster, config)]);
  } catch (error) {
    failStart(error, config, logger);
  }
  tuneV8();
  process.send?.('ready');
  logger.info({ url: progress.server.url }, 'ready');
}
