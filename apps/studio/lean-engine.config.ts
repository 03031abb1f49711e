// The lessons' engine is the real runtime. A role is one class, so a bundler keeps even those parts of it
// that no line of a lesson can ask for.
import { basename } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { blank } from './size.config.ts';

/**
 * The entrances to those parts, as names of functions and methods by file. Without them their imports go too,
 * and with those the last schemas and Zod.
 */
const LEFT_OUT = Object.entries({
  // Flows and `cloud.invoke`. A lesson's DAG has plain nodes and edges.
  'runtime/src/executor/nested/nested-runner.ts': /^(?:run|runShare|callingsOf|#.*)$/u,
  'runtime/src/executor/nested/scheduler-requests.ts':
    /^(?:count|resolve|parametersOf|loadParts|#.*)$/u,
  'runtime/src/protocol/values/item-results.ts': /^doneItemsOf$/u,
  'core/src/dag/condition.ts': /^parseCondition$/u,
  // Requests to other services, and messages between functions.
  'runtime/src/executor/outbound-calls.ts': /^(?:fetch|abort|hmac|resumeUrl)$/u,
  'runtime/src/gateway/outbound-requests.ts': /^(?:onOutbound|#.*)$/u,
  'runtime/src/executor/messenger.ts': /^(?:accept|onDeliver|onReceipt)$/u,
  // Registering. The simulator puts a lesson's definitions straight into the scheduler's memory.
  'runtime/src/scheduler/registry/registrar.ts':
    /^(?:onRegister|onMembers|onFollow|#changesOf|#storeFrom|#store|#changeOf|#(?:put|delete).*)$/u,
  'runtime/src/storage/records/definitions.ts': /^decode/u,
  // Programs and the controller, of which a lesson has neither.
  'runtime/src/executor/cloud-api.ts': /^#watch$/u,
  'runtime/src/gateway/cluster-calls.ts': /^watchKeys$/u,
  'runtime/src/storage/caches/watchers.ts': /^(?:add|on.*|#.*)$/u,
  'runtime/src/gateway/note-calls.ts': /^(?:take|remove|watch|#.*)$/u,
  'runtime/src/gateway/space-gateway.ts':
    /^(?:register|invokeOnce|recordAnswer|listCache|watchKeys|scan|clear|#cancel|#delete.*)$/u,
});

type Statement = ReturnType<Rolldown.PluginContext['parse']>['body'][number];

type Span = Pick<Statement, 'start' | 'end'>;

/** The functions and methods that a statement declares, with their bodies. */
function functionsIn(statement: Statement): { name: Span | null; body: Span | null }[] {
  const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
  if (node?.type === 'FunctionDeclaration') return [{ name: node.id, body: node.body }];
  if (node?.type === 'VariableDeclaration')
    return node.declarations.flatMap(({ id, init }) =>
      init?.type === 'ArrowFunctionExpression' ? { name: id, body: init.body } : [],
    );
  if (node?.type !== 'ClassDeclaration') return [];
  return node.body.body.flatMap((member) =>
    member.type === 'MethodDefinition' && member.kind === 'method'
      ? { name: member.key, body: member.value.body }
      : [],
  );
}

/** Makes those functions throw, so that a lesson which did reach one would fail and say why. */
export const withoutUnreachable: Plugin = {
  name: 'without-unreachable',
  transform: {
    filter: { id: LEFT_OUT.map(([path]) => `**/packages/${path}`) },
    handler(code, id) {
      const [file, names] = LEFT_OUT.find(([path]) => id.endsWith(`/packages/${path}`)) ?? [];
      if (names === undefined) return null;
      const refusal = `{ throw new Error('lean-engine.config.ts has left this out of ${basename(id)}.'); }`;
      const bodies = this.parse(code, { lang: 'ts' })
        .body.flatMap((statement) => functionsIn(statement))
        .flatMap(({ name, body }) =>
          name && body && names.test(code.slice(name.start, name.end)) ? body : [],
        );
      if (bodies.length === 0) this.error(`${file} no longer has a function that is left out.`);
      return {
        code: bodies.reduceRight(
          (rest, { start, end }) => rest.slice(0, start) + refusal + rest.slice(end),
          code,
        ),
        map: null,
      };
    },
  },
};

/** The engine needs the traits of `cloud`'s members, but not the help that the editor shows for them. */
export const withoutEditorHelp: Plugin = {
  name: 'without-editor-help',
  transform: {
    filter: { id: /\/core\/src\/base\/cloud-members\.ts$/u },
    handler: (code) => ({
      code: code.replaceAll(
        /\b(?:type|description|example):\s+(["'])(?:\\.|(?!\1).)*\1,?/gu,
        blank,
      ),
      map: null,
    }),
  },
};
