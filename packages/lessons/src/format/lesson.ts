/**
 * A parsed lesson file (docs/teaching/lessons.md). All of it is plain data, so it can be sent to a worker.
 * Every `lineNumber` counts the lines of the file from 1.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Claim } from './claim.ts';

export type Inline =
  | { readonly kind: 'text' | 'code'; readonly text: string }
  | { readonly kind: 'bold' | 'italic' | 'struck'; readonly children: readonly Inline[] }
  /** `href` is relative, or begins with `http:`, `https:` or `mailto:`. */
  | { readonly kind: 'link'; readonly href: string; readonly children: readonly Inline[] }
  | { readonly kind: 'break' };

export type ProseBlock =
  | { readonly kind: 'paragraph'; readonly children: readonly Inline[] }
  /** `depth` is the number of `#`. */
  | { readonly kind: 'heading'; readonly depth: number; readonly children: readonly Inline[] }
  /** A list with a `start` is numbered. */
  | { readonly kind: 'list'; readonly start?: number; readonly items: readonly Prose[] }
  | { readonly kind: 'quote'; readonly prose: Prose }
  | { readonly kind: 'listing'; readonly text: string }
  | { readonly kind: 'divider' }
  | {
      readonly kind: 'table';
      readonly alignments: readonly ('left' | 'center' | 'right')[];
      /** The first row is the header. */
      readonly rows: readonly (readonly (readonly Inline[])[])[];
    };

/** Parsed Markdown, so that a page needs no parser. It has no place for HTML. */
export type Prose = readonly ProseBlock[];

export interface StoryLine {
  /** One line of the schedule notation, without its `→ value`. Includes `clock` and `continues`. */
  readonly line: string;
  readonly caption?: string;
  /** The value that the lesson says this read returns. */
  readonly gives?: string;
  readonly lineNumber: number;
}

export interface StatedClaim extends Claim {
  readonly lineNumber: number;
}

/** A `schedule` block. */
export interface StoryPart {
  /** The level of the new story that this block begins. Without it, the last story continues. */
  readonly begins?: ConsistencyLevel;
  readonly lines: readonly StoryLine[];
  /** True when the whole story is over. */
  readonly claims: readonly StatedClaim[];
  readonly lineNumber: number;
}

/** An `again` block: the story so far at other levels, with exactly the reads that differ. */
export interface Again {
  readonly levels: readonly ConsistencyLevel[];
  readonly differs: readonly (StoryLine & { readonly gives: string })[];
  readonly claims: readonly StatedClaim[];
  readonly lineNumber: number;
}

export const versionOrders = ['before', 'after', 'concurrent'] as const;

/** A `versions` block: the key whose writes, or whose shares if it is a counter, the step draws. */
export interface VersionsBlock {
  readonly key: string;
  /** Each names a write by its value and gives its vector, or names a place and gives its shares. */
  readonly lines: readonly StoryLine[];
  /** Two writes by their values, and how the first stands to the second. Only these two are drawn. */
  readonly comparison?: {
    readonly values: readonly [string, string];
    readonly order: (typeof versionOrders)[number];
    readonly lineNumber: number;
  };
  readonly lineNumber: number;
}

export const timingKinds = ['no-cache', 'cold', 'warm'] as const;

export interface TimingRow {
  readonly kind: (typeof timingKinds)[number];
  readonly run: string;
  /** The time that the lesson states. */
  readonly totalMs: number;
  readonly lineNumber: number;
}

/** A `timing` block: runs of the story on one axis of time, at modelled prices. */
export interface TimingBlock {
  readonly rows: readonly TimingRow[];
  /** The price of a trip to the store, and the reads of a run. Each brings a slider. */
  readonly tripMs?: number;
  readonly reads?: number;
  readonly lineNumber: number;
}

export const pictureNames = ['architecture', 'replicas', 'laws', 'composition'] as const;
export const lawOperations = ['add', 'average', 'overwrite'] as const;
export const compositionParts = ['lambda', 'published', 'all'] as const;

/** A `picture` block: the picture that takes the place of the stage. */
export type PictureBlock = { readonly lineNumber: number } & (
  | {
      readonly name: 'architecture';
      /** The number of the last message that is played. Absent: all of them. */
      readonly messageCount?: number;
      /** Whether it marks what is colocated and what is disaggregated. */
      readonly hasLabels: boolean;
    }
  /** Without a `key`, the story's first key with replicas. */
  | { readonly name: 'replicas'; readonly key?: string }
  /** The `operation` is the first that is shown beside the join. Without it, the join is shown alone. */
  | {
      readonly name: 'laws';
      readonly operation?: (typeof lawOperations)[number];
      readonly waitsForChoice?: true;
    }
  | { readonly name: 'composition'; readonly part: (typeof compositionParts)[number] }
);

