import { Checkout } from './checkout';
import { Ledger, Tested } from './ledger';

/** Writes the results of one run into the ledger, with the version and the commit that the run began with. */
export class Recorder {
  /**
   * Returns nothing if the run does not count, and says why.
   *
   * @param whyNot the runner's own reason why the run does not count, such as a filter
   */
  public static forRun(
    tell: (line: string) => void,
    whyNot?: string,
    checkout = new Checkout(),
    ledger = new Ledger(),
  ): Recorder | undefined {
    if (process.env.E2E_RECORD === '0') return undefined;
    const reason = whyNot ?? (checkout.hasChanges ? 'the checkout has changes that are not committed' : undefined);
    if (reason === undefined) return new Recorder(ledger, { release: checkout.release, commit: checkout.commit });
    tell(`This run is not recorded, because ${reason}.`);
    return undefined;
  }

  private constructor(
    private readonly ledger: Ledger,
    private readonly tested: Tested,
  ) {}

  /** @param exists whether a test of that name still exists in the section */
  public add(section: string, name: string, result: object, exists?: (name: string) => boolean): Promise<void> {
    return this.ledger.add(section, name, { ...result, ...this.tested }, exists);
  }
}
