/** The question to the user on which publishing or discarding is waiting. */
import { createStore } from 'zustand/vanilla';
import type { Publication } from './publication.ts';

export interface ConflictQuestion {
  readonly kind: 'conflict';
  readonly name: string;
  readonly mine: string;
  /** The server's version; `undefined` if it was deleted. */
  readonly theirs: { readonly version: number; readonly text: string } | undefined;
}

export interface PublishQuestion extends Publication {
  readonly kind: 'publish';
}

export interface DiscardQuestion {
  readonly kind: 'discard';
  readonly names: readonly string[];
  /** The functions among them that were never published. */
  readonly unpublished: readonly string[];
}

type Question = ConflictQuestion | PublishQuestion | DiscardQuestion;

/** `edited`: a button of the dialog has changed the draft, so the question is out of date. */
export type Choice = 'cancel' | 'confirm' | 'take-theirs' | 'edited';

interface Pending {
  readonly question: Question;
  readonly choose: (choice: Choice) => void;
}

export const questionStore = createStore<Pending | undefined>(() => undefined);

export async function promptUser(question: Question): Promise<Choice> {
  const choice = await new Promise<Choice>((choose) =>
    questionStore.setState({ question, choose }, true),
  );
  questionStore.setState(undefined, true);
  return choice;
}
