import type { Socket } from 'net';

/**
 * The client's side of SOCKS 5 (RFC 1928), with a password if the proxy asks for one (RFC 1929). The text of this class
 * runs in another thread, so it must not refer to any import or constant.
 */
export class Socks {
  private readonly version = 5;
  private readonly methods = { none: 0, password: 2 };
  private readonly addressTypes = { ipv4: 1, name: 3, ipv6: 4 };

  constructor(
    private readonly socket: Socket,
    private readonly proxy: URL,
  ) {}

  /** Afterwards the socket leads to the host. The proxy resolves its name, as for helm. */
  public async connect(host: string, port: number): Promise<void> {
    const { socket, version, addressTypes } = this;
    await this.logIn();
    const connectCommand = 1;
    const portBytes = [Math.floor(port / 256), port % 256];
    socket.write(Buffer.from([version, connectCommand, 0, addressTypes.name, ...this.withLength(host), ...portBytes]));
    const [, status, , addressType] = await this.read(4);
    if (status !== 0) throw new Error(`the SOCKS proxy answers ${status}`);
    let addressLength = addressType === addressTypes.ipv6 ? 16 : 4;
    if (addressType === addressTypes.name) [addressLength] = await this.read(1);
    await this.read(addressLength + portBytes.length);
  }

  private async logIn(): Promise<void> {
    const { socket, version, methods } = this;
    const { username, password } = this.proxy;
    const offered = username === '' ? [methods.none] : [methods.none, methods.password];
    socket.write(Buffer.from([version, offered.length, ...offered]));
    const [, method] = await this.read(2);
    if (method === methods.none) return;
    if (method !== methods.password) throw new Error('the SOCKS proxy asks for a login');
    const login = [username, password].flatMap((text) => this.withLength(decodeURIComponent(text)));
    socket.write(Buffer.from([1, ...login]));
    const [, status] = await this.read(2);
    if (status !== 0) throw new Error('the SOCKS proxy refuses its login');
  }

  private withLength(text: string): number[] {
    return [Buffer.byteLength(text), ...Buffer.from(text)];
  }

  private read(length: number): Promise<Buffer> {
    const { socket } = this;
    return new Promise((resolve, reject) => {
      socket.on('error', reject).on('end', () => reject(new Error('the SOCKS proxy hangs up')));
      socket.on('readable', () => {
        const bytes: Buffer | null = socket.read(length);
        if (bytes?.length !== length) return;
        socket.removeAllListeners('readable');
        resolve(bytes);
      });
    });
  }
}
