// @ts-check
/** How jest reads TypeScript: tsc has checked the types, so esbuild only leaves them out. */
const { createHash } = require('node:crypto');
const { transformSync, version } = require('esbuild');

/** esbuild exports through two getters, which every call between modules would pay for. No export changes once its module has loaded. */
const PLAIN_EXPORTS = "if (module.exports.__esModule) module.exports = Object.defineProperty({ ...module.exports }, '__esModule', { value: true });";

/** @type {import('esbuild').TransformOptions} */
const OPTIONS = { loader: 'ts', format: 'cjs', target: 'node20', sourcemap: 'external', footer: PLAIN_EXPORTS };

module.exports = {
  /** @type {(source: string, sourcefile: string) => { code: string, map: string }} */
  process: (source, sourcefile) => transformSync(source, { ...OPTIONS, sourcefile }),
  /** @type {(source: string, sourcefile: string) => string} */
  getCacheKey: (source, sourcefile) => createHash('sha1').update(JSON.stringify([version, OPTIONS, source, sourcefile])).digest('hex'),
};
