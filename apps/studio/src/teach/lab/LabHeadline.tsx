/** The headline of Play, Compare and Search. */
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { HeadlineBand, type HeadlineBandProps } from '../../inspect/step/HeadlineBand.tsx';

export function LabHeadline(props: Omit<HeadlineBandProps, 'isPresenting'>) {
  const isPresenting = useAddressQuery()['present'] === '1';
  return <HeadlineBand {...props} isPresenting={isPresenting} />;
}
