import { readFileSync } from 'fs';
import { runTool } from '../../../harness/build/cached-folder';
import { PrivateFolder } from '../../../harness/process/private-folder';

/** A new certificate authority, as docs/guides/tls.md makes one. */
export class Authority {
  public constructor(private readonly folder: PrivateFolder) {
    this.request('ca', '-subj', '/CN=authority', '-addext', 'keyUsage=critical,keyCertSign,cRLSign');
  }

  /** Issues one certificate for these DNS names, and returns the data of a TLS Secret. */
  public issue(names: readonly string[]): Record<string, string> {
    const { folder } = this;
    this.request(
      'tls',
      '-subj',
      '/CN=member',
      '-CA',
      folder.file('ca.crt'),
      '-CAkey',
      folder.file('ca.key'),
      '-addext',
      'basicConstraints=CA:FALSE',
      '-addext',
      `subjectAltName=${names.map((name) => `DNS:${name}`).join()}`,
    );
    return Object.fromEntries(
      ['ca.crt', 'tls.crt', 'tls.key'].map((file) => [file, readFileSync(folder.file(file), 'utf8')]),
    );
  }

  private request(name: string, ...args: string[]): void {
    const { folder } = this;
    runTool(
      'openssl',
      'req',
      '-x509',
      '-newkey',
      'rsa:2048',
      '-noenc',
      '-keyout',
      folder.file(`${name}.key`),
      '-out',
      folder.file(`${name}.crt`),
      ...args,
    );
  }
}
