/** Large type for a projector: `present=1` in the address, switched with Shift+P. */
import { useCommandKeys } from '../ui/commands.ts';
import { changeQuery, useAddressQuery } from '../address/use-address-query.ts';

/** The value for the screen's `data-presenting`. */
export function usePresenting(): true | undefined {
  const isPresenting = useAddressQuery()['present'] === '1';
  useCommandKeys({ present: () => changeQuery({ present: isPresenting ? undefined : 1 }) });
  return isPresenting || undefined;
}
