// The field for choosing a flow in a touchpoint's form.

import { patientCall } from "../admin/calls/requests.js";
import { connectorsOf, touchpointConfigOf } from "../admin/touchpoints/provider-settings.js";
import { h } from "../lib/dom.js";
import { call, url } from "../shell/session.js";
import { field, t } from "./texts.js";

/** @param {Api.Connector[]} connectors */
export async function flowChoice(connectors) {
  const published = (await call("flows")).filter((flow) => flow.published);
  /** @type {Choice[]} */
  const choices = published.map(({ id, name }) => [id, name]);

  /** A provider's or a phone's configuration cannot be made without its settings. @param {string} channel as the cluster's API names it */
  function plainConnector(channel) {
    const [first] = connectorsOf(connectors, { settings: { channel } });
    return ["provider", "calls"].includes(first?.transport) ? undefined : first;
  }

  return {
    /** @param {Json} row a touchpoint of the list */
    tag(row) {
      const flow = published.find(({ id }) => id === row.config?.settings.flow);
      return flow && h("small", "clip", `${t("flow")}: `, h("a", { href: url(`/flows/${flow.id}`) }, flow.name));
    },

    /** @param {Json} row nothing for a new touchpoint */
    field: (row) =>
      field("flow", {
        type: "select",
        choices: [["", t("no_flow")], ...choices],
        hint: t("touchpoint_hint"),
        when: ({ channel }) => choices.length > 0 && Boolean(row?.config ?? plainConnector(channel)),
      }),

    /** @param {string} touchpoint @param {{channel: string, flow: string}} values */
    async save(touchpoint, { channel, flow }) {
      const config = await touchpointConfigOf({ id: touchpoint });
      if (flow === (config?.settings.flow ?? "")) return;
      if (config) {
        const { connector, settings } = config;
        await patientCall("entrances/save", {
          touchpoint,
          channel: config.channel,
          connector,
          settings: { ...settings, flow },
        });
        return;
      }
      const connector = plainConnector(channel);
      if (connector) await call("entrances/save", { touchpoint, channel: connector.channel, settings: { flow } });
    },
  };
}
