// The picture of the settings of the phone in the browser.

import { press, see } from "../../harness/browser/chromium.js";

export const BROWSER_PHONE = {
  "browser-phone": {
    path: "/desk",
    size: { width: 1100, height: 720 },
    async steps(page) {
      await page.getByRole("banner").getByTitle("Ana").click();
      await press(page.getByRole("dialog"), "Your phone");
      await see(page, "Speaker");
    },
  },
};
