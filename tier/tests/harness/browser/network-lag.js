// A slow, uneven line between a page and its server. It shows the tests, and the pages, that rely on a quick answer.

/** Runs in the page. Each call and each message of a socket waits up to `mostMs`; a socket keeps its order. */
export function addLag(mostMs) {
  const wait = window.setTimeout.bind(window);
  const pause = () => new Promise((wake) => wait(wake, Math.random() * mostMs));

  const fetchAtOnce = window.fetch.bind(window);
  window.fetch = (path, options) =>
    options?.keepalive ? fetchAtOnce(path, options) : pause().then(() => fetchAtOnce(path, options));

  const atOnce = Object.getOwnPropertyDescriptor(WebSocket.prototype, "onmessage");
  Object.defineProperty(WebSocket.prototype, "onmessage", {
    set(listener) {
      let turn = Promise.resolve();
      const late = (event) => {
        turn = Promise.all([turn, pause()]).then(() => {
          if (atOnce.get.call(this) === late) queueMicrotask(() => listener(event));
        });
      };
      atOnce.set.call(this, listener && late);
    },
  });
}
