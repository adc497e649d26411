//! The list of messages, without their text.

use super::column::{Cell, Column, Kind, columns};
use super::customers::Customer;
use super::scan::ScannedFact;
use super::{ListRow, list_row};
use crate::Dimension;
use crate::facts::Message;
use crate::names::Names;
use messages::Result;
use messages::sql::FromRow;
use std::collections::HashMap;
use std::sync::Arc;

pub(super) struct MessageRow {
    found: ScannedFact,
    message: Message,
    customer: Option<Customer>,
    names: Arc<Names>,
}

pub(super) fn rows(
    facts: Vec<ScannedFact>,
    customers: &HashMap<String, Customer>,
    names: &Arc<Names>,
) -> Result<Vec<ListRow>> {
    let row = |mut found: ScannedFact| {
        let message = Message::from_row(&mut std::mem::take(&mut found.columns).into_iter())?;
        let customer = customers.get(&found.place.conversation).cloned();
        let row = MessageRow { found, message, customer, names: Arc::clone(names) };
        Ok(list_row(&row, COLUMNS, &row.found.place.conversation, row.customer.as_ref()))
    };
    facts.into_iter().map(row).collect()
}

pub(super) const COLUMNS: &[Column<MessageRow>] = columns! { "traffic_column", row: MessageRow;
    "sent_at", Time brief, Cell::Time(row.found.place.at);
    "customer_name", Text personal brief,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.name));
    "channel", Word brief, Cell::word(row.found.key(Dimension::Channel));
    "direction", Word brief, Cell::word(row.found.key(Dimension::Direction));
    "author", Word brief, Cell::word(row.found.key(Dimension::Author));
    "queue", Text brief, Cell::text(row.names.of(row.found.key(Dimension::Queue)));
    "agent", Text brief, Cell::text(row.names.of(row.found.key(Dimension::Agent)));
    "reply_ms", Ms brief, Cell::ms(row.message.reply_ms);
    "cause", Word brief, Cell::word(row.found.key(Dimension::Cause));
    "conversation", Link, row.customer.as_ref().map_or(Cell::Empty, Customer::link);
    "conversation_id", Text, Cell::text(&row.found.place.conversation);
    "leg_id", Text, Cell::leg_id(&row.found.place.conversation, row.found.part);
    "message_id", Text, Cell::Text(format!("{}/{}", row.found.place.conversation, row.found.place.rank));
    "touchpoint", Text, Cell::text(row.names.of(row.found.key(Dimension::Touchpoint)));
    "is_earlier", Flag, Cell::Flag(row.message.is_earlier);
    "has_file", Flag, Cell::Flag(row.message.has_file);
    "customer_id", Text personal,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.id));
    "customer_address", Text personal,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.address));
    "queue_id", Text, Cell::text(row.found.key(Dimension::Queue));
    "agent_id", Text, Cell::text(row.found.key(Dimension::Agent));
    "touchpoint_id", Text, Cell::text(row.found.key(Dimension::Touchpoint));
};
