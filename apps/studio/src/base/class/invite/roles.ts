/** The roles that an invitation can give, in the words of the screen. */
import { useClass } from '../class-store.ts';

export const roles = [
  { role: 'follow', title: 'Follow', text: 'watch, answer, do lessons' },
  { role: 'edit', title: 'Edit', text: 'and has a space of their own' },
  { role: 'present', title: 'Present', text: 'and may lead the class' },
] as const;

export const useIsOwner = (): boolean => useClass(({ me }) => me?.role === 'owner');
