/** The text that replaces an argument that the history did not keep. */
const NOT_KEPT = '"[not kept]"';

interface ParsedRun {
  readonly arguments: string;
  readonly lacksArguments?: boolean | undefined;
}

/** Before format 17 only the placeholder in a run's arguments tells that one was not kept. */
export const migrateRunRecord = <Run extends ParsedRun>(run: Run): Run =>
  run.lacksArguments === undefined && run.arguments.includes(NOT_KEPT)
    ? { ...run, lacksArguments: true }
    : run;
