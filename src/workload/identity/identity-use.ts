import type { OtherPeers } from '../../model/identity/other-peers';
import { IdentityWatch, IdentityProblem } from '../../model/identity/watch';
import { upToThree } from '../../model/values/up-to-three';
import { PEER_SERVICES_UNUSED } from '../../rules/rule';
import type { Declaration } from '../stages/declaration';
import { DeclarationProblem } from '../stages/problem';

/** A port for which the headless Service has an SRV record. */
interface RecordPort {
  readonly name: string;
  readonly protocol?: string;
}

/**
 * Tracks which names the user's code has requested from a `StatefulIdentity`, to check them against the final objects.
 */
export class IdentityUse implements IdentityWatch {
  /** Descriptions of the values that were computed from the number of replicas, such as "the quorum". */
  public readonly fromReplicas = new Set<string>();
  /** The pod name and the entry of the last member in each list of the initial members. */
  public readonly bootstrapTexts = new Set<string>();
  /** Whether the pods refer to their own name, and so need the POD_NAME variable. */
  public ownIdentity = false;
  /** Whether `selfShell()` was called. */
  public inShell = false;
  /** What `selfShell()` has returned. Users also write `${POD_NAME}` themselves, for servers that expand it. */
  public readonly shellResults = new Set<string>();
  public readonly otherPeerLists = new Map<string, OtherPeers>();
  /** Whether `self()` was called. */
  public byKubelet = false;
  /** Descriptions of the calls and templates that refer to peer Services, which may not exist. */
  private readonly peersNamed = new Set<string>();
  private peersDeclared = false;
  private certificateWithoutPeers = false;
  private certificateNamed = false;
  private clientsInCertificate = false;
  private readonly records = new Map<string, { readonly port: string; readonly protocol: string }>();

  public constructor(private readonly declaration: Declaration) {}

  /** Whether `selfShell()` or `otherPeers()` was called. */
  public get needsShell(): boolean {
    return this.inShell || this.otherPeerLists.size > 0;
  }

  public derived(what: string): void {
    this.fromReplicas.add(what);
  }

  public listedAtBootstrap(texts: readonly string[]): void {
    for (const text of texts) this.bootstrapTexts.add(text);
  }

  public own(): void {
    if (!this.ownIdentity) this.declaration.revision++;
    this.ownIdentity = true;
  }

  public ownByKubelet(): void {
    this.own();
    this.byKubelet = true;
  }

  public ownInShell(result: string): void {
    this.own();
    if (!this.inShell) this.declaration.revision++;
    this.inShell = true;
    this.shellResults.add(result);
  }

  public otherPeers(result: string, peers: OtherPeers): void {
    this.own();
    this.otherPeerLists.set(result, peers);
  }

  public peer(what: string): void {
    this.peersNamed.add(what);
  }

  public certificate(): void {
    this.certificateNamed = true;
    this.certificateWithoutPeers ||= !this.peersDeclared;
  }

  public srv(port: string, protocol: string): void {
    this.records.set(`${port}/${protocol}`, { port, protocol });
  }

  public refused(refusal: IdentityProblem): void {
    this.declaration.report(refusal);
  }

  /** Records a call of `addPeerServices()`. */
  public declarePeers(): void {
    this.peersDeclared = true;
    this.derived('the number of peer Services');
  }

  /** Records a call of `addExternalServices()`. */
  public declareExternal(): void {
    this.derived('the number of external Services');
    if (!this.certificateNamed) return;
    const { field, call } = this.certificateCall;
    this.declaration.report({
      field,
      message: `${call} was called before addExternalServices(): the certificate would lack the external host names, so clients outside the cluster would reject it`,
      fix: `call addExternalServices() before ${call}`,
    });
  }

  /** Records a call of `certificateNames()`. */
  public certificateWithClients(): void {
    this.clientsInCertificate = true;
  }

  /** Records a new client Service. */
  public declareClient(service: string): void {
    if (!this.clientsInCertificate) return;
    this.declaration.report({
      field: 'certificateNames',
      message: `certificateNames() was called before the Service ${JSON.stringify(service)} was added: the certificate would lack its names, so its clients would reject the certificate`,
      fix: 'add all Services before you call certificateNames()',
    });
  }

  /** The call that has asked for the names of a certificate, for messages. */
  private get certificateCall(): { readonly field: string; readonly call: string } {
    return this.clientsInCertificate
      ? { field: 'certificateNames', call: 'certificateNames()' }
      : { field: 'identity.tlsNames', call: 'tlsNames()' };
  }

  /** Reports names that the final ports and Services do not provide. */
  public problems(published: readonly RecordPort[]): DeclarationProblem[] {
    return [...this.peerProblems(), ...this.recordProblems(published)];
  }

  private peerProblems(): DeclarationProblem[] {
    const named = upToThree(
      this.peersNamed,
      () => true,
      (what) => what,
    );
    if (!this.peersDeclared && named !== undefined) {
      return [
        {
          field: 'addPeerServices',
          message: `${named}: no peer Services are declared, so the name never resolves and the members never find each other`,
          fix: 'call addPeerServices() on the workload, before or after this call; or use {fqdn} to refer to the pods directly',
        },
      ];
    }
    if (this.peersDeclared && this.certificateWithoutPeers) {
      const { field, call } = this.certificateCall;
      return [
        {
          field,
          message: `${call} was called before addPeerServices(): the certificate would lack the names of the peer Services, so connections to those names would fail verification`,
          fix: `call addPeerServices() before ${call}`,
        },
      ];
    }
    if (!this.peersDeclared || named !== undefined) return [];
    return [
      {
        ruleId: PEER_SERVICES_UNUSED,
        severity: 'warning',
        acknowledgeable: true,
        field: 'addPeerServices',
        message:
          'nothing uses the names of the peer Services, so the members still find each other by pod DNS names, whose addresses change',
        fix: `refer to the members with {peer} or {peerFqdn} in templates, or with peerFqdn(); or, if the names are used elsewhere, acknowledge('${PEER_SERVICES_UNUSED}', '<where>')`,
      },
    ];
  }

  /** Reports SRV names that do not exist. Only the named ports of the headless Service have SRV records. */
  private recordProblems(published: readonly RecordPort[]): DeclarationProblem[] {
    if (this.records.size === 0) return [];
    const known = published.map(({ name, protocol = 'TCP' }) => ({ name, protocol }));
    return [...this.records.values()]
      .filter(
        ({ port, protocol }) => !known.some((one) => one.name === port && one.protocol === protocol.toUpperCase()),
      )
      .map(({ port, protocol }) => ({
        field: `identity.srv(${JSON.stringify(port)})`,
        message: `no container has a ${protocol.toUpperCase()} port named ${JSON.stringify(port)}: the headless Service has no such SRV record, and the name never resolves`,
        fix: `use the name of a container port: ${known.map(({ name, protocol: of }) => `${name} (${of})`).join(', ') || 'none'}`,
      }));
  }
}
