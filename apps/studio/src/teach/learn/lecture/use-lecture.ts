/** Fetches a lecture, on `/learn` and in the studio. */
import type { Lecture } from '@stormglass/lessons';
import { useEffect, useState } from 'react';
import { getWithRetries } from '../../../base/class/api.ts';

interface Loaded {
  readonly lecture?: Lecture | undefined;
  readonly failure?: string;
}

/** @param known a lecture that came with the page */
export function useLecture(id: string, known?: Lecture): Loaded {
  const [loaded, setLoaded] = useState<Loaded>({ lecture: known });
  useEffect(() => {
    if (known !== undefined) return;
    void getWithRetries<{ readonly parsed: Lecture }>(`/lectures/${encodeURIComponent(id)}`).then(
      (response) =>
        setLoaded(
          response.ok
            ? { lecture: response.value.parsed }
            : {
                failure:
                  response.problem.status === 404
                    ? `There is no lecture "${id}" on this server.`
                    : response.problem.detail,
              },
        ),
    );
  }, [id, known]);
  return loaded;
}
