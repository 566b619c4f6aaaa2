// @ts-check
/**
 * Runs jsii, also below a folder whose name is not ASCII. jsii takes the file of a type from a name in which TypeScript
 * has escaped such letters, so it would look for a package.json below `M\u00FCller`.
 */
const { dirname, join } = require('node:path');

const { Assembler } = require(join(dirname(require.resolve('jsii')), 'assembler'));
const { findPackageInfo } = Assembler.prototype;

/** @param {string} path has forward slashes on every system */
Assembler.prototype.findPackageInfo = function (path) {
  const unescaped = path.replace(/\\u([0-9A-F]{4})/g, (_, code) => String.fromCharCode(parseInt(code, 16)));
  return findPackageInfo.call(this, unescaped);
};

require('jsii/bin/jsii');
