// The pages that add and change a connection.

import { gallery, listAddress, NEW, showHeading, showMissing } from "../../components/item-page.js";
import { leaveForm } from "../../components/leave-guard.js";
import { showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { t, word } from "../../lib/text.js";
import { call, url } from "../../shell/session.js";
import { serviceName } from "./error-texts.js";
import { connectionForm, SIGNS } from "./form.js";

/** @param {import("./form.js").Service} service @returns {import("../../components/item-page.js").GalleryCard} */
const serviceCard = ({ service }) => ({
  href: url(`/admin/connections/${NEW}/${service}`),
  sign: h("span", "kind-sign", icon(SIGNS[service])),
  title: serviceName(service),
  text: word("service_use", service),
});

/** @param {HTMLElement} element @param {string} id @param {string} [chosen] the service of a new connection */
export async function connectionPage(element, id, chosen) {
  const { services, connections } = await call("connections");
  const back = listAddress("connections");
  const connection = connections.find((one) => one.id === id);
  if (!connection && id !== NEW) return showMissing(element, "connections");
  const service = services.find((one) => one.service === (connection?.service ?? chosen));
  if (!service) {
    showHeading(element, t("connection_new"), back);
    return element.append(gallery(services.map(serviceCard)));
  }

  const { title, question, test, finish } = connectionForm(service, connections, connection);
  async function onSaved() {
    if (!(await test())) return;
    if (element.isConnected) leaveForm(back);
    await finish();
  }
  showHeading(element, title, back);
  showForm(element, question, { onSaved, cancelAddress: back });
}
