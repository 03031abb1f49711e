/**
 * The role that each route needs, written down apart from the routes.
 */
import type { AccessRole } from '@stormglass/contract';

const IN_SPACE =
  '(functions|blobs|blob-lookups|dags|triggers|traffic|api-keys|holds|deleted|invocations|keys?|key-prefixes|key-lookups|key-summaries|key-replicas|usage|indexes|examples|outbound-hosts|secrets|reach|replays|copies|projects|bundles?|cluster$|cluster/workers/x/cache)';

/** The first match counts. A route that matches nothing is the owner's. */
const NEEDS: readonly (readonly [string, AccessRole | 'nothing'])[] = [
  ['GET /(healthz|readyz)$', 'nothing'],
  ['PUT (/spaces/[^/]+)?/outbound-hosts$', 'owner'],
  ['POST (/spaces/[^/]+)?/forget$', 'owner'],
  ['\\w+ /sign-in', 'nothing'],
  ['\\w+ /me(/link)?$', 'follow'],
  [
    'GET /(openapi.json|docs|events|lead|questions/x|lessons|lessons/x|lectures|lectures/x|spaces|spaces/class)$',
    'follow',
  ],
  ['PUT /(questions|lessons)/x/mine$', 'follow'],
  ['POST /class/poll$', 'follow'],
  ['(GET|PUT) /class/rounds', 'follow'],
  ['\\w+ /class/(rounds|repairs)', 'present'],
  ['GET /invocations/x/(requests|responses)/', 'edit'],
  ['GET /spaces/class/invocations/x/(requests|responses)/', 'present'],
  [`GET (/spaces/class)?/${IN_SPACE}`, 'follow'],
  ['POST (/spaces/class)?/(key-lookups|key-summaries|query|count)$', 'follow'],
  [`\\w+ /${IN_SPACE}`, 'edit'],
  ['\\w+ /(spaces/class|invitations|people|lead|questions|lessons|lectures)', 'present'],
  ['GET /class$', 'present'],
  ['GET /cluster/history$', 'follow'],
  ['POST /cluster/workers/x/kill$', 'present'],
];

export const needsOf = (route: string) =>
  NEEDS.find(([pattern]) => new RegExp(`^${pattern}`, 'u').test(route))?.[1] ?? 'owner';
