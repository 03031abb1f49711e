/**
 * Moves waiting runs to the newest versions (docs/internals/runs.md#moves). Each run is checked and moved
 * under its lock, so a resume happens entirely before or entirely after the move.
 */
import type { MovedInvocations } from '@stormglass/contract';
import { type Dag, handlerNodeOf, type InvocationId, signaturesOf } from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { reachOf } from '../catalog/invoked-names.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { isWaitingRun } from '../protocol/accepted-records.ts';
import { isTrial } from '../protocol/run-record.ts';
import type { AcceptedRuns } from '../runs/accepted-runs.ts';
import { follow } from '../runs/follow-target.ts';
import { isAtRest, type Run } from '../runs/run.ts';
import { nameUnder } from '../runs/run-names.ts';
import type { Take } from '../runs/run-table.ts';
import { fitMove, type MoveTarget, ownRenames } from './fit-move.ts';
import type { Renamed } from '../runs/renamed-nodes.ts';

export interface MoveOptions {
  readonly renamed?: Renamed | undefined;
  /** Whether `renamed` covers several DAGs. Each run then uses only the entries that apply to its DAG. */
  readonly isForMany?: boolean | undefined;
  readonly isDryRun?: boolean | undefined;
  /** The name of the token that requested the move. */
  readonly actor?: string | undefined;
}

interface MovesDependencies {
  readonly catalog: Catalog;
  readonly accepted: AcceptedRuns;
  readonly turns: ControlPorts['turns'];
  /** The status of any run; `undefined` if it is unknown. */
  readonly statusOf: (id: InvocationId) => Promise<string | undefined>;
}

const MOVED_AT_ONCE_MAX = 50;
const RUNNING = 'It is running. Move it when it is suspended.';
const DELETED = 'Its function or DAG has been deleted.';

/**
 * Identifies a set of versions by their nonces, because a run's stored copy of a function has a different
 * version number. `undefined` if a definition has no nonce.
 */
function savesOf({ dags, functions }: BroughtDefinitions): string | undefined {
  const all = [...dags, ...functions];
  if (all.some(({ nonce }) => nonce === undefined)) return undefined;
  return all.map(({ id, name, nonce }) => `${id} ${name} ${nonce}`).join(' ');
}

export class Moves {
  readonly #deps: MovesDependencies;

  constructor(deps: MovesDependencies) {
    this.#deps = deps;
  }

  /**
   * Call on the controller. Resolves when the moves are durable. A run that is already current counts as
   * moved.
   */
  move(ids: readonly InvocationId[], options: MoveOptions = {}): Promise<MovedInvocations> {
    return this.moveEach(ids, (id) => this.moveOne(id, options));
  }

  /** @param moveOne resolves like {@link moveOne} */
  async moveEach(
    ids: readonly InvocationId[],
    moveOne: (id: InvocationId) => Promise<string | undefined>,
  ): Promise<MovedInvocations> {
    const { turns } = this.#deps;
    const answer: MovedInvocations = { moved: [], unfit: [] };
    for (const left = [...new Set(ids)]; left.length > 0;) {
      if (turns.isSliceOver()) await turns.nextTurn();
      const moves = left
        .splice(0, MOVED_AT_ONCE_MAX)
        .map(async (id) => ({ id, detail: await moveOne(id) }));
      await Promise.allSettled(moves);
      for (const { id, detail } of await Promise.all(moves))
        if (detail === undefined) answer.moved.push(id);
        else answer.unfit.push({ id, detail });
    }
    return answer;
  }

  /** Resolves with the reason if the run does not fit. */
  async moveOne(id: InvocationId, options: MoveOptions): Promise<string | undefined> {
    const { accepted, statusOf } = this.#deps;
    const found = await accepted.table.withRun(id, async (run, take) =>
      run === undefined || run.state.status === 'ended'
        ? undefined
        : { incompatibility: await this.#inTurn(run, take, options) },
    );
    if (found !== undefined) return found.incompatibility;
    const status = await statusOf(id);
    if (status === undefined) return 'No such run is known here.';
    return status === 'running' ? RUNNING : 'It has ended.';
  }

  async #inTurn(run: Run, take: Take, options: MoveOptions) {
    const { renamed: asked = {}, isForMany = false, isDryRun, actor } = options;
    const { catalog, accepted } = this.#deps;
    const { saved } = run;
    if (isTrial(saved) || saved.request?.only !== undefined)
      return 'It runs a draft or a part of a DAG, which has no newer version.';
    const pinned = await accepted.programs.definitionsOf(run);
    if (pinned === undefined || !isWaitingRun(saved))
      return isAtRest(run) ? this.#incompatibilityOfUnpinned(run) : RUNNING;
    // Do not await between here and `take`, so that the run gets exactly the versions it was checked against.
    const target = catalog.targetOf(run.program);
    if (target === undefined) return DELETED;
    if (target.kind === 'function') return 'Its arguments do not fit the newest version.';
    const newest = this.#newestOf(target.dag);
    const saves = savesOf(pinned);
    if (saves !== undefined && saves === savesOf(newest.definitions)) return undefined;
    if (!isAtRest(run) || accepted.hasSent(run)) return RUNNING;
    const isDagSame =
      saves !== undefined &&
      savesOf({ ...pinned, functions: [] }) === savesOf({ ...newest.definitions, functions: [] });
    const renamed = isForMany ? ownRenames(isDagSame ? {} : asked, pinned, newest) : asked;
    const fitted = fitMove(saved, pinned, newest, renamed);
    if (typeof fitted === 'string') return fitted;
    if (isDryRun === true) return undefined;
    const pin = accepted.programs.pinOfVersions(newest.definitions);
    const [program, name] = [
      catalog.programOf(target),
      nameUnder(catalog, target, fitted.request.arguments),
    ];
    await take({ type: 'moved', target, program, pin, fitted, name, actor });
    return undefined;
  }

  /** A run that has not pinned its versions yet uses the newest ones anyway, if its arguments fit them. */
  async #incompatibilityOfUnpinned(run: Run): Promise<string | undefined> {
    const { catalog } = this.#deps;
    if (catalog.targetOf(run.program) === undefined) return DELETED;
    const followed = await follow(catalog, run, { senders: this.#deps.accepted.sendersOf(run) });
    return followed?.ok === true && followed.value.earlier === undefined
      ? undefined
      : 'Its arguments, or the keys of its requests, do not fit the newest version.';
  }

  #newestOf(dag: Dag): MoveTarget {
    const { catalog } = this.#deps;
    const find = catalog.lookup();
    const signatureOf = signaturesOf(
      (name) => catalog.functions.find(name),
      (name) => catalog.dags.find(name),
    );
    return {
      ...{ dag, find, definitions: reachOf(dag, find) },
      nameOf: catalog.nameOf,
      handlerPortsOf: ({ onFailure }) =>
        (onFailure && signatureOf(handlerNodeOf(onFailure)))?.parameters.map(({ name }) => name) ??
        [],
    };
  }
}
