/** Serialises publishing, renaming and catching up, so that none takes another's write for a remote one. */
import { oneAtATime } from '@stormglass/core';
import { beginWork } from '../../base/ui/busy.ts';
import { questionStore } from './question-store.ts';

const inTurn = oneAtATime();

/** The page is busy during the task, except while the task waits for the user's answer. */
export const serialize = <T>(task: () => Promise<T>): Promise<T> =>
  inTurn(async () => {
    let endWork = beginWork();
    const unsubscribe = questionStore.subscribe((question) => {
      endWork();
      if (question === undefined) endWork = beginWork();
    });
    try {
      return await task();
    } finally {
      unsubscribe();
      endWork();
    }
  });

/** A key that is pressed while a question is open must not queue another. */
export const unlessAsking = async <T>(task: () => Promise<T>): Promise<T | undefined> =>
  questionStore.getState() === undefined ? serialize(task) : undefined;
