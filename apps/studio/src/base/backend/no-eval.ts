/**
 * zod tries `eval` when its first schema is defined. The content security policy forbids that, and
 * Firefox logs an error for the attempt. Import this before any schema.
 */
import * as z from 'zod';

z.config({ jitless: true });
