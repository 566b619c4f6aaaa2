// The module is plain JavaScript, because prepare.js runs without a compiler.
export function bundledFolders(root: string): string[];
export function ignoreUnusedFiles(folder: string): void;
