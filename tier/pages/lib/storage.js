// Values in the browser's storage. Where that is blocked or full, they last as long as the page.

/** @param {"localStorage" | "sessionStorage"} area */
function storage(area) {
  const unsaved = new Map();
  return {
    unsaved,
    onunsaved() {},
    /** @param {string} key @returns {Json} */
    get(key) {
      try {
        return unsaved.has(key) ? unsaved.get(key) : JSON.parse(window[area].getItem(`centralita.${key}`) ?? "null");
      } catch {
        return null;
      }
    },
    /** An empty value removes the key. @param {string} key @param {unknown} value */
    set(key, value) {
      try {
        if (value) window[area].setItem(`centralita.${key}`, JSON.stringify(value));
        else window[area].removeItem(`centralita.${key}`);
        unsaved.delete(key);
      } catch {
        unsaved.set(key, value || null);
        this.onunsaved();
      }
    },
  };
}

export const inBrowser = storage("localStorage");
export const inTab = storage("sessionStorage");
