/**
 * The variables that another platform sets by itself, and that a function has only if its `env` does.
 * They are not made up, since libraries take them as a sign that the rest of that platform is there.
 */
import type { ModuleExports } from '../source/module-exports.ts';
import { namesOf } from '../source/names.ts';
import { keyOf, nodesOf, textOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import { type MissingMember, missingAmong } from './member-checks.ts';
import { Reads } from './reads.ts';

const VARIABLES_OF = Object.entries({
  Lambda: /^(?:(?:AWS_)?LAMBDA_.+|AWS_(?:(?:DEFAULT_)?REGION|EXECUTION_ENV)|_HANDLER|_X_AMZN_.+)$/u,
  'Cloud Run or Knative': /^K_(?:SERVICE|REVISION|CONFIGURATION)$/u,
  'Google Cloud':
    /^(?:FUNCTION_(?:TARGET|NAME|REGION|SIGNATURE_TYPE)|(?:GCP|GCLOUD|GOOGLE_CLOUD)_PROJECT)$/u,
  OpenWhisk: /^__OW_/u,
  Azure: /^(?:WEBSITE_(?:SITE_NAME|HOSTNAME|INSTANCE_ID)|(?:AZURE_)?FUNCTIONS_.+|AzureWebJobs.+)$/u,
  Vercel: /^VERCEL(?:$|_(?:ENV|URL|REGION|GIT_.+)$)/u,
  Netlify: /^(?:NETLIFY|SITE_(?:ID|NAME))$/u,
  'Deno Deploy': /^DENO_(?:REGION|DEPLOYMENT_ID)$/u,
  'Cloudflare Pages': /^CF_PAGES/u,
});
const HAS_ENV = /^(?:process|Bun|Deno|Netlify)$/u;

/** The reads of `process.env` and its like. That of `env.get('NAME')` has the path of `env.NAME`. */
function readsOfEnv(modules: readonly SourceModule[], exports: ModuleExports) {
  const reads = new Reads(exports);
  for (const module of modules.filter(({ javascript }) => /\benv\b/u.test(javascript))) {
    for (const node of nodesOf(module.program)) {
      if (node.type !== 'MemberExpression' || keyOf(node) !== 'env') continue;
      if (node.object.type === 'Identifier' && HAS_ENV.test(node.object.name))
        reads.use({ node, module, path: [] });
    }
  }
  return reads.all.map((read) => {
    const call = namesOf(read.module.program).parentOf(read.node);
    const [first] = read.path[0] === 'get' && call?.type === 'CallExpression' ? call.arguments : [];
    const name = first && textOf(first);
    return call && name ? { node: call, module: read.module, path: [name] } : read;
  });
}

/** @param variables the names in the function's `env` */
export const missingVariables = (
  modules: readonly SourceModule[],
  exports: ModuleExports,
  variables: readonly string[],
): readonly MissingMember[] =>
  missingAmong(readsOfEnv(modules, exports), ([name = '', inner]) => {
    const [platform] = VARIABLES_OF.find(([, pattern]) => pattern.test(name)) ?? [];
    return platform === undefined || inner !== undefined || variables.includes(name)
      ? undefined
      : `${name} is a variable of ${platform}, and is not set here. Add it to "env".`;
  });
