// A slow, uneven line between a page and its server. It shows the tests, and the pages, that rely on a quick answer.

/** Runs in the page. Each request, answer and message of a socket waits up to `mostMs`; a socket keeps its order. */
export function addLag(mostMs) {
  const wait = window.setTimeout.bind(window);
  const pause = () => new Promise((wake) => wait(wake, Math.random() * mostMs));

  const fetchAtOnce = window.fetch.bind(window);
  window.fetch = async (path, options) => {
    if (options?.keepalive) return fetchAtOnce(path, options);
    await pause();
    const response = await fetchAtOnce(path, options);
    // The socket can show the result of a call before its answer has closed the dialog.
    await pause();
    return response;
  };

  // The close waits too, or it would overtake the last message.
  const turns = new WeakMap();
  for (const handler of ["onmessage", "onclose"]) {
    const atOnce = Object.getOwnPropertyDescriptor(WebSocket.prototype, handler);
    Object.defineProperty(WebSocket.prototype, handler, {
      set(listener) {
        const late = (event) => {
          const turn = Promise.all([turns.get(this), pause()]).then(() => {
            if (atOnce.get.call(this) === late) queueMicrotask(() => listener(event));
          });
          turns.set(this, turn);
        };
        atOnce.set.call(this, listener && late);
      },
    });
  }
}
