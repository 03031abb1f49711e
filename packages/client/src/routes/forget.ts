/** `/api/v1/forget`. */
import { type ForgetBody, forgetKeysRoute, type Forgotten } from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

/** Deletes keys with their past, and the ended runs that touched them. Only the owner may. */
export const forget: Call<[body: ForgetBody], Forgotten> = call(forgetKeysRoute);
