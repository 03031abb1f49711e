/**
 * The function that a source has, and the adapter that its artifact needs if it is another platform's.
 */
import type { AdaptedForm, FunctionForm } from '@stormglass/core';
import type { AnyNode } from 'acorn';
import type { Signature } from './read-signature.ts';

export interface AdapterSettings {
  readonly form: AdaptedForm;
  /** The position of `cloud` in the author's signature. */
  readonly cloudPosition?: number | undefined;
  /** The source gives its function to the platform's library. Without a name it gives only one. */
  readonly registered?: { readonly name?: string | undefined } | undefined;
  /** A function that returns no promise ends when it calls back. */
  readonly takesCallback?: boolean | undefined;
  /** It takes a message, a timer or the bare body, where others of its form take a request. */
  readonly takesValue?: boolean | undefined;
  /** For `google`: an export takes a background event, a CloudEvent, or both parts of the former as one. */
  readonly signature?: 'event' | 'cloudevent' | 'legacy' | undefined;
  /** For `azure`: the name of the parameter that takes the value. */
  readonly inputName?: string | undefined;
  /** For `openwhisk`: the port of all parameters, then one for each that the signature names. */
  readonly ports?: readonly string[] | undefined;
  /**
   * For `openwhisk`: `main(params)` is a function with a port too. Away from a URL it gets and returns any
   * value.
   */
  readonly isAlsoPlain?: boolean | undefined;
  /**
   * For `fetch`, unless it is a Worker's export: it gets a context in place of `env`, or the source listens.
   */
  readonly variant?: 'context' | 'listener' | undefined;
  /** For `fetch`: the headers that get the caller's address. */
  readonly addressHeaders?: readonly string[] | undefined;
  /** For `context`: the export for each method. `*` is any other. */
  readonly routes?:
    | readonly {
        readonly method: string;
        readonly name: string;
        readonly cloudPosition?: number | undefined;
      }[]
    | undefined;
  readonly takesOnlyContext?: boolean | undefined;
  /** For `context`: it may return nothing, and gets a request on a schedule. */
  readonly isNetlify?: boolean | undefined;
  /** For `context`: the patterns of Netlify's `config.path`. */
  readonly paths?: readonly string[] | undefined;
  /** For `listener`: it is a Worker, which has its variables as globals. */
  readonly hasGlobalVariables?: boolean | undefined;
}

/** How the function of this name is called now. */
export interface SavedForm {
  readonly form: FunctionForm;
  readonly ports: readonly string[];
}

export interface FoundEntry extends Signature {
  /** Absent for the default export of a module, and for `module.exports` itself. */
  readonly exportName: string | undefined;
  /** It is at the top level of a source that exports nothing. */
  readonly isUnexported: boolean;
  readonly isHandler: boolean;
  readonly takesCallback: boolean;
  /** The parameter `cloud`, if it is in the source itself. */
  readonly cloud: AnyNode | undefined;
  /** The artifact has this adapter around the function. The signature is then the adapter's. */
  readonly adapter?: AdapterSettings | undefined;
  /** Its text is ambiguous, and it has ports because its saved version has. */
  readonly keepsPorts?: boolean | undefined;
}

/** A handler always gets `cloud`, in its context. Without such a parameter it counts as the fourth. */
export const HANDLER_PARAMETERS = 3;

/** Every adapter but OpenWhisk's is a handler. */
export function adaptedEntry(adapter: AdapterSettings): FoundEntry {
  const { form, ports = ['event'] } = adapter;
  const isHandler = form !== 'openwhisk';
  return {
    exportName: undefined,
    isUnexported: false,
    isHandler,
    takesCallback: false,
    parameters: ports.map((name) => ({ name, required: false })),
    cloudPosition: isHandler ? HANDLER_PARAMETERS : ports.length,
    cloud: undefined,
    adapter,
  };
}
