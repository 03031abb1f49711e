/** Plots as plain data. */

/** With fewer measurements than this, the 99th percentile is simply the slowest. */
export const P99_SAMPLES_MIN = 100;

export interface Bar {
  readonly name: string;
  /** Bars of one group share a panel and its scale, such as "80 KB". */
  readonly group?: string;
  readonly median: number;
  readonly p99?: number;
  /** The number of measurements. With fewer than 100, the p99 is the slowest of them. */
  readonly samples?: number;
}

/** Latencies, in the given order: a bar to the median, and a line on to the 99th percentile. */
export interface BarsPlot {
  readonly kind: 'bars';
  readonly title: string;
  readonly unit: string;
  /** Take `log` where one slow contestant would hide the differences between the others. */
  readonly scale?: Axis['scale'];
  readonly bars: readonly Bar[];
}

/** One number a bar, such as anomalies or requests a second. */
export interface CountsPlot {
  readonly kind: 'counts';
  readonly title: string;
  readonly unit: string;
  readonly counts: readonly {
    readonly name: string;
    readonly group?: string;
    readonly count: number;
  }[];
}

export interface Axis {
  /** With the unit. */
  readonly title: string;
  readonly scale?: 'linear' | 'log';
}

/** Lines over a parameter or over time. */
export interface LinesPlot {
  readonly kind: 'lines';
  readonly title: string;
  /** A sentence below the title, for a plot that is also shown without its page. */
  readonly note?: string;
  readonly x: Axis;
  readonly y: Axis;
  readonly lines: readonly {
    readonly name: string;
    readonly points: readonly { readonly x: number; readonly y: number }[];
  }[];
  /** Labelled vertical rules, such as "machine killed". */
  readonly events?: readonly { readonly x: number; readonly label: string }[];
  /** A labelled horizontal rule, such as an objective. */
  readonly threshold?: { readonly y: number; readonly label: string };
}

export type Plot = BarsPlot | CountsPlot | LinesPlot;

/** Such a contestant is drawn in the project's colour, and is never left out. */
export const isStormglass = (name: string): boolean => name.startsWith('Stormglass');
