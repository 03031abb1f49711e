/** The question to the user on which a save is waiting. */
import type { DagName } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';

export interface ConflictQuestion {
  readonly is: 'conflict';
  readonly name: string;
  readonly mine: string;
  /** The server's version; `undefined` if it was deleted. */
  readonly theirs: { readonly version: number; readonly text: string } | undefined;
}

export interface BreaksQuestion {
  readonly is: 'breaks';
  readonly name: string;
  readonly before: readonly string[];
  readonly after: readonly string[];
  readonly dags: readonly DagName[];
}

type Question = ConflictQuestion | BreaksQuestion;

export type Choice = 'cancel' | 'save' | 'take-theirs' | 'save-and-update';

interface Pending {
  readonly question: Question;
  readonly choose: (choice: Choice) => void;
}

export const questionStore = createStore<Pending | undefined>(() => undefined);

export async function ask(question: Question): Promise<Choice> {
  const choice = await new Promise<Choice>((choose) =>
    questionStore.setState({ question, choose }, true),
  );
  questionStore.setState(undefined, true);
  return choice;
}
