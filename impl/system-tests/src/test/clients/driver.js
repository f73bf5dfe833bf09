// Drives npm's etcd3 with the commands of README.md.
const readline = require('readline');
const { Etcd3 } = require('etcd3');

const sessions = new Map();
const watchers = new Map();

function report(task, kind, detail = '') {
  console.log(`${task}\t${kind}\t${String(detail).replace(/\s+/g, ' ')}`);
}

const commands = {
  async get(task, { client }, key) {
    await client.get(key);
    report(task, 'ok');
  },

  async put(task, { client }, key) {
    await client.put(key).value('');
    report(task, 'ok');
  },

  watch(task, { client, cleanUps }, key, revision) {
    const watcher = client.watch().key(key).startRevision(revision).watcher()
      .on('data', response => response.events.forEach(event => report(task, 'event', event.kv.mod_revision)))
      .on('disconnected', error => report(task, 'error', error))
      .on('error', error => report(task, 'error', error));
    watchers.set(task, watcher);
    cleanUps.push(() => watchers.get(task)?.cancel().catch(() => {}));
  },

  async lease(task, { client, cleanUps }, key, seconds) {
    const lease = client.lease(Number(seconds))
      .on('keepaliveSucceeded', () => report(task, 'renewed'))
      .on('keepaliveFailed', error => report(task, 'error', error))
      .on('lost', error => report(task, 'error', error));
    cleanUps.push(() => lease.release());
    await lease.put(key).value('');
  },

  async cancel(task, _session, watch) {
    await watchers.get(watch).cancel();
    watchers.delete(watch);
    report(task, 'ok');
  },

  async call(task, { client }, method, _encoded, _path, json) {
    const [, service, name] = method.match(/(\w+)\/(\w+)/);
    const stubs = { KV: client.kv, Lease: client.leaseClient, Auth: client.auth, Cluster: client.cluster,
      Maintenance: client.maintenance };
    const member = name[0].toLowerCase() + name.slice(1);
    await stubs[service][member](JSON.parse(json));
    report(task, 'ok');
  },

  close(task, { client, cleanUps }) {
    cleanUps.forEach(cleanUp => cleanUp());
    client.close();
    report(task, 'ok');
  },
};

async function execute(task, command, session, ...args) {
  if (command !== 'open') {
    return commands[command](task, sessions.get(session), ...args);
  }
  const [endpoint, username, password] = args;
  const client = new Etcd3({
    hosts: endpoint,
    auth: username ? { username, password } : undefined,
    grpcOptions: { 'grpc.use_local_subchannel_pool': 1, 'grpc.enable_http_proxy': 0 },
  });
  sessions.set(session, { client, cleanUps: [] });
  report(task, 'ok');
}

readline.createInterface({ input: process.stdin })
  .on('line', line => execute(...line.split('\t')).catch(error => report(line.split('\t')[0], 'error', error)))
  .on('close', () => process.exit(0));
