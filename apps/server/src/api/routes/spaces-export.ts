/**
 * The spaces' part of the class's export: the sources, DAGs and keys that closing deletes. They are read as
 * fast as the client takes them.
 */
import { spaceNotFound } from '@stormglass/control';
import { valueOf } from '@stormglass/core';
import { StoreRefusal } from '@stormglass/runtime';
import { scanKeys } from '../../spaces/scan-keys.ts';
import type { Space } from '../../spaces/space.ts';
import { dagDetailOf } from './dags.ts';
import { functionDetailOf } from './functions.ts';
import type { ServerContext } from './server-context.ts';

async function* keyTexts({ cluster }: ServerContext, space: Space): AsyncGenerator<string> {
  for await (const [key, capsule] of scanKeys(cluster.client.in(space.record.id), ''))
    yield `{"key":${JSON.stringify(key)},"kind":"${capsule.kind}","value":${valueOf(capsule) ?? 'null'}}`;
  // A file that lacks data must not look complete.
  if (space.record.isDeleted === true) throw new StoreRefusal(spaceNotFound(space.record.name));
}

async function* exported(context: ServerContext, spaces: readonly Space[]): AsyncGenerator<object> {
  for (const space of spaces) {
    const { record } = space;
    const { registry } = context.cluster.client.in(record.id);
    yield {
      space: record.name,
      title: record.title,
      people: context.spaces.peopleOf(record),
      functions: registry.functions().map(functionDetailOf),
      dags: registry.dags().map(dagDetailOf),
      keys: keyTexts(context, space),
    };
  }
}

export async function exportSpaces(
  context: ServerContext,
): Promise<{ spaces: AsyncIterable<object> }> {
  const spaces = context.spaces.all().filter(({ record }) => record.kind !== 'main');
  const usageOf = await context.cluster.client.usageOfAll(spaces.map(({ record }) => record.id));
  const used = spaces.filter(({ record }) => {
    const { functions, keys } = usageOf(record.id);
    return functions + keys > 0;
  });
  return { spaces: exported(context, used) };
}
