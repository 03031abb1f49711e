import type { TokenRole } from '@stormglass/contract';

export const TOKEN_ROLE_TEXTS: Readonly<Record<TokenRole, string>> = {
  read: 'Sees everything, and changes nothing.',
  operate: 'Runs, resumes, retries and cancels. Edits nothing.',
  deploy: 'Runs and edits functions, DAGs, keys and secrets.',
};
