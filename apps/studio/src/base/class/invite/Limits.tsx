/** An invitation's title, its end and its number of places. */
import type { InvitationDetail, InvitationPatch } from '@stormglass/contract';
import { useState } from 'react';
import { TouchSelect } from '../../ui/TouchSelect.tsx';
import { useClass } from '../class-store.ts';
import { change } from './invite-store.ts';
import styles from './InviteDialog.module.css';

const HOUR_MS = 3_600_000;
/** An invitation's end signs its people out, so no end nearer than this is offered. */
const REMAINING_MIN_MS = 600_000;
const HOURS = [1, 2, 3, 4, 8, 24];
const PLACES = [1, 10, 30, 60, 100, 200, 500, 1_000];

const ascending = (numbers: readonly number[]) => [...new Set(numbers)].toSorted((a, b) => a - b);

function untilText(until: Date, now: Date): string {
  const time = until.toLocaleTimeString('en-GB', { timeStyle: 'short' });
  const day = until.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return `until ${time} ${until.toDateString() === now.toDateString() ? 'today' : `on ${day}`}`;
}

export function Limits({ invitation }: { readonly invitation: InvitationDetail }) {
  const { id, title = '', until, peopleMax } = invitation;
  const [now] = useState(() => new Date());
  const [typedTitle, setTypedTitle] = useState(title);
  const fullHourMs = new Date(now.getTime() + REMAINING_MIN_MS).setMinutes(0, 0, 0);
  // A presenter invites for no longer than the own sign-in lasts.
  const ownEndMs = useClass(({ me }) =>
    me?.role === 'present' && me.until !== null ? Date.parse(me.until) : Infinity,
  );
  const endsMs = ascending([
    Date.parse(until),
    ...HOURS.map((hours) => Math.min(fullHourMs + hours * HOUR_MS, ownEndMs)),
  ]);
  const patch = (body: InvitationPatch) => void change('PATCH', `/invitations/${id}`, body);
  return (
    <div className={styles['limits']}>
      <label>
        Name of the class
        <input
          value={typedTitle}
          maxLength={100}
          onChange={(event) => setTypedTitle(event.currentTarget.value)}
          onBlur={() => typedTitle !== title && patch({ title: typedTitle })}
          onKeyDown={({ key }) => key === 'Enter' && patch({ title: typedTitle })}
        />
      </label>
      <label>
        Valid
        <TouchSelect
          value={Date.parse(until)}
          onChange={(event) =>
            patch({ until: new Date(Number(event.currentTarget.value)).toISOString() })
          }
        >
          {endsMs.map((endMs) => (
            <option key={endMs} value={endMs}>
              {untilText(new Date(endMs), now)}
            </option>
          ))}
        </TouchSelect>
      </label>
      <label>
        Places
        <TouchSelect
          value={peopleMax}
          onChange={(event) => patch({ peopleMax: Number(event.currentTarget.value) })}
        >
          {ascending([peopleMax, ...PLACES]).map((places) => (
            <option key={places} value={places}>
              {places}
            </option>
          ))}
        </TouchSelect>
      </label>
    </div>
  );
}
