/**
 * Setting the DAG's own level, timeout and settings.
 */
import { type DagSettings, haveEqualSettings, settingNames, settingsOf } from '@stormglass/core';
import type { DagDocument } from '../document.ts';

type Changes = { readonly [Name in keyof DagSettings]?: DagSettings[Name] | null };

/** A setting that is omitted keeps its value, and `null` removes it. */
export interface Configure extends Pick<DagDocument, 'consistency'>, Changes {
  readonly type: 'configure';
  readonly timeoutMs?: number | null | undefined;
}

export function configure(document: DagDocument, command: Configure): DagDocument {
  const { consistency = document.consistency, timeoutMs = document.timeoutMs } = command;
  const changed = settingNames.filter((name) => Reflect.get(command, name) !== undefined);
  const next: DagDocument = {
    ...document,
    consistency,
    timeoutMs: timeoutMs ?? undefined,
    ...Object.fromEntries(changed.map((name) => [name, undefined])),
    ...settingsOf(command),
  };
  const isSame =
    consistency === document.consistency &&
    next.timeoutMs === document.timeoutMs &&
    haveEqualSettings(next, document);
  return isSame ? document : next;
}
