/** The question to the user on which a save is waiting. */
import type { DagName } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';

export interface ConflictQuestion {
  readonly kind: 'conflict';
  readonly name: string;
  readonly mine: string;
  /** The server's version; `undefined` if it was deleted. */
  readonly theirs: { readonly version: number; readonly text: string } | undefined;
}

export interface BreaksQuestion {
  readonly kind: 'breaks';
  readonly name: string;
  readonly before: readonly string[];
  readonly after: readonly string[];
  readonly dags: readonly DagName[];
}

type Question = ConflictQuestion | BreaksQuestion;

export type SaveChoice = 'cancel' | 'save' | 'take-theirs' | 'save-and-update';

interface Pending {
  readonly question: Question;
  readonly choose: (choice: SaveChoice) => void;
}

export const questionStore = createStore<Pending | undefined>(() => undefined);

export async function promptUser(question: Question): Promise<SaveChoice> {
  const choice = await new Promise<SaveChoice>((choose) =>
    questionStore.setState({ question, choose }, true),
  );
  questionStore.setState(undefined, true);
  return choice;
}
