/**
 * The budgets that can refuse or forget, and the kinds of promised work
 * (docs/operating/operations.md#budgets). Their gauges, their conditions and the studio's tables all follow
 * from these rows.
 */
import * as z from 'zod';

const MINUTE_MS = 60_000;

export interface Budget {
  readonly title: string;
  readonly unit: 'bytes' | 'count';
  /** A sentence that says what happens at the limit. */
  readonly atLimit: string;
  readonly remedy: string;
  /** It is not nearly full while this much is left. */
  readonly ample?: number;
  /** It makes room by forgetting, which needs no attention while it keeps things for this long. */
  readonly keepsMsMin?: number;
  /** Each space but `main` has it. It is a condition only in that space. */
  readonly isOfSpace?: true;
}

const QUEUE = {
  atLimit: 'Asynchronous calls get 503, and schedules and triggers wait.',
  remedy: 'Add workers or machines, raise a run limit, or cancel runs.',
};

const quota = (title: string, unit: Budget['unit'], remedy: string): Budget => ({
  ...{ title, unit, remedy },
  atLimit: 'The space refuses further requests with space-full.',
  isOfSpace: true,
});

export const BUDGETS = {
  disk: {
    title: 'Disk',
    unit: 'bytes',
    atLimit: 'Writes get 507, and runs are not recorded.',
    remedy: 'Free space, or enlarge the disk.',
    ample: 2 * 1024 ** 3,
  },
  queue: { title: 'Runs in the queue', unit: 'count', ...QUEUE },
  'queue-bytes': { title: 'Arguments in the queue', unit: 'bytes', ...QUEUE },
  held: {
    title: 'Runs that wait at one run limit',
    unit: 'count',
    atLimit: 'Asynchronous calls for that limit get 429.',
    remedy: 'Raise the limit, or cancel runs.',
  },
  calls: {
    title: 'Calls in progress',
    unit: 'count',
    atLimit: 'Further calls get 503.',
    remedy: 'Add machines, or make long calls asynchronous.',
  },
  bodies: {
    title: 'Large request bodies',
    unit: 'bytes',
    atLimit: 'Further requests wait, and get 503 after two minutes.',
    remedy: 'Add machines, or put large values into keys.',
  },
  watches: {
    title: 'Connections that watch keys',
    unit: 'count',
    atLimit: 'Further requests get 503.',
    remedy: 'Add machines.',
  },
  mail: {
    title: 'Messages that one worker has not read',
    unit: 'bytes',
    atLimit: 'A cloud.send to that worker fails after two seconds.',
    remedy: 'Send less, or let the receiver compute in shorter steps.',
  },
  responses: {
    title: 'Recorded responses of one run',
    unit: 'bytes',
    atLimit: 'Further responses are not recorded, so a new attempt fails at their unsafe requests.',
    remedy: 'Spread the requests over several runs.',
  },
  answers: {
    title: 'Large answers kept for idempotency keys',
    unit: 'bytes',
    atLimit: 'A repeat of the oldest requests gets 409 in place of its answer, and does not run.',
    remedy: 'Put large results into keys.',
    keepsMsMin: 60 * MINUTE_MS,
  },
  history: {
    title: 'History',
    unit: 'bytes',
    atLimit: 'The oldest runs are forgotten.',
    remedy: 'Raise HISTORY_MB, or trace fewer runs.',
    keepsMsMin: 60 * MINUTE_MS,
  },
  'history-backlog': {
    title: 'Runs waiting to be written to the history',
    unit: 'bytes',
    atLimit: 'Further runs are not recorded.',
    remedy: 'Check the disk and the controller, or trace fewer runs.',
  },
  'to-do': {
    title: 'Failed runs that are kept, settled or not',
    unit: 'count',
    atLimit: 'To do leaves out the oldest.',
    remedy: 'Fix what fails, or lower HISTORY_MB.',
  },
  'space-keys': quota('Keys of a space', 'count', 'Delete keys.'),
  'space-bytes': quota('Data of a space', 'bytes', 'Delete keys, or functions with packages.'),
  'space-functions': quota('Functions of a space', 'count', 'Delete functions.'),
  'space-dags': quota('DAGs of a space', 'count', 'Delete DAGs.'),
  'space-suspended': quota('Suspended runs of a space', 'count', 'Resume or cancel runs.'),
} as const satisfies Record<string, Budget>;

