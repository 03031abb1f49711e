/**
 * The spaces of this server, and who is let into one.
 */
import { type PersonDetail, type Problem, problemOf } from '@stormglass/contract';
import { type InSpace, SpaceDirectory, spaceNotFound } from '@stormglass/control';
import { HistoryThread } from '@stormglass/history';
import type { SignIns } from '../access/sign-ins.ts';
import { refusalOf, type SpaceAction } from './space-rights.ts';
import { Space, type SpaceDependencies } from './space.ts';

export type Admission =
  | { readonly ok: true; readonly space: Space }
  | { readonly ok: false; readonly problem: Problem };

export class ServerSpaces extends SpaceDirectory<Space> {
  constructor(deps: SpaceDependencies, signIns: SignIns) {
    // The history of `main` keeps a thread to itself.
    const ofOthers = { ...deps, historyThread: new HistoryThread() };
    super(
      deps.cluster,
      signIns,
      (record, isStored) => new Space(record.kind === 'main' ? deps : ofOthers, record, isStored),
    );
  }

  admit(caller: PersonDetail, name: string, action: SpaceAction): Admission {
    const space = this.find(name);
    if (space === undefined) return { ok: false, problem: problemOf(spaceNotFound(name)) };
    const problem = refusalOf(caller, space.record, action);
    return problem === undefined ? { ok: true, space } : { ok: false, problem };
  }

  readonly withNoteRuns: InSpace = async (id, work) => {
    const space = this.findById(id);
    await space?.use(({ noteRuns }) => work(noteRuns));
    return space !== undefined;
  };
}
