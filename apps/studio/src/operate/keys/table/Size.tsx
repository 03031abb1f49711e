/** The bytes under a prefix. Measuring reads every value, so many keys are measured only on request. */
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { DiskUsage } from '../DiskUsage.tsx';

const MEASURED_UNASKED_MAX = 2_000;

export function Size({ prefix, keys }: { readonly prefix: string; readonly keys: number }) {
  const [isAsked, setAsked] = useState(false);
  if (isAsked || keys <= MEASURED_UNASKED_MAX) return <DiskUsage prefix={prefix} />;
  return (
    <p>
      <Button variant="link" onPress={() => setAsked(true)}>
        Measure their size
      </Button>
    </p>
  );
}