export interface Answer {
  readonly text: Prose;
  readonly isRight: boolean;
  readonly why: Prose;
}

export interface Step {
  /** The heading without its number. */
  readonly title: Prose;
  readonly prose: Prose;
  readonly story: readonly StoryPart[];
  readonly again: readonly Again[];
  readonly versions?: VersionsBlock;
  /** The step has a `read-rule` block, so it opens with the session and the read rule. */
  readonly opensRule?: true;
  readonly timing?: TimingBlock;
  readonly picture?: PictureBlock;
  readonly answers?: readonly Answer[];
  readonly lineNumber: number;
}

export interface Rule {
  readonly kind: 'never' | 'always' | 'sometimes';
  readonly claim: Claim;
  /** The whole line, such as `never cleo ferry=10`. */
  readonly text: string;
  /** The rule in words, from the `#` line above it. */
  readonly caption?: Prose;
  readonly lineNumber: number;
}

export interface Try {
  readonly title: Prose;
  readonly isRight: boolean;
  /** Shown after the search. */
  readonly why: Prose;
  readonly lines: readonly string[];
  readonly lineNumber: number;
}

/** The task in other circumstances. A solution has to hold in each variant too. */
export interface Variant {
  readonly title: string;
  /** The runs that do not take place. */
  readonly absent: readonly string[];
  /** An `init` replaces that of its key, and a run's lines replace that run. Other lines are added. */
  readonly lines: readonly string[];
  /** They take the place of the task's rules. */
  readonly rules: readonly Rule[];
  readonly lineNumber: number;
}

export interface Task {
  /** The number of the step that sets the task, from 1. */
  readonly step: number;
  /** The lines of the `program` block, including its `level` line. */
  readonly program: readonly string[];
  /** `level`, `order`, a run's name, or `session of RUN`. */
  readonly mayChange: readonly string[];
  readonly rules: readonly Rule[];
  readonly variants: readonly Variant[];
  readonly tries: readonly Try[];
  readonly lineNumber: number;
}

export type LevelVerdict = 'yes' | 'no' | 'both kept' | 'starts again' | 'refused';

/** An `anomaly` block with its table. */
export interface Anomaly {
  /** The prose before the block, and the prose after the section's last table. */
  readonly before: Prose;
  readonly after: Prose;
  readonly claim: Claim;
  /** The block's lines, or those of the lesson's first story if it is empty. */
  readonly schedule: readonly string[];
  readonly verdicts: Readonly<Partial<Record<ConsistencyLevel, LevelVerdict>>>;
  readonly lineNumber: number;
  /** The line of the table's row of verdicts. */
  readonly rowLineNumber: number;
}

/** Each node calls the lesson's function of the same name. */
export interface LessonDag {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly edges: readonly {
    readonly from: string;
    readonly to: string;
    readonly parameter: string;
  }[];
  readonly lineNumber: number;
}

export interface LessonFunction {
  readonly name: string;
  readonly source: string;
  readonly lineNumber: number;
}

export interface Lesson {
  readonly id: string;
  /** The lesson's place in its course. */
  readonly number?: number;
  readonly title: string;
  readonly minutes: number;
  readonly goal: Prose;
  readonly people?: Prose;
  readonly language?: string;
  readonly steps: readonly Step[];
  readonly task?: Task;
  readonly hints: readonly Prose[];
  readonly reveal: Prose;
  readonly remember: readonly Prose[];
  readonly teacher: Prose;
  /** Absent if the lesson has nothing to try on the cluster. */
  readonly dag?: LessonDag;
  readonly functions: readonly LessonFunction[];
  /** The section "Functions" as prose, with each function's installed name in place of its block. */
  readonly functionsProse: Prose;
  readonly where: readonly Anomaly[];
}

export type LessonWithTask = Lesson & { readonly task: Task };

export const hasTask = (lesson: Lesson): lesson is LessonWithTask => lesson.task !== undefined;

/** Whether the picture is drawn from a played story. The others need no simulator. */
export const needsStory = ({ name }: PictureBlock): boolean =>
  name === 'architecture' || name === 'replicas';

/** A lesson as a page gets it: from the build, from the server or in a packed file. */
export interface DeliveredLesson {
  /** The `digestOf` of its file. */
  readonly digest: string;
  readonly parsed: Lesson;
}

/** A mistake or an untrue statement in a lesson file. `detail` includes the remedy. */
export interface LessonProblem {
  readonly line: number;
  readonly detail: string;
}
