/**
 * The settings with which the bridge loads and calls a definition.
 */
import { type FunctionDefinition, parseCallAddress } from '@stormglass/core';
import type { FormSettings } from '../bridge/module-forms.ts';

/** The parameters of the function whose body is a CommonJS script, as the bridge passes them. */
export const SCRIPT_PARAMETERS = 'exports, require, module';

export const codeOf = ({ artifact, javascript }: FunctionDefinition): string =>
  artifact?.code ?? javascript;

/** Whether the function is the default export of an ES module, and has nothing beside it. */
export const isPlain = ({ entry, env, artifact }: FunctionDefinition): boolean =>
  entry === undefined && env === undefined && artifact === undefined;

export function formSettingsOf(definition: FunctionDefinition): FormSettings {
  const { name, version, memoryMb, entry, artifact, env, cloudPosition = -1 } = definition;
  const isArtifact = artifact !== undefined;
  const region = env?.['AWS_REGION'];
  return {
    isScript: isArtifact || entry?.isCommonJs === true,
    isArtifact,
    exportName: isArtifact ? undefined : entry?.exportName,
    env,
    cloudPosition,
    handler: definition.isHandler && {
      functionName: name,
      // Lambda gives both as text.
      functionVersion: String(version),
      memoryLimitInMB: String(memoryMb),
      invokedFunctionArn: `arn:aws:lambda:${typeof region === 'string' ? region : 'us-east-1'}:000000000000:function:${name}`,
      takesCallback: entry?.takesCallback === true,
    },
  };
}

export const runIdOf = (callId: string): string => parseCallAddress(callId)?.invocation ?? callId;
