//! The parts of a workspace's configuration that other resources refer to. Every member of staff can see them.

use crate::call::Call;
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::outputs;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::customers::custom_fields;
use messages::organisation::statuses;
use messages::touchpoints::touchpoint_configs;
use std::collections::HashMap;
use web_base::Result;

outputs! {
    pub(crate) struct Queue {
        id: String,
        name: String,
        paused: bool,
        /// The outcomes that an agent can choose for a conversation.
        dispositions: Vec<String>,
    }

    /// A place at which customers reach the company: a chat widget, a mailbox, a number or an app.
    pub(crate) struct Touchpoint {
        id: String,
        name: String,
        /// `null` if another service carries its conversations.
        channel: Option<&'static str>,
        queue_ids: Vec<String>,
    }

    /// A reason for which an agent is unavailable, such as Lunch.
    pub(crate) struct Status {
        /// It stays the same if the status is renamed.
        id: String,
        name: String,
        expected_minutes: Option<u16>,
        paid: bool,
        productive: bool,
    }

    /// The definition of a custom field.
    pub(crate) struct CustomField {
        /// `case`, `contact` or `company`.
        resource: &'static str,
        /// Its key in that resource's `fields`. It never changes.
        name: String,
        label: String,
        /// `text`, `number`, `date`, `choice` or `yes_no`. More may come.
        kind: &'static str,
        /// The values that it can have, if it has a list.
        choices: Vec<String>,
    }

    /// A tag that conversations can have.
    pub(crate) struct Tag {
        name: String,
    }
}

async fn resources(call: &Call, kind: Kind) -> Result<Vec<Resource>> {
    let mut resources = cluster_config::list(call.store(), &call.caller.domain.id, kind).await?;
    resources.retain(|resource| !resource.deleted);
    Ok(resources)
}

pub(crate) async fn queues(call: &Call, query: Unfiltered) -> Result<Page<Queue>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let queues = resources(call, Kind::Queue).await?.into_iter().map(|queue| Queue {
        id: queue.id,
        name: queue.name,
        paused: queue.paused,
        dispositions: queue.dispositions.0,
    });
    Ok(paging.page_of_all(queues, |queue| queue.id.clone()))
}

pub(crate) async fn touchpoints(call: &Call, query: Unfiltered) -> Result<Page<Touchpoint>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let configs = touchpoint_configs::list(call.store(), &call.caller.domain.id).await?;
    let channels: HashMap<String, &'static str> =
        configs.iter().map(|config| (config.touchpoint.clone(), config.channel.word())).collect();
    let touchpoints = resources(call, Kind::Touchpoint).await?.into_iter().map(|touchpoint| Touchpoint {
        channel: channels.get(&touchpoint.id).copied(),
        id: touchpoint.id,
        name: touchpoint.name,
        queue_ids: touchpoint.queues.0,
    });
    Ok(paging.page_of_all(touchpoints, |touchpoint| touchpoint.id.clone()))
}

pub(crate) async fn statuses(call: &Call, query: Unfiltered) -> Result<Page<Status>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let statuses =
        statuses::list(call.store(), &call.caller.domain.id).await?.into_iter().map(|status| Status {
            id: status.reason,
            name: status.name,
            expected_minutes: Some(status.expected_minutes).filter(|minutes| *minutes > 0),
            paid: status.is_paid,
            productive: status.is_productive,
        });
    Ok(paging.page_of_all(statuses, |status| status.id.clone()))
}

pub(crate) async fn fields(call: &Call, query: Unfiltered) -> Result<Page<CustomField>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let stored = custom_fields::list(call.store(), &call.caller.user.account).await?;
    let fields = stored.into_iter().map(|field| CustomField {
        choices: field.listed_values(),
        resource: field.entity.word(),
        kind: field.kind.word(),
        name: field.name,
        label: field.label,
    });
    Ok(paging.page_of_all(fields, |field| format!("{} {}", field.resource, field.name)))
}

pub(crate) async fn tags(call: &Call, query: Unfiltered) -> Result<Page<Tag>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let tags = call.caller.domain.settings.tags.iter().map(|name| Tag { name: name.clone() });
    Ok(paging.page_of_all(tags, |tag| tag.name.clone()))
}
