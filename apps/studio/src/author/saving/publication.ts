/** The effects of publishing: the definitions that change, and the DAGs and triggers that use them. Pure. */
import type { BundleImported, DagDetail, TriggerDetail } from '@stormglass/contract';
import { type DagName, functionsCalledBy, withSubDags } from '@stormglass/core';
import type { TriggerChange } from '../../base/document/document.ts';
import type { FixedKey } from '../../base/document/fixed-key.ts';
import type { BlockChange } from '../../base/diff/block-changes.ts';
import type { ForgottenItems } from './forgotten-items.ts';
import type { Resumer } from '../problems/unfit-resumes.ts';
import type { ReplayedDraft } from '../../base/run/compare/replayed-draft.ts';

export interface Change {
  readonly kind: 'dag' | 'function' | 'trigger';
  readonly name: string;
  readonly isNew: boolean;
  /** A trigger as it is afterwards. Absent if it is deleted. */
  readonly body?: TriggerChange['body'];
}

export interface SignatureChange {
  readonly name: string;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export interface Publication {
  readonly changes: readonly Change[];
  /** The unchanged DAGs that run one of the changes, at any depth. */
  readonly dags: readonly DagName[];
  readonly triggers: readonly TriggerDetail[];
  /** The functions that lose a parameter's name. */
  readonly signatures: readonly SignatureChange[];
  /** The DAGs among `changes` whose edges only move to renamed parameters. */
  readonly followers: readonly DagName[];
  readonly breaks: readonly DagName[];
  /** The DAGs whose blocks resume the runs of the open DAG. */
  readonly resumers?: readonly Resumer[];
  /** The open DAG, if it is among `changes`, with the lines that say how it changes. */
  readonly open?:
    | {
        readonly name: DagName;
        /** A better name for an untitled DAG. */
        readonly proposed?: DagName | undefined;
        readonly lines: readonly string[];
        readonly blocks?: readonly BlockChange[];
      }
    | undefined;
  /** The open DAG's requests whose idempotency key is the same in all runs. */
  /** The draft, and the names of the published definitions that it changes. Absent if it changes none. */
  readonly replay?:
    | { readonly draft: ReplayedDraft; readonly names: readonly string[] }
    | undefined;
  readonly fixedKeys?: readonly FixedKey[] | undefined;
  readonly forgotten?: readonly ForgottenItems[] | undefined;
  readonly warnings?: BundleImported['warnings'];
  readonly dagWarnings?: BundleImported['dagWarnings'];
}

const changesOf = (paths: readonly string[], isNew: boolean): Change[] =>
  paths.flatMap((path) => {
    const [list, name = ''] = path.split('/');
    return list === 'triggers' ? [] : { kind: list === 'dags' ? 'dag' : 'function', name, isNew };
  });

export function reachOf(
  { created, updated, breaks = [], warnings, dagWarnings }: BundleImported,
  dags: readonly Pick<DagDetail, 'name' | 'nodes' | 'edges'>[],
  triggers: readonly TriggerDetail[],
  ofTriggers: readonly TriggerChange[] = [],
): Pick<Publication, 'changes' | 'dags' | 'triggers' | 'breaks' | 'warnings' | 'dagWarnings'> {
  const changes = [
    ...changesOf(updated, false),
    ...changesOf(created, true),
    ...ofTriggers.map(({ name, body, etag }): Change => ({
      kind: 'trigger',
      name,
      isNew: etag === undefined,
      body,
    })),
  ];
  const isChanged = (kind: Change['kind'], name: string | undefined): boolean =>
    changes.some((change) => change.kind === kind && change.name === name);
  const byName = new Map(dags.map((dag) => [dag.name, dag]));
  const reached = [...byName.keys()].filter((name) =>
    [...withSubDags([name], (one) => byName.get(one)).values()].some(
      (dag) =>
        isChanged('dag', dag.name) ||
        functionsCalledBy(dag).some((one) => isChanged('function', one)),
    ),
  );
  return {
    changes,
    dags: reached.filter((name) => !isChanged('dag', name)),
    triggers: triggers
      .filter(({ name }) => !isChanged('trigger', name))
      .filter((trigger) =>
        trigger.dag === undefined
          ? isChanged('function', trigger.function)
          : reached.includes(trigger.dag),
      ),
    breaks,
    warnings,
    dagWarnings,
  };
}
