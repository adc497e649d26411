// The script that a company pastes into its pages. It adds a button and a frame; the chat itself runs in the frame.
(() => {
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { origin } = new URL(script.src);
  const { chat = "", options: json = "{}", ...attributes } = script.dataset;
  const named = Object.entries(attributes).map(([name, value]) => [name.replace(/[A-Z]/g, "_$&").toLowerCase(), value]);
  const { identity = "", data = {}, ...options } = { ...JSON.parse(json), ...Object.fromEntries(named) };
  const all = Reflect.get(window, "Centralita") ?? {};
  if (Object.hasOwn(all, chat)) return;

  const STYLE = `
    :host { all: initial }
    button, iframe { position: fixed; z-index: 2147483000; border: 0; box-shadow: 0 8px 32px #0004; SIDE: 20px }
    button { bottom: 20px; SIDE: OFFSETpx; width: 56px; height: 56px; padding: 0; border-radius: 50%; cursor: pointer;
      display: grid; place-items: center; font: 26px system-ui }
    button:focus-visible { outline: 3px solid Highlight; outline-offset: 2px }
    img { width: 30px; height: 30px; object-fit: contain }
    i { width: 26px; height: 22px; background: currentColor; border-radius: 11px 11px 11px 2px }
    b { position: absolute; top: -4px; right: -4px; min-width: 22px; border-radius: 11px; background: #b91c1c; color: #fff;
      font: 600 12px/22px system-ui }
    iframe { bottom: 88px; width: min(380px, 100vw - 40px); height: min(600px, 100dvh - 108px); border-radius: 16px }
    [hidden] { display: none }
    @media (max-width: 420px), (max-height: 420px) { iframe { inset: 0; width: 100%; height: 100%; border-radius: 0 } }`;

  /** Reads a value, or stores one. @param {string} name @param {string} [value] */
  function remember(name, value) {
    try {
      if (value === "") sessionStorage.removeItem(`centralita.site.${name}.${chat}`);
      if (value) sessionStorage.setItem(`centralita.site.${name}.${chat}`, value);
      return sessionStorage.getItem(`centralita.site.${name}.${chat}`) ?? "";
    } catch {
      return "";
    }
  }

  const state = {
    options,
    identity,
    data: typeof data === "string" ? JSON.parse(data) : data,
    open: Boolean(remember("open")),
  };
  const [host, button, badge] = ["div", "button", "b"].map((tag) => document.createElement(tag));
  const frame = document.createElement("iframe");
  let ready = false;

  /** The query and the fragment of the page stay here: they may hold secrets. @param {object} [more] */
  function tell(more) {
    const page = location.origin + location.pathname;
    const visitor = document.cookie.match(`centralita_${chat}=(\\w+)`)?.[1];
    if (ready) frame.contentWindow?.postMessage({ ...state, page, visitor, saved: remember("saved"), ...more }, origin);
  }

  /** @param {boolean} open */
  function show(open, takesFocus = true) {
    if (open) for (const other of Object.keys(all)) if (other !== chat) all[other].close();
    state.open = open;
    remember("open", open ? "1" : "");
    frame.hidden = !open || !ready;
    button.ariaExpanded = String(open);
    if (takesFocus) (open ? frame : button).focus();
    tell({ takesFocus });
  }

  /** An image's address, or a character. @param {string} [icon] */
  const sign = (icon) =>
    icon?.includes("/") ? Object.assign(new Image(), { src: icon, alt: "" }) : icon || document.createElement("i");

  addEventListener("message", ({ source, origin: sender, data: message }) => {
    if (source !== frame.contentWindow || sender !== origin) return;
    if (message.type === "ready") {
      ready = true;
      show(state.open, false);
    } else if (message.type === "close") {
      show(false);
    } else if (message.type === "visitor") {
      const scope = `domain=${location.hostname.replace(/^www\./, "")}; path=/; max-age=${message.seconds}`;
      // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing on http
      document.cookie = `centralita_${chat}=${message.visitor}; ${scope}; samesite=lax`;
    } else if (message.type === "save") {
      remember("saved", message.saved);
    } else if (message.type === "button") {
      Object.assign(button.style, { backgroundColor: message.color, color: message.textColor });
      Object.assign(badge, { textContent: message.unread, hidden: !message.unread });
      Object.assign(button, { ariaLabel: message.label, hidden: false }).replaceChildren(sign(message.icon), badge);
      frame.title = message.title;
    }
  });
  Reflect.get(window, "navigation")?.addEventListener("navigatesuccess", () => tell());

  const side = options.position === "left" ? "left" : "right";
  const neighbours = Object.values(all).filter((other) => other.side === side).length;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(STYLE.replaceAll("SIDE", side).replace("OFFSET", String(20 + 68 * neighbours)));
  Object.assign(host.attachShadow({ mode: "open" }), { adoptedStyleSheets: [sheet] }).append(button, frame);
  // The button stays hidden where the browser refuses the frame.
  button.hidden = frame.hidden = true;
  button.onclick = () => show(!state.open);
  frame.src = `${origin}/chat/${encodeURIComponent(chat)}?${new URLSearchParams({ hosted: "1", language: options.language ?? document.documentElement.lang })}`;
  if (document.body) document.body.append(host);
  else addEventListener("DOMContentLoaded", () => document.body.append(host));

  all[chat] = {
    side,
    open: () => show(true),
    close: () => show(false, false),
    identify: (/** @type {string} */ identity) => tell(Object.assign(state, { identity })),
    signOut: () => tell(Object.assign(state, { identity: "" })),
    setData: (/** @type {object} */ data) => tell(Object.assign(state, { data })),
  };
  Reflect.set(window, "Centralita", all);
})();
