/** The Lab in a class: it follows the presenter, or leads the class through the presented experiment. */
import { type LeadPlace, PLACE_LENGTH_MAX } from '@stormglass/contract';
import type { Experiment } from '@stormglass/contract/lab';
import { useEffect, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { mayPresent, useClass } from '../../../base/class/class-store.ts';
import { Dock } from '../../../base/class/Dock.tsx';
import { Blank } from '../../../base/class/lead/Blank.tsx';
import { LeadDock } from '../../../base/class/lead/LeadDock.tsx';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import type { OpenLab } from '../lab-store.ts';
import { encodeLink } from '../link/encode-link.ts';
import { useLedLab } from './use-led-lab.ts';

export function LabInClass({ presented }: { readonly presented: OpenLab | undefined }) {
  const mayLead = useClass(mayPresent);
  useLedLab();
  return (
    presented !== undefined &&
    mayLead && (
      <>
        <Offer key={presented.id} open={presented} />
        <Blank />
      </>
    )
  );
}

/** An experiment from a space that followers cannot read goes to them only on request. */
function Offer({ open: { experiment, origin } }: { readonly open: OpenLab }) {
  const { space } = useBackend();
  const isPrivate = (origin.editHref ?? origin.stepHref) !== undefined && space !== 'class';
  const [status, setStatus] = useState<'asking' | 'leading' | 'hidden'>(
    isPrivate ? 'asking' : 'leading',
  );
  if (status === 'hidden') return null;
  if (status === 'leading') return <Leading experiment={experiment} />;
  return (
    <Dock label="Presenting">
      <p role="status">
        <b>The class does not follow yet.</b> Leading sends this Lab’s code and data to everybody.
      </p>
      <TouchButton variant="primary" onClick={() => setStatus('leading')}>
        Lead the class
      </TouchButton>
      <TouchButton variant="plain" onClick={() => setStatus('hidden')}>
        Only on the wall
      </TouchButton>
    </Dock>
  );
}

async function placeOf(experiment: Experiment): Promise<LeadPlace | 'too-large'> {
  const encoded = await encodeLink(experiment);
  if (!encoded.ok) return 'too-large';
  const place = { lab: { link: encoded.hash } };
  // The pause that ends a lead repeats its place.
  const { length } = JSON.stringify({ ...place, isPaused: true });
  return length > PLACE_LENGTH_MAX ? 'too-large' : place;
}

function Leading({ experiment }: { readonly experiment: Experiment }) {
  const [place, setPlace] = useState<LeadPlace | 'too-large'>();
  useEffect(() => {
    const stopped = new AbortController();
    void placeOf(experiment).then((next) => stopped.signal.aborted || setPlace(next));
    return () => stopped.abort();
  }, [experiment]);
  if (place !== 'too-large') return place && <LeadDock place={place} />;
  return (
    <Dock label="Presenting">
      <p role="status">
        <b>The class cannot follow this Lab.</b> It is too large for a link. Remove data in Setup,
        or hand it out as a file.
      </p>
    </Dock>
  );
}
