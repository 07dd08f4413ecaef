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

/** @param {string} text */
const shell = text => (/^[\w./:,@-]+$/.test(text) ? text : `'${text.replaceAll('\'', '\'\\\'\'')}'`);

/**
 * Returns code that reads one key, by language.
 * @param {{servers: string, url: string, ns: string, key: string}} target `servers`: connect string; `url`: HTTP address
 * @return {Record<string, string>}
 */
export function snippets({ servers, url, ns, key }) {
  const [s, u, n, k] = [servers, url, ns, key].map(text => JSON.stringify(text));
  const path = [ns, 'keys', ...key.split('/')].map(encodeURIComponent).join('/');
  return {
    Java: `try (var client = ConfigClient.connect(${s});\n     var view = client.view(${n}).ready(Duration.ofSeconds(30))) {\n    System.out.println(view.getString(${k}, "default"));\n}`,
    'Spring Boot': `latchkey:\n  servers: ${s}\nspring:\n  config:\n    import: ${JSON.stringify(`optional:latchkey:${ns}`)}`,
    Python: `import latchkey\n\nview = latchkey.Client(${u}).view(${n}).ready()\nprint(view.get(${k}, "default"))`,
    'Node.js': `import { Client } from "latchkey";\n\nconst view = await new Client(${u}).view(${n}).ready();\nconsole.log(view.get(${k}, "default"));`,
    CLI: `LATCHKEY_API=${shell(url)} latchkey get ${shell(`${ns}/${key}`)}`,
    curl: `curl ${shell(`${url}/api/v1/namespaces/${path}?raw`)}`,
  };
}
