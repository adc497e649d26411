// The script that a company pastes into its pages. It adds a button and a frame; the chat itself runs in the frame.
// Styles are set on the elements: a site's policy may forbid style sheets, and Safari builds them only from 16.4.
(() => {
  /** The chat gives up if a site keeps removing it. */
  const RETURNS_MAX = 100;
  const FORGET_S = 90 * 86_400;
  const CALLS = ["open", "close", "identify", "signOut", "forget", "setData", "hideButton", "showButton"];

  /** @param {string} message */
  const warn = (message) => console.warn(`Centralita: ${message}`);

  /** A plain copy of an object or its JSON. @param {string} name @param {unknown} value @returns {Json} */
  function objectOf(name, value) {
    try {
      const copy = JSON.parse(typeof value === "string" ? value || "{}" : JSON.stringify(value ?? {}));
      if (Object.getPrototypeOf(copy) === Object.prototype) return copy;
    } catch {}
    warn(`${name} is ignored: it must be a JSON object`);
    return {};
  }

  /** @param {HTMLScriptElement} element @returns {Json} */
  function optionsOf(element) {
    const { chat: _, options: json, ...attributes } = element.dataset;
    const named = Object.entries(attributes).map(([name, value]) => [
      name.replace(/[A-Z]/g, "_$&").toLowerCase(),
      value,
    ]);
    return { ...objectOf("data-options", json), ...Object.fromEntries(named) };
  }

  let script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { origin } = new URL(script.src);
  const chat = script.dataset.chat?.trim() ?? "";
  if (!chat) return warn("the script needs the chat's key as data-chat");
  const all = Reflect.get(window, "Centralita") ?? {};
  if (Object.keys(all).includes(chat)) return all[chat].runAgain?.(script);

  let given = optionsOf(script);
  const { identity, data, ...options } = given;

  /** The first word is the default. @param {string} name @param {string[]} words */
  function chosen(name, words) {
    const value = String(options[name] ?? "");
    const word = words.find((one) => one === value.trim().toLowerCase());
    const attribute = `data-${name.replace("_", "-")}`;
    if (value && !word) warn(`${attribute} is ignored: it must be ${words.join(" or ")}`);
    else if (value && word !== value) warn(`${attribute} is read as "${word}": write it so`);
    return word ?? words[0];
  }

  /** Reads a value of this tab, or stores one. @param {string} name @param {string} [value] */
  function remember(name, value) {
    try {
      if (value === "") sessionStorage.removeItem(`centralita.site.${name}.${chat}`);
      if (value) sessionStorage.setItem(`centralita.site.${name}.${chat}`, value);
      return sessionStorage.getItem(`centralita.site.${name}.${chat}`) ?? "";
    } catch {
      return "";
    }
  }

  /** Reads a cookie of the site, or stores one. @param {string} prefix @param {string} [value] */
  function cookie(prefix, value, seconds = 0) {
    const scope = `domain=${location.hostname.replace(/^www\./, "")}; path=/; max-age=${seconds}`;
    try {
      // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing on http
      if (value !== undefined) document.cookie = `${prefix}_${chat}=${value}; ${scope}; samesite=lax`;
      return document.cookie.match(`${prefix}_${chat}=(\\w+)`)?.[1];
    } catch {
      return undefined;
    }
  }

  /** @param {string} name @param {object} [detail] */
  const announce = (name, detail) =>
    document.dispatchEvent(new CustomEvent(`centralita:${name}`, { bubbles: true, detail: { chat, ...detail } }));

  /** @template {keyof HTMLElementTagNameMap} Tag @param {Tag} tag @param {Partial<CSSStyleDeclaration>} style */
  function styled(tag, style) {
    const element = document.createElement(tag);
    Object.assign(element.style, style);
    return element;
  }

  /** A caller has come by the link in an SMS. Its token stays for this tab's further pages. */
  const linkToken = location.hash.match(/^#call=(\w+)$/)?.[1];
  const state = {
    options,
    identity: String(identity ?? ""),
    data: objectOf("data-data", data),
    open: Boolean(linkToken || remember("open")),
    call: remember("call", linkToken),
    forget: "",
    direction: getComputedStyle(document.body ?? document.documentElement).direction,
  };
  const followsRtl = state.direction === "rtl" && options.direction !== "ltr";
  const side = chosen("position", followsRtl ? ["left", "right"] : ["right", "left"]);
  const neighbours = Object.values(all).filter((other) => other.side === side).length;
  const small = matchMedia("(max-width: 540px), (max-height: 420px)");
  let wantsButton = options.hide_button !== "" && chosen("hide_button", ["false", "true"]) === "false";
  let ready = false;
  /** The frame has sent the button's look. It never does where the browser refuses the frame. */
  let hasLook = false;
  let unread = 0;
  /** The words that the chat has put before the page's title. */
  let titlePrefix = "";
  let returns = 0;
  /** The site's element that had the focus before the chat. @type {Element | null} */
  let opener = null;

  const FLOATING = { position: "fixed", border: "0", boxShadow: "0 8px 32px #0004" };
  const host = document.createElement("div");
  const layer = styled("div", { all: "initial", position: "fixed", zIndex: "2147483000" });
  const frame = styled("iframe", FLOATING);
  const button = styled("button", {
    ...FLOATING,
    [side]: `${20 + 68 * neighbours}px`,
    bottom: "20px",
    width: "56px",
    height: "56px",
    padding: "0",
    borderRadius: "50%",
    outlineOffset: "2px",
    placeItems: "center",
    font: "26px system-ui",
    cursor: "pointer",
  });
  const badge = styled("b", {
    position: "absolute",
    inset: "-4px -4px auto auto",
    minWidth: "22px",
    borderRadius: "11px",
    background: "#b91c1c",
    color: "#fff",
    font: "600 12px/22px system-ui",
  });

  /** An image's address, or a character. @param {string} [icon] */
  function sign(icon) {
    if (icon?.includes("/"))
      return Object.assign(styled("img", { width: "30px", height: "30px", objectFit: "contain" }), {
        src: icon,
        alt: "",
      });
    const bubble = { width: "26px", height: "22px", background: "currentColor", borderRadius: "11px 11px 11px 2px" };
    return icon || styled("i", bubble);
  }

  function layOut() {
    const bottom = wantsButton ? 88 : 20;
    const corner = {
      inset: side === "left" ? `auto auto ${bottom}px 20px` : `auto 20px ${bottom}px auto`,
      width: "min(380px, 100vw - 40px)",
      height: `min(600px, 100dvh - ${bottom + 20}px)`,
      borderRadius: "16px",
    };
    const whole = { inset: "0", width: "100%", height: "100%", borderRadius: "0" };
    Object.assign(frame.style, small.matches ? whole : corner);
    frame.hidden = !state.open || !ready;
    button.style.display = wantsButton && hasLook ? "grid" : "none";
    button.setAttribute("aria-expanded", String(state.open));
  }

  /** The query and the fragment of the page stay here: they may hold secrets. @param {object} [more] */
  function tell(more) {
    if (!ready) return;
    const page = location.origin + location.pathname;
    const forget = state.forget || cookie("centralita_forget");
    const stored = { visitor: cookie("centralita"), saved: remember("saved") };
    frame.contentWindow?.postMessage({ ...state, ...stored, page, forget, ...more }, origin);
  }

  /** @param {boolean} open */
  function show(open, takesFocus = true) {
    if (open) for (const other of Object.keys(all)) if (other !== chat) all[other].close();
    if (open && !state.open) opener = document.activeElement;
    state.open = open;
    remember("open", open ? "1" : "");
    layOut();
    const target = open ? frame : wantsButton ? button : opener;
    if (takesFocus && target instanceof HTMLElement) target.focus();
    tell({ takesFocus });
  }

  /** The cookie stays until the frame has obeyed: the site may leave this page first. @param {"ended" | "any"} chats */
  function orderToForget(chats) {
    const forget = cookie("centralita_forget") === "any" ? "any" : chats;
    cookie("centralita_forget", forget, FORGET_S);
    change({ identity: "", forget });
  }

  function dropOrder() {
    state.forget = "";
    cookie("centralita_forget", "");
  }

  /** An empty secret means that the frame has forgotten its chat. @param {string} secret @param {number} seconds */
  function keepVisitor(secret, seconds) {
    const former = cookie("centralita");
    const now = cookie("centralita", secret, seconds);
    if (!secret) {
      dropOrder();
      remember("saved", "");
    } else if (now !== former) {
      tell();
    }
  }

  /** The site may have changed its title meanwhile, and keeps it. @param {string} prefix */
  function markTitle(prefix) {
    if (prefix === titlePrefix) return;
    // A browser trims the space at the end of a title.
    const mark = titlePrefix.trim();
    const own = mark ? document.title.replace(mark, "").trim() : document.title;
    document.title = prefix + own;
    titlePrefix = prefix;
  }

  /** @param {MessageEvent} event */
  function hear({ source, origin: sender, data: message }) {
    if (source !== frame.contentWindow || sender !== origin) return;
    if (message.type === "ready") {
      ready = true;
      show(state.open, false);
    } else if (message.type === "close") {
      show(false);
    } else if (message.type === "visitor") {
      keepVisitor(message.visitor, message.seconds);
    } else if (message.type === "kept") {
      if (state.forget !== "any") dropOrder();
    } else if (message.type === "forgotten") {
      if (cookie("centralita") === message.visitor) cookie("centralita", "");
    } else if (message.type === "save") {
      remember("saved", message.saved);
    } else if (message.type === "button") {
      Object.assign(button.style, { backgroundColor: message.color, color: message.textColor });
      Object.assign(badge, { textContent: message.unread, hidden: !message.unread });
      button.setAttribute("aria-label", message.label);
      button.replaceChildren(sign(message.icon), badge);
      frame.title = message.title;
      markTitle(message.titlePrefix ?? "");
      hasLook = true;
      layOut();
      if (message.unread !== unread) announce("unread", { count: message.unread });
      unread = message.unread;
    }
  }

  const removals = new MutationObserver(() => {
    if (!host.isConnected && returns++ < RETURNS_MAX) setTimeout(mount);
  });
  const tellAgain = () => tell();

  /** The chat lies outside `<body>`, which sites replace and transform. */
  function mount() {
    // `document.open()` drops all listeners.
    addEventListener("message", hear);
    document.addEventListener("visibilitychange", tellAgain);
    if (host.isConnected) return;
    if (!document.body) return addEventListener("DOMContentLoaded", mount);
    const root = document.documentElement;
    ready = false;
    layOut();
    root.append(host);
    for (const parent of [document, root]) removals.observe(parent, { childList: true });
    // Only the top layer escapes a transformed root. Elsewhere the site's own dialogs shall cover the chat.
    const { transform, perspective, willChange } = getComputedStyle(root);
    if (layer.showPopover && (transform !== "none" || perspective !== "none" || willChange.includes("transform"))) {
      layer.popover = "manual";
      layer.showPopover();
    }
  }

  /** Runs the queued calls of all chats that have loaded, now and at each later `push`. */
  function serveQueue() {
    const queue = Reflect.get(window, "CentralitaQueue") ?? [];
    if (!Array.isArray(queue)) return warn("CentralitaQueue must be an array");
    queue.push = (...entries) => {
      for (const entry of entries) {
        const [key, name, value] = Array.isArray(entry) ? entry : [];
        if (!CALLS.includes(name)) warn(`CentralitaQueue takes [key, call, value], with a call of ${CALLS.join(", ")}`);
        else if (Object.keys(all).includes(key)) all[key][name](value);
        else queue[queue.length] = entry;
      }
      return queue.length;
    };
    Reflect.set(window, "CentralitaQueue", queue);
    queue.push(...queue.splice(0));
  }

  /** @param {Partial<typeof state>} changes */
  function change(changes) {
    Object.assign(state, changes);
    tell();
  }

  /** @param {boolean} wanted */
  function setButton(wanted) {
    wantsButton = wanted;
    layOut();
  }

  all[chat] = {
    side,
    open() {
      mount();
      show(true);
    },
    close: () => show(false, false),
    identify: (/** @type {unknown} */ token) => change({ identity: String(token ?? "") }),
    signOut: () => orderToForget("ended"),
    forget: () => orderToForget("any"),
    setData: (/** @type {unknown} */ value) => change({ data: objectOf("the value of setData()", value) }),
    hideButton: () => setButton(false),
    showButton: () => setButton(true),
    /** The script of a page that has replaced the previous one brings its identity and data. @param {HTMLScriptElement} next */
    runAgain(next) {
      if (!script.isConnected) {
        const former = given;
        [script, given] = [next, optionsOf(next)];
        if (former.identity || given.identity) state.identity = String(given.identity ?? "");
        if (former.data || given.data) state.data = objectOf("data-data", given.data);
      }
      mount();
      tell();
    },
  };
  Reflect.set(window, "Centralita", all);

  // Inline and important, so that no rule of the site, such as `div:empty`, wins.
  host.style.setProperty("all", "initial", "important");
  host.style.setProperty("display", "contents", "important");
  host.attachShadow({ mode: "open" }).append(layer);
  layer.append(button, frame);
  button.onclick = () => show(!state.open);
  small.onchange = layOut;
  Reflect.get(window, "navigation")?.addEventListener("navigatesuccess", tellAgain);
  frame.allow = "autoplay";
  frame.src = `${origin}/chat/${encodeURIComponent(chat)}?${new URLSearchParams({ hosted: "1", language: options.language ?? document.documentElement.lang })}`;
  mount();
  serveQueue();
  announce("ready");
})();
