//! The columns of the list of legs.

use super::column::{Cell, Column, Kind, columns};
use super::customers::Customer;
use super::legs::LegRow;
use crate::Time;

pub(super) const COLUMNS: &[Column<LegRow>] = columns! { row: LegRow;
    "queued_at", Time brief, "Queued", "En cola desde",
        "The leg's beginning.", "El inicio del tramo.",
        Cell::Time(row.own.leg.waiting_at);
    "customer_name", Text personal brief, "Customer", "Cliente",
        "The name, or the number of a visitor. Empty after erasure.",
        "El nombre, o el número de un visitante. Vacío tras el borrado.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.name));
    "channel", Word brief, "Channel", "Canal",
        "The channel.", "El canal.",
        Cell::word(&row.own.leg.channel);
    "queue", Text brief, "Queue", "Cola",
        "The queue that offered it, or else its first.", "La cola que lo ofreció o, si no, la primera.",
        Cell::text(row.names.of(&row.own.details.queue));
    "agent", Text brief, "Agent", "Agente",
        "The agent who accepted it.", "El agente que lo aceptó.",
        Cell::text(row.names.of(&row.own.details.agent));
    "wait_ms", Ms brief, "Wait", "Espera",
        "From queueing until it was accepted or ended.",
        "Desde la entrada en cola hasta que se aceptó o terminó.",
        Cell::ms(row.own.leg.wait_ms(Time::Calendar));
    "handling_ms", Ms brief, "Handling", "Gestión",
        "From accepting to the end, wrap-up included.", "Desde la aceptación hasta el fin, incluido el cierre.",
        Cell::ms(row.own.leg.handling_ms());
    "outcome", Word brief, "Outcome", "Desenlace",
        "The reason for its end. Empty while it is open.", "El motivo de su fin. Vacío mientras sigue abierto.",
        Cell::word(&row.own.leg.outcome);
    "conversation", Link, "Conversation", "Conversación",
        "The link to the conversation, while that is stored.",
        "El enlace a la conversación, mientras esté guardada.",
        row.customer.as_ref().map_or(Cell::Empty, Customer::link);
    "conversation_id", Text, "Conversation id", "Id de la conversación",
        "The same in all legs of a conversation.", "Igual en todos los tramos de una conversación.",
        Cell::text(&row.own.details.conversation);
    "leg_id", Text, "Leg id", "Id del tramo",
        "The conversation's id, a colon and the leg's number.",
        "El id de la conversación, dos puntos y el número del tramo.",
        Cell::leg_id(&row.own.details.conversation, row.own.leg.part);
    "direction", Word, "Direction", "Sentido",
        "The side that began the conversation.", "La parte que inició la conversación.",
        Cell::word(&row.own.leg.origin);
    "touchpoint", Text, "Touchpoint", "Punto de contacto",
        "The touchpoint.", "El punto de contacto.",
        Cell::text(row.names.of(&row.own.details.touchpoint));
    "priority", Count, "Priority", "Prioridad",
        "The priority at its beginning.", "La prioridad al inicio.",
        Cell::count(row.own.leg.priority);
    "offered_at", Time, "First offered", "Primera oferta",
        "Its first offer.", "Su primera oferta.",
        Cell::time(row.own.details.offered_at);
    "assigned_at", Time, "Accepted", "Aceptado",
        "The moment at which an agent had it.", "El momento en que lo tuvo un agente.",
        Cell::time(row.own.leg.answered_at);
    "ended_at", Time, "Ended", "Fin",
        "Its end, after wrap-up.", "Su fin, tras el cierre.",
        Cell::time(row.own.leg.ended_at);
    "duration_ms", Ms, "Duration", "Duración",
        "From queueing to the end.", "Desde la entrada en cola hasta el fin.",
        Cell::ms(row.own.leg.duration_ms());
    "first_reply_ms", Ms, "First reply", "Primera respuesta",
        "From queueing to an agent's first message.",
        "Desde la entrada en cola hasta el primer mensaje de un agente.",
        Cell::ms(row.own.leg.first_reply_ms(Time::Calendar));
    "first_reply_accepted_ms", Ms, "First reply after accepting", "Primera respuesta tras aceptar",
        "From accepting to the agent's first message.", "Desde la aceptación hasta el primer mensaje del agente.",
        Cell::ms(row.own.leg.reply_after_accepting_ms());
    "shared_handling_ms", Ms, "Shared handling", "Gestión compartida",
        "Handling, with each second divided by the conversations that the agent had then.",
        "La gestión, con cada segundo dividido entre las conversaciones que tenía el agente entonces.",
        Cell::ms(row.own.leg.shared_handling_ms());
    "wrap_up_ms", Ms, "Wrap-up", "Cierre",
        "From the end of the contact to the end of the leg.", "Desde el fin del contacto hasta el fin del tramo.",
        Cell::ms(row.own.leg.wrap_up_ms());
    "talk_ms", Ms, "Talk", "Habla",
        "Of a call: the time for which agent and customer heard each other.",
        "De una llamada: el tiempo en que agente y cliente se oyeron.",
        Cell::ms(row.own.leg.talk_ms());
    "hold_ms", Ms, "Hold", "Retención",
        "Of a call: the time for which the customer was on hold.",
        "De una llamada: el tiempo en que el cliente estuvo retenido.",
        Cell::ms(row.own.leg.hold_ms());
    "business_wait_ms", Ms, "Wait in business time", "Espera en horario",
        "The wait within the queue's opening hours.", "La espera dentro del horario de la cola.",
        Cell::ms(row.own.leg.wait_ms(Time::Business));
    "business_first_reply_ms", Ms, "First reply in business time", "Primera respuesta en horario",
        "The first reply within the queue's opening hours.",
        "La primera respuesta dentro del horario de la cola.",
        Cell::ms(row.own.leg.first_reply_ms(Time::Business));
    "target_ms", Ms, "Target", "Objetivo",
        "The service target that its queue had then.", "El objetivo de servicio que tenía su cola entonces.",
        Cell::ms(row.own.leg.target_ms);
    "is_in_time", Flag, "In time", "A tiempo",
        "Whether it was answered in time. Empty if the service level does not count it.",
        "Si se atendió a tiempo. Vacío si no cuenta en el nivel de servicio.",
        Cell::flag(row.own.leg.is_in_time(Time::Calendar));
    "is_direct", Flag, "Direct assignment", "Asignación directa",
        "Whether an agent got it without a queue.", "Si un agente lo recibió sin cola.",
        Cell::flag(row.own.leg.answered_at.map(|_| row.own.details.queue.is_empty()));
    "is_transferred", Flag, "Transferred", "Transferido",
        "Whether it ended in a transfer.", "Si terminó en una transferencia.",
        Cell::flag(row.own.leg.ended_at.map(|_| row.own.leg.is_transferred()));
    "disposition", Text, "Disposition", "Tipificación",
        "The disposition.", "La tipificación.",
        Cell::text(&row.own.details.disposition);
    "tags", Text, "Tags", "Etiquetas",
        "The conversation's tags.", "Las etiquetas de la conversación.",
        Cell::text(&row.own.related.tags);
    "notes", Text personal, "Notes", "Notas",
        "The notes written during the leg, up to 2,000 characters.",
        "Las notas escritas durante el tramo, hasta 2000 caracteres.",
        Cell::text(&row.notes);
    "rating", Count, "Rating", "Valoración",
        "The conversation's score, from 1 to 5.", "La puntuación de la conversación, de 1 a 5.",
        Cell::count(row.own.related.score);
    "customer_messages", Count, "Customer messages", "Mensajes del cliente",
        "Counted when the leg ends.", "Se cuentan al terminar el tramo.",
        Cell::count(row.own.details.customer_messages);
    "agent_messages", Count, "Agent messages", "Mensajes del agente",
        "Counted when the leg ends.", "Se cuentan al terminar el tramo.",
        Cell::count(row.own.leg.agent_messages);
    "earlier_messages", Count, "Messages before the queue", "Mensajes antes de la cola",
        "Those in a flow or with an outside bot. The link shows them.",
        "Los de un flujo o con un bot externo. El enlace los muestra.",
        Cell::count(row.is_leg().then_some(row.own.related.earlier_messages));
    "flow", Text, "Flow", "Flujo",
        "The flow in which the conversation began.", "El flujo en que empezó la conversación.",
        Cell::text(row.names.of(&row.own.related.flow));
    "bot", Text, "Virtual agent", "Agente virtual",
        "The conversation's last bot.", "El último bot de la conversación.",
        Cell::text(row.names.of(&row.own.related.bot));
    "conversation_started_at", Time, "Conversation started", "Inicio de la conversación",
        "The conversation's start, before any flow.", "El inicio de la conversación, antes de cualquier flujo.",
        Cell::time(row.conversation_started_at());
    "conversation_ended_at", Time, "Conversation ended", "Fin de la conversación",
        "The conversation's end.", "El fin de la conversación.",
        Cell::time(row.conversation_ended_at());
    "conversation_duration_ms", Ms, "Conversation duration", "Duración de la conversación",
        "From its start to its end.", "Desde su inicio hasta su fin.",
        Cell::ms(row.conversation_duration_ms());
    "conversation_handling_ms", Ms, "Conversation handling", "Gestión de la conversación",
        "The handling of all its legs that have ended.", "La gestión de todos sus tramos terminados.",
        Cell::ms(row.conversation_handling_ms());
    "conversation_queues", Text, "Queues", "Colas",
        "The queues of all its legs.", "Las colas de todos sus tramos.",
        Cell::text(&row.queues_of(|_| true));
    "handling_queues", Text, "Handling queues", "Colas que la atendieron",
        "The queues of its answered legs.", "Las colas de sus tramos atendidos.",
        Cell::text(&row.queues_of(|leg| leg.answered_at.is_some()));
    "customer_id", Text personal, "Customer id", "Id del cliente",
        "The contact's id.", "El id del contacto.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.id));
    "customer_address", Text personal, "Customer address", "Dirección del cliente",
        "The contact's address that suits the channel, or else another.",
        "La dirección del contacto que corresponde al canal o, si no, otra.",
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.address));
    "queue_id", Text, "Queue id", "Id de la cola",
        "The queue's id.", "El id de la cola.",
        Cell::text(&row.own.details.queue);
    "agent_id", Text, "Agent id", "Id del agente",
        "The agent's id.", "El id del agente.",
        Cell::text(&row.own.details.agent);
    "touchpoint_id", Text, "Touchpoint id", "Id del punto de contacto",
        "The touchpoint's id.", "El id del punto de contacto.",
        Cell::text(&row.own.details.touchpoint);
    "has_gap", Flag, "With a gap", "Con laguna",
        "Whether events were lost while it was open.", "Si se perdieron eventos mientras estaba abierto.",
        Cell::Flag(row.own.leg.has_gap);
};
