// An RTP stream in G.711 µ-law, sent by hand.

const FRAME = 160;
const FRAME_MS = 20;

function toMuLaw(sample) {
  const biased = Math.abs(sample) + 0x84;
  const exponent = Math.floor(Math.log2(biased)) - 7;
  return ~((sample < 0 ? 0x80 : 0) | (exponent << 4) | ((biased >> (exponent + 3)) & 0x0f));
}

/**
 * Sends a packet every 20 ms to a port of loopback, until the returned function is called. `next` gives each one's
 * `samples`, or else its `type` and `payload`, with a timestamp that lies `framesAgo`.
 */
export function rtpStream(socket, port, next) {
  const startedAt = Date.now();
  let sequence = 0;
  const timer = setInterval(() => {
    for (; sequence * FRAME_MS < Date.now() - startedAt; sequence++) {
      const { samples, type = 0, payload = Uint8Array.from(samples, toMuLaw), isMarked, framesAgo = 0 } = next();
      const header = Buffer.alloc(12);
      header.writeUInt8(0x80);
      header.writeUInt8((isMarked ? 0x80 : 0) | type, 1);
      header.writeUInt16BE(sequence & 0xffff, 2);
      header.writeUInt32BE((sequence - framesAgo) * FRAME, 4);
      socket.send([header, payload], port, "127.0.0.1");
    }
  }, FRAME_MS);
  return () => clearInterval(timer);
}
