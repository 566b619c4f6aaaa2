import { execFileSync } from 'child_process';
import { mkdirSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';

/**
 * The folder is inside the repository so that the compiler finds the peer dependencies. The programs are kept there for
 * inspection.
 */
const PROGRAMS = '.cache/adopted';

export function forgetPrograms(): void {
  rmSync(PROGRAMS, { recursive: true, force: true });
  mkdirSync(PROGRAMS, { recursive: true });
}

export function keepProgram(fileName: string, program: string): void {
  writeFileSync(join(PROGRAMS, fileName), program);
}

export function compilePrograms(): void {
  const config = {
    extends: '../../tsconfig.check.json',
    include: ['*.ts'],
    compilerOptions: { strict: true, noUnusedLocals: true },
  };
  writeFileSync(join(PROGRAMS, 'tsconfig.json'), JSON.stringify(config));
  execFileSync('npx', ['tsc', '-p', PROGRAMS], { stdio: 'inherit' });
  console.log(`all programs in ${PROGRAMS} compile under strict`);
}
