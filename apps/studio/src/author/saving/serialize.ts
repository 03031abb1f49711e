/** Serialises publishing, renaming and catching up, so that none takes another's write for a remote one. */
import { oneAtATime } from '@stormglass/core';
import { questionStore } from './question-store.ts';

export const serialize = oneAtATime();

/** A key that is pressed while a question is open must not queue another. */
export const unlessAsking = async <T>(task: () => Promise<T>): Promise<T | undefined> =>
  questionStore.getState() === undefined ? serialize(task) : undefined;
