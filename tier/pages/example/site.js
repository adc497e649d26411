// The example company's site, with the widget's one line.

import { h, pageData } from "../lib/dom.js";
import { t } from "../lib/text.js";

const data = JSON.stringify({ basket: "Gravel 2" });
const onload = () => Reflect.get(window, "Centralita")[pageData.chat].open();

document.title = "Example Cycles";
document.body.append(
  h(
    "main",
    "shop",
    h("strong", {}, "Example Cycles"),
    h("h1", {}, t("shop_title")),
    h("p", {}, t("shop_text")),
    h("div", "bicycle"),
  ),
  h("script", { src: "/widget.js", "data-chat": pageData.chat, "data-data": data, onload }),
);
