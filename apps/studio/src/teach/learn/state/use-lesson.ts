import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useClass } from '../../../base/class/class-store.ts';
import { digestOfLesson, libraryStore, loadLesson } from './library.ts';

/** Loads the lesson if this page lacks it, or if the presenter or the server has another text of it. */
export function useLesson(id: string) {
  const { list, loaded } = useStore(libraryStore);
  const lesson = loaded.get(id);
  const led = useClass(({ lead }) => lead?.at?.lesson);
  const isConnected = useClass(({ status }) => status === 'connected');
  const [failure, setFailure] = useState<string>();
  const listedDigest = list.find((each) => each.id === id)?.digest ?? '';
  const ledDigest = (led?.id === id ? led.digest : undefined) ?? '';
  const isCurrent =
    lesson !== undefined &&
    [listedDigest, ledDigest].every((digest) => digestOfLesson(lesson).startsWith(digest));
  useEffect(() => {
    if (!isCurrent) void loadLesson(id).then(setFailure);
  }, [id, isCurrent, listedDigest, ledDigest, isConnected]);
  return { lesson, failure };
}
