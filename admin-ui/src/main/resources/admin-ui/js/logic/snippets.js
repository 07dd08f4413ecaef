// Connect strings and client code for the quick start.

/**
 * Returns the connect string of a cluster. A server that advertises only a port is assumed to listen on the host of its peer address.
 * @param {{serverId: number, servers: {serverId: number, kind: string, role: string, state: string, address?: string, clients?: string|null}[]}|null} status null if the user may not view the cluster
 * @param {{host: string, port?: number}} local this server, as the browser reaches it
 */
export function connectString(status, { host, port = 0 }) {
  const own = port > 0 ? [`${host}:${port}`] : [];
  return (status?.servers.filter(server => server.kind !== 'NONE').flatMap(({ serverId, address = '', clients }) => {
    if (clients && !/^\d+$/.test(clients)) return [clients];
    if (serverId === status.serverId) return own;
    return clients ? [address.replace(/\d+$/, clients)] : [];
  }) ?? own).join(',');
}

/**
 * How clients reach the cluster. `url` is the HTTP API, `servers` the connect string, `tls` whether those ports use TLS, and `token` whether
 * the API requires an access token.
 * @typedef {{url: string, servers: string, tls: boolean, token: boolean}} Endpoints
 */

/**
 * Uses the TLS client port if the page uses TLS, or if there is no other.
 * @param {Parameters<typeof connectString>[0]} status @param {{client: number, clientTls: number}} ports
 * @param {string} pageUrl @param {boolean} token
 * @return {Endpoints}
 */
export function endpointsOf(status, { client, clientTls }, pageUrl, token) {
  const { href, hostname, protocol } = new URL('.', pageUrl);
  const tls = clientTls > 0 && (client <= 0 || protocol === 'https:');
  // Servers that have both ports advertise only the one without TLS.
  const servers = connectString(tls && client > 0 ? null : status, { host: hostname, port: tls ? clientTls : client });
  return { url: href.replace(/\/$/, ''), servers, tls, token };
}

/** The value that the CLI snippet rejects. */
export const REJECTED = 'bad';

/** @param {string} text */
const shell = text => (/^[\w./:,@-]+$/.test(text) ? text : `'${text.replaceAll('\'', '\'\\\'\'')}'`);

/** @param {Endpoints} endpoints @param {string} ns @param {string} key */
function cli({ url }, ns, key) {
  const dir = `config-${ns.replace(/[^\p{L}\d._-]+/gu, '-')}`;
  const options = [`--api ${shell(url)}`, `--check '! grep -rqx ${REJECTED} "$LATCHKEY_STAGED"'`, `--exec ${shell(`cat ${shell(`${dir}/${key}`)}; echo`)}`];
  const source = `${shell(ns)} ${shell(dir)}`;
  return `latchkey sync ${(ns.startsWith('-') ? [...options, `-- ${source}`] : [source, ...options]).join(' \\\n  ')}`;
}

/** @param {Endpoints} endpoints @param {string} ns @param {string} key */
function java({ servers, tls }, ns, key) {
  const [s, n, k] = [servers, ns, key].map(text => JSON.stringify(text));
  const connect = tls ? `var builder = ClientOptions.builder(${s});
        String ca = System.getenv("LATCHKEY_CA");
        var client = ConfigClient.connect((ca == null ? builder.tls() : builder.tls(java.nio.file.Path.of(ca))).build());`
    : `var client = ConfigClient.connect(${s});`;
  return `import io.latchkey.client.*;

class Subscriber {
    public static void main(String[] args) throws Exception {
        ${connect}
        var view = client.view(${n}).ready(java.time.Duration.ofSeconds(30));
        Runnable print = () -> System.out.println(view.getString(${k}, "default"));
        view.onChange(change -> print.run());
        print.run();
        Thread.currentThread().join();
    }
}`;
}

/** @param {Endpoints} endpoints @param {string} ns */
const curl = ({ url, token }, ns) => [
  url.startsWith('https:') && 'CURL_CA_BUNDLE="$LATCHKEY_CA"',
  'curl -sSN',
  token && '-H "Authorization: Bearer $LATCHKEY_TOKEN"',
  shell(`${url}/api/v1/namespaces/${encodeURIComponent(ns)}/events`),
].filter(Boolean).join(' ');

/**
 * Returns code that subscribes to a namespace and keeps running, by client. The clients read the access token and the CA from the environment.
 * @param {Endpoints} endpoints @param {string} ns @param {string} key the key to print
 * @return {Record<string, string>}
 */
export function subscriberSnippets(endpoints, ns, key) {
  const [s, u, n, k] = [endpoints.servers, endpoints.url, ns, key].map(text => JSON.stringify(text));
  return {
    CLI: cli(endpoints, ns, key),
    Java: java(endpoints, ns, key),
    'Spring Boot': `latchkey:
  servers: ${s}${endpoints.tls ? '\n  tls:\n    enabled: true' : ''}
spring:
  config:
    import: ${JSON.stringify(`latchkey:${ns}`)}
  main:
    keep-alive: true`,
    Python: `import latchkey, threading

view = latchkey.Client(${u}).view(${n}).ready()
show = lambda *change: print(view.get(${k}, "default"), flush=True)
view.on_change(show)
show()
threading.Event().wait()`,
    'Node.js': `import { Client } from "latchkey";

const view = await new Client(${u}).view(${n}).ready();
const show = () => console.log(view.get(${k}, "default"));
view.onChange(show);
show();`,
    curl: curl(endpoints, ns),
  };
}

/** Returns a command that holds a lock for a while. A CA that is meant for the HTTP API would make it use TLS. @param {Endpoints} endpoints */
export const lockSnippet = ({ url, servers, tls }) =>
  `${url.startsWith('https:') && !tls ? 'env -u LATCHKEY_CA ' : ''}latchkey lock demo --server ${shell(servers)}${tls ? ' --tls' : ''} -- sleep 30`;
