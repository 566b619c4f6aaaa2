// Finds the steps at the start of a known image that the security context of its container does not allow.
import { factFor } from '../../../facts';
import { type KnownPrivileges, privilegesOf } from '../../../facts/catalogs/image-privileges';
import { parseImage } from '../../../facts/image';
import type { GroupSwitch, StartStep, StepWithCapabilities } from '../../../facts/privileges';
import type { Tagged } from '../../../facts/software';
import { changesUser } from '../../../model/objects/containers/command-wrappers';
import { containerCommands, environmentOf, scriptOf } from '../../../model/objects/containers/container-commands';
import { commandLine, hasUnknownVariables } from '../../../model/objects/containers/container-inputs';
import { type StartUser, lacksCapability } from '../../../model/objects/containers/rights';
import { type Start, startOf } from '../../../model/objects/containers/server-start';
import type { ContainerView, SetView } from '../../../model/objects/set-view';
import { isRootOfNewVolume } from '../../../model/objects/storage/file-access';
import { mountHolding, mountsBelow, mountsOf, onWindows } from '../../../model/objects/storage/mounts';
import { list, map } from '../../../model/values/json';

/** Mounts that may replace the entry point of any image, or the user that it switches to. */
const CHANGES_START = /entrypoint(\.sh)?$|^\/usr\/local\/bin\/?$|^\/etc\/passwd$/;

export class ImageSteps {
  /** Undefined if the facts do not say what the image of the container needs. */
  static of(set: SetView, holder: ContainerView): ImageSteps | undefined {
    const facts = privilegesOf(set.all.knownImageIn(holder.container));
    return facts && !onWindows(set) ? new ImageSteps(set, holder, facts) : undefined;
  }

  private knownStart?: Start['by'];

  private constructor(
    private readonly set: SetView,
    private readonly holder: ContainerView,
    readonly facts: KnownPrivileges,
  ) {}

  /** The steps that fail for this user because the container lacks a capability. */
  withoutCapability(user: StartUser | undefined): StepWithCapabilities[] {
    const { asRoot = [], fileCapability = [] } = this.facts;
    const lacks = (name: string): boolean => lacksCapability(this.holder.container, name);
    // An image that is built on the known one often replaces its program.
    const steps = [user?.isRoot ? asRoot : [], this.isDerived ? [] : fileCapability].flat();
    return steps
      .filter(({ capabilities, orCapability }) => capabilities.some(lacks) && (!orCapability || lacks(orCapability)))
      .filter((step) => this.takes(step));
  }

  /** The first step that fails for this user, whatever the capabilities are. */
  withWrongUser({ isRoot }: StartUser): StartStep | undefined {
    const { needsRoot = [], refusesRoot } = this.facts;
    if (this.isDerived) return undefined;
    if (isRoot) return refusesRoot && this.takes(refusesRoot) ? refusesRoot : undefined;
    const mayEscalate = map(this.holder.container.securityContext).allowPrivilegeEscalation !== false;
    return needsRoot.find((step) => !(step.bySetuid && mayEscalate) && this.takes(step));
  }

  /** How the entry point changes the groups if the container starts as root; undefined if it is not known to do so. */
  get groupSwitch(): GroupSwitch | undefined {
    const cannotSwitch = ['SETGID', 'SETUID'].some((name) => lacksCapability(this.holder.container, name));
    return cannotSwitch || this.isDerived ? undefined : this.facts.groupSwitches?.find((step) => this.takes(step));
  }

  /** The capabilities that the server's program gets from its file. */
  get ofFile(): readonly string[] {
    const { fileCapability } = this.facts;
    return fileCapability && this.hasTag(fileCapability) ? fileCapability.capabilities : [];
  }

  /** The capabilities that the steps of root use in this container. */
  get ofRoot(): string[] {
    return (this.facts.asRoot ?? []).filter((step) => this.takes(step)).flatMap(({ capabilities }) => capabilities);
  }

  /** Whether the container starts only the server, and root needs no capability for that. */
  get needsNone(): boolean {
    const { set, holder, facts } = this;
    if (facts.needsNone === undefined || !this.hasTag(facts.needsNone) || this.isDerived) return false;
    const hasOnlyArguments = list(holder.container.command).length === 0 && scriptOf(set, holder) === undefined;
    return hasOnlyArguments || this.startedBy !== 'unknown';
  }

  private get isDerived(): boolean {
    const { builtFrom, user = 'root' } = this.set.all.statedFor(this.holder.container) ?? {};
    return builtFrom !== undefined || (user !== 'root' && this.facts.user?.start === 'root');
  }

  private hasTag(fact: Tagged): boolean {
    const name = parseImage(this.set.all.knownImageIn(this.holder.container));
    return factFor(name, [fact], fact.tag ? Infinity : 1) !== undefined;
  }

  /** Whether the manifests prove that the container takes a step. */
  private takes(step: StartStep): boolean {
    const { set, holder, startedBy } = this;
    if (!this.hasTag(step) || startedBy === 'unknown' || (startedBy === 'command' && !step.byServer)) return false;
    if (step.withoutEntryPoint && startedBy === 'entry point') return false;
    const { unlessVariables = [], unlessMounted = [], unlessArguments, onNewVolume } = step;
    const line = ['', ...commandLine(holder).map(({ word }) => word), scriptOf(set, holder)?.word ?? ''].join(' ');
    const mayBeSkipped =
      unlessVariables.some((name) => environmentOf(set, holder).has(name) || line.includes(name)) ||
      hasUnknownVariables(set, holder, unlessVariables) ||
      unlessMounted.some((path) => mountHolding(holder, path) || mountsBelow(holder, path).length > 0) ||
      (unlessArguments !== undefined && (unlessArguments.test(line) || line.includes('$')));
    return !mayBeSkipped && (onNewVolume?.some((directory) => isRootOfNewVolume(set, holder, directory)) ?? true);
  }

  private get startedBy(): Start['by'] {
    return (this.knownStart ??= this.findStart());
  }

  private findStart(): Start['by'] {
    const { set, holder, facts } = this;
    const commands = containerCommands(set, holder);
    // The other commands of a script may prepare whatever the server needs.
    if (commands.length > 1 || mountsOf(holder).some(({ at = '' }) => CHANGES_START.test(at))) return 'unknown';
    if (commands.some(changesUser)) return 'unknown';
    const { by, lines } = startOf(holder, commands, facts.programs);
    const first = lines[0]?.[0]?.word ?? '';
    if (!facts.programs.some((program) => first.endsWith(`/${program}`))) return by;
    // Entry points recognize their server only by its bare name.
    return mountHolding(holder, first) ? 'unknown' : 'command';
  }
}
