// @ts-check
/**
 * Keeps the source maps, TypeScript files and other builds of the bundled dependencies out of the package.
 *
 * The field `files` of our package.json does not apply to these dependencies, but npm obeys an .npmignore in their
 * subfolders. Deleting the files instead would take the declarations from our own compiler.
 */
const { readFileSync, readdirSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

/** The library loads its dependencies with `require()`, which chooses the CommonJS build where there are several. */
const OTHER_BUILDS = ['browser', 'esm'];
const UNUSED = ['*.map', '*.ts', '*.d.mts', ...OTHER_BUILDS.map((folder) => `${folder}/`)];

/**
 * The folders of the packages that npm packs with ours, including their own dependencies.
 *
 * @param {string} root the folder with package-lock.json
 * @returns {string[]} paths from that folder
 */
function bundledFolders(root) {
  /** @type {Record<string, { inBundle?: boolean; dev?: boolean }>} */
  const packages = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  return Object.keys(packages).filter((folder) => packages[folder].inBundle && !packages[folder].dev);
}

/** @param {string} folder the folder of an installed package */
function ignoreUnusedFiles(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (!entry.isDirectory() || entry.name === 'node_modules') continue;
    const patterns = OTHER_BUILDS.includes(entry.name) ? ['*'] : UNUSED;
    writeFileSync(join(folder, entry.name, '.npmignore'), `${patterns.join('\n')}\n`);
  }
}

module.exports = { bundledFolders, ignoreUnusedFiles };
