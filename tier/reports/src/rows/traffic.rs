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

pub(super) const COLUMNS: &[Column<MessageRow>] = columns! { row: MessageRow;
    "sent_at", Time brief, "Sent", "Enviado",
        "The moment at which it was stored.", "El momento en que se guardó.",
        Cell::Time(row.found.place.at);
    "customer_name", Text personal brief, "Customer", "Cliente",
        "The name, or the number of a visitor. Empty after erasure.",
        "El nombre, o el número de un visitante. Vacío tras el borrado.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.name));
    "channel", Word brief, "Channel", "Canal",
        "The channel.", "El canal.",
        Cell::word(row.found.key(Dimension::Channel));
    "direction", Word brief, "Direction", "Sentido",
        "Inbound from the customer, else outbound.", "Entrante si es del cliente; si no, saliente.",
        Cell::word(row.found.key(Dimension::Direction));
    "author", Word brief, "Author", "Autor",
        "The side that wrote it.", "La parte que lo escribió.",
        Cell::word(row.found.key(Dimension::Author));
    "queue", Text brief, "Queue", "Cola",
        "The queue of its leg.", "La cola de su tramo.",
        Cell::text(row.names.of(row.found.key(Dimension::Queue)));
    "agent", Text brief, "Agent", "Agente",
        "The agent of its leg.", "El agente de su tramo.",
        Cell::text(row.names.of(row.found.key(Dimension::Agent)));
    "reply_ms", Ms brief, "Reply time", "Tiempo de respuesta",
        "Of an agent's message: the age of the customer's oldest unanswered one.",
        "De un mensaje de agente: la antigüedad del más antiguo del cliente sin responder.",
        Cell::ms(row.message.reply_ms);
    "cause", Word brief, "Failure", "Fallo",
        "The cause of a failed delivery.", "La causa de un envío fallido.",
        Cell::word(row.found.key(Dimension::Cause));
    "conversation", Link, "Conversation", "Conversación",
        "The link to the conversation, while that is stored.",
        "El enlace a la conversación, mientras esté guardada.",
        row.customer.as_ref().map_or(Cell::Empty, Customer::link);
    "conversation_id", Text, "Conversation id", "Id de la conversación",
        "The same in all legs of a conversation.", "Igual en todos los tramos de una conversación.",
        Cell::text(&row.found.place.conversation);
    "leg_id", Text, "Leg id", "Id del tramo",
        "The conversation's id, a colon and the leg's number.",
        "El id de la conversación, dos puntos y el número del tramo.",
        Cell::leg_id(&row.found.place.conversation, row.found.part);
    "message_id", Text, "Message id", "Id del mensaje",
        "The conversation's id, a slash and the message's number.",
        "El id de la conversación, una barra y el número del mensaje.",
        Cell::Text(format!("{}/{}", row.found.place.conversation, row.found.place.rank));
    "touchpoint", Text, "Touchpoint", "Punto de contacto",
        "The touchpoint.", "El punto de contacto.",
        Cell::text(row.names.of(row.found.key(Dimension::Touchpoint)));
    "is_earlier", Flag, "Before the queue", "Antes de la cola",
        "Whether it was written in a flow or with an outside bot.",
        "Si se escribió en un flujo o con un bot externo.",
        Cell::Flag(row.message.is_earlier);
    "has_file", Flag, "With files", "Con archivos",
        "Whether it has files.", "Si tiene archivos.",
        Cell::Flag(row.message.has_file);
    "customer_id", Text personal, "Customer id", "Id del cliente",
        "The contact's id.", "El id del contacto.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.id));
    "customer_address", Text personal, "Customer address", "Dirección del cliente",
        "The contact's address that suits the channel, or else another.",
        "La dirección del contacto que corresponde al canal o, si no, otra.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.address));
    "queue_id", Text, "Queue id", "Id de la cola",
        "The queue's id.", "El id de la cola.",
        Cell::text(row.found.key(Dimension::Queue));
    "agent_id", Text, "Agent id", "Id del agente",
        "The agent's id.", "El id del agente.",
        Cell::text(row.found.key(Dimension::Agent));
    "touchpoint_id", Text, "Touchpoint id", "Id del punto de contacto",
        "The touchpoint's id.", "El id del punto de contacto.",
        Cell::text(row.found.key(Dimension::Touchpoint));
};
