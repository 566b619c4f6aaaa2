// Stands in for one pod or outside host. It listens and connects when network.ts tells it to.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

async function listen({ port, protocol }) {
  if (protocol === 'TCP') {
    await once(createServer((socket) => socket.destroy()).listen(port, '0.0.0.0'), 'listening');
    return;
  }
  const socket = createSocket('udp4');
  socket.on('message', (message, sender) => socket.send(message, sender.port, sender.address));
  await once(socket.bind(port), 'listening');
}

async function tryTcp({ address, port }) {
  const socket = connect(port, address);
  await once(socket, 'connect').finally(() => socket.destroy());
}

async function tryUdp({ address, port }) {
  const socket = createSocket('udp4');
  socket.connect(port, address, () => socket.send('hello'));
  await once(socket, 'message').finally(() => socket.close());
}

/** kube-router rejects what it does not allow, so no result depends on a timeout. */
async function reaches(target) {
  try {
    await (target.protocol === 'TCP' ? tryTcp(target) : tryUdp(target));
    return true;
  } catch (error) {
    if (error.code === 'ECONNREFUSED') return false;
    throw error;
  }
}

const ACTIONS = { listen, reaches };
process.on('message', async ({ action, targets }) => process.send(await Promise.all(targets.map(ACTIONS[action]))));
process.on('disconnect', () => process.exit());
process.send('started');