type BudgetName = keyof typeof BUDGETS;

export interface Work {
  readonly title: string;
  /** Absent if it may wait for any time. */
  readonly late?: { readonly afterMs: number; readonly remedy: string };
}

export const WORK = {
  queued: {
    title: 'Queued runs',
    late: {
      afterMs: 15 * MINUTE_MS,
      remedy: 'Add workers or machines. The status of a run names its last fault.',
    },
  },
  held: { title: 'Runs held by a limit' },
  suspended: { title: 'Suspended runs' },
  holds: { title: 'Holds' },
  'on-hold': { title: 'Runs that wait on hold' },
  purges: { title: 'Purges that wait for a stop' },
  overdue: {
    title: 'Overdue waits and starts',
    late: { afterMs: MINUTE_MS, remedy: 'Make room in the queue, or on the disk.' },
  },
  schedules: {
    title: 'Overdue schedules',
    // A minute later, times are skipped.
    late: {
      afterMs: 4 * MINUTE_MS,
      remedy: 'See what is delaying their last run, or make room in the queue.',
    },
  },
  notes: {
    title: 'Undelivered starts, signals and key changes',
    late: {
      afterMs: 15 * MINUTE_MS,
      remedy: 'See what is delaying the last run of their trigger, or make room in the queue.',
    },
  },
} as const satisfies Record<string, Work>;

type WorkName = keyof typeof WORK;

export const budgetStatus = z.object({
  /** A key of `BUDGETS`. Later releases add some. */
  name: z.string(),
  machine: z.string().optional(),
  used: z.number(),
  limit: z.number(),
  /** Where there are several such budgets: the run, space, DAG or node that has the fullest. */
  of: z.string().optional(),
  /** For a budget that forgets: the age of the oldest thing that it has. */
  keepsMs: z.number().optional(),
  /** Present from about 80 % on. */
  isNearlyFull: z.literal(true).optional(),
});
export type BudgetStatus = z.infer<typeof budgetStatus>;

export const workStatus = z.object({
  /** A key of `WORK`. Later releases add some. */
  name: z.string(),
  count: z.number(),
  /** For how long the oldest has waited. For a suspended run that counts from its start. */
  oldestMs: z.number().optional(),
  isLate: z.literal(true).optional(),
});
export type WorkStatus = z.infer<typeof workStatus>;

export const fileStatus = z.object({
  /** `blobs`, `blob-cache`, `wheels` or `environments`. Later releases add some. */
  name: z.string(),
  machine: z.string().optional(),
  bytes: z.number(),
});

export type Usage = Pick<BudgetStatus, 'used' | 'limit' | 'of' | 'keepsMs'>;
export type Backlog = Pick<WorkStatus, 'count' | 'oldestMs'>;

/** The figures that some part of a server can tell. It leaves out the rest. */
export interface Readings {
  readonly budgets?: Readonly<Partial<Record<BudgetName, Usage | undefined>>>;
  readonly work?: Readonly<Partial<Record<WorkName, Backlog | undefined>>>;
  /** In bytes. */
  readonly files?: Readonly<
    Partial<Record<'blobs' | 'blob-cache' | 'wheels' | 'environments', number>>
  >;
}

const budgets: ReadonlyMap<string, Budget> = new Map(Object.entries(BUDGETS));
const work: ReadonlyMap<string, Work> = new Map(Object.entries(WORK));

/** `undefined` for a name of a later release. */
export const budgetNamed = (name: string): Budget | undefined => budgets.get(name);
export const workNamed = (name: string): Work | undefined => work.get(name);
