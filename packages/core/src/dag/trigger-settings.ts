/**
 * The settings of triggers, and their defaults (docs/reference/endpoints.md).
 */

/**
 * The ports of a DAG that its endpoint's caller may fill even though they have a value: a list of
 * `node.port`, all those whose only value is a parameter's default, or all.
 */
export type OpenedPorts = string[] | 'defaults' | '*';

export interface TriggerSettings {
  readonly open?: OpenedPorts | undefined;
  /** Functions see the public address of the endpoints instead of the raw `Host` header. */
  readonly publicAddress?: boolean | undefined;
}

/** The settings that a trigger states. */
export const triggerSettingsOf = ({ open, publicAddress }: TriggerSettings): TriggerSettings => ({
  ...(open !== undefined && { open }),
  ...(publicAddress !== undefined && { publicAddress }),
});

interface Trigger extends TriggerSettings {
  readonly dag?: string | undefined;
  readonly http?: { readonly rollbackOn5xx?: boolean | undefined } | undefined;
  readonly schedule?: object | undefined;
}

/**
 * States the default of each setting that this kind of trigger reads, as saving does. `rollbackOn4xx` has no
 * default.
 */
export function withTriggerDefaults<Body extends Trigger>(body: Body): Body {
  const { dag, http, schedule, open = [], publicAddress = true } = body;
  return {
    ...body,
    ...(http && { http: { ...http, rollbackOn5xx: http.rollbackOn5xx ?? true } }),
    ...(http && dag !== undefined && { open }),
    ...((http ?? schedule) && { publicAddress }),
  };
}
