/** The network address of a server. */
export class Endpoint {
  /** Host name and port: `<hostname>:<port>`. */
  public readonly socketAddress: string;

  /**
   * @param hostname fully qualified domain name
   * @param port port number
   */
  public constructor(
    /** Fully qualified domain name. */ public readonly hostname: string,
    /** Port number. */ public readonly port: number,
  ) {
    this.socketAddress = `${hostname}:${port}`;
  }
}
