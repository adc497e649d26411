//! The names of the values that are fixed words.

use super::{Dimension, Words};
use crate::{Key, Language};

/// A stored word with its name.
type Value = (&'static str, Words);

const WEEKDAYS: &[Value] = &[
    ("1", Words("Monday", "Lunes")),
    ("2", Words("Tuesday", "Martes")),
    ("3", Words("Wednesday", "Miércoles")),
    ("4", Words("Thursday", "Jueves")),
    ("5", Words("Friday", "Viernes")),
    ("6", Words("Saturday", "Sábado")),
    ("7", Words("Sunday", "Domingo")),
];

const CHANNELS: &[Value] = &[
    ("chat", Words("Chat", "Chat")),
    ("digital_connect", Words("App", "App")),
    ("voice", Words("Voice", "Voz")),
    ("sms", Words("SMS", "SMS")),
    ("email", Words("E-mail", "Correo")),
    ("whatsapp", Words("WhatsApp", "WhatsApp")),
    ("messenger", Words("Messenger", "Messenger")),
];

const DIRECTIONS: &[Value] = &[
    ("inbound", Words("Inbound", "Entrante")),
    ("outbound", Words("Outbound", "Saliente")),
    ("external", Words("From another service", "De otro servicio")),
];

/// Those of legs, then those that only runs and bots have.
const OUTCOMES: &[Value] = &[
    ("completed", Words("Completed", "Completada")),
    ("abandoned", Words("Abandoned", "Abandono")),
    ("closed", Words("Closed", "Cerrada")),
    ("expired", Words("Expired", "Caducada")),
    ("owner_lost", Words("Agent lost", "Agente desconectado")),
    ("moved", Words("Moved", "Trasladada")),
    ("refused", Words("Not routed", "Sin enrutar")),
    ("unknown", Words("Unknown", "Desconocido")),
    ("automatic", Words("No agent needed", "Sin necesidad de agente")),
    ("transferred", Words("Transferred", "Transferida")),
    ("overflow", Words("Overflowed", "Desbordada")),
    ("desk_lost", Words("Desk lost", "Puesto desconectado")),
    ("agent_gone", Words("Agent signed out", "El agente salió")),
    ("busy", Words("Line busy", "Línea ocupada")),
    ("no_answer", Words("No answer", "Sin respuesta")),
    ("wrong_number", Words("Wrong number", "Número erróneo")),
    ("cancelled", Words("Hung up before the answer", "Colgada antes de la respuesta")),
    ("agent_unreached", Words("The agent’s phone did not answer", "El teléfono del agente no contestó")),
    ("interrupted", Words("Interrupted", "Interrumpida")),
    ("assigned", Words("Assigned", "Asignada")),
    ("fallback", Words("Fallback queue", "Cola de reserva")),
    ("left", Words("The customer left", "El cliente se fue")),
    ("solved", Words("Solved", "Resuelta")),
    ("handed_over", Words("Handed over", "Traspasada")),
    ("failed", Words("Failed", "Fallida")),
];

const PRESENCES: &[Value] = &[
    ("available", Words("Available", "Disponible")),
    ("draining", Words("Finishing up", "Terminando")),
    ("unavailable:", Words("Not available", "No disponible")),
    ("unavailable:break", Words("Break", "Pausa")),
    ("unavailable:lunch", Words("Lunch", "Comida")),
    ("unavailable:meeting", Words("Meeting", "Reunión")),
    ("unavailable:away", Words("Away", "Ausente")),
    ("unavailable:idle", Words("Inactive", "Sin actividad")),
    ("unavailable:missed", Words("Missed offers", "Ofertas perdidas")),
    ("unavailable:wrap_up", Words("Wrap-up", "Cierre")),
    ("unavailable:new", Words("Not yet available", "Aún no disponible")),
    ("unavailable:signed out", Words("After signing out", "Tras salir")),
    ("unavailable:logged out", Words("After being signed out", "Tras ser desconectado")),
];

/// The desk's, in a domain without reasons of its own.
const DECLINE_REASONS: &[Value] = &[
    ("busy", Words("Too busy", "Demasiado trabajo")),
    ("wrong-skill", Words("Not my subject", "No es mi especialidad")),
    ("leaving", Words("About to leave", "Estoy por salir")),
];

const AUTHORS: &[Value] = &[
    ("customer", Words("Customer", "Cliente")),
    ("agent", Words("Agent", "Agente")),
    ("bot", Words("Bot", "Bot")),
    ("system", Words("System", "Sistema")),
];

const SCORES: &[Value] = &[
    ("1", Words("1", "1")),
    ("2", Words("2", "2")),
    ("3", Words("3", "3")),
    ("4", Words("4", "4")),
    ("5", Words("5", "5")),
];

/// Those with which a message to a provider can fail.
const CAUSES: &[Value] = &[
    ("no_recipient", Words("A recipient cannot be reached", "No se puede llegar a un destinatario")),
    (
        "opted_out",
        Words("The customer has asked for no more messages", "El cliente ha pedido no recibir más mensajes"),
    ),
    ("window_closed", Words("The time to answer was over", "El plazo para responder había terminado")),
    ("rejected", Words("The provider refuses this message", "El proveedor rechaza este mensaje")),
    ("filtered", Words("The carrier has filtered the message", "El operador ha filtrado el mensaje")),
    ("blocked_country", Words("Nothing is sent to this country", "No se envía nada a este país")),
    ("no_mms", Words("A number’s country has no MMS", "El país de un número no tiene MMS")),
    (
        "unregistered",
        Words(
            "Our number is not verified or registered for the US",
            "Nuestro número no está verificado o registrado para EE. UU.",
        ),
    ),
    ("restricted", Words("The provider has restricted the account", "El proveedor ha restringido la cuenta")),
    (
        "too_large",
        Words(
            "The mail is above the server’s size limit",
            "El correo supera el tamaño que admite el servidor",
        ),
    ),
    ("credentials", Words("The provider refuses the credentials", "El proveedor rechaza las credenciales")),
    (
        "encryption",
        Words("No encrypted connection can be made", "No se puede establecer una conexión cifrada"),
    ),
    ("provider_down", Words("The provider is not available", "El proveedor no está disponible")),
    ("provider_busy", Words("The provider asks for fewer requests", "El proveedor pide menos peticiones")),
    ("no_answer", Words("The provider did not answer", "El proveedor no respondió")),
    ("private_address", Words("The address is private", "La dirección es privada")),
    ("bad_address", Words("The address cannot be used", "La dirección no se puede usar")),
    ("store", Words("The message store failed", "Falló el almacén de mensajes")),
];

impl Dimension {
    fn fixed_values(self) -> &'static [Value] {
        match self {
            Self::Weekday => WEEKDAYS,
            Self::Channel => CHANNELS,
            Self::Direction => DIRECTIONS,
            Self::Outcome => OUTCOMES,
            Self::Presence => PRESENCES,
            Self::DeclineReason => DECLINE_REASONS,
            Self::Author => AUTHORS,
            Self::Score => SCORES,
            Self::Cause => CAUSES,
            _ => &[],
        }
    }

    /// Its keys, as far as they are fixed words.
    #[must_use]
    pub fn values(self, language: Language) -> Vec<Key> {
        let key =
            |(id, words): &Value| Key { id: (*id).to_owned(), name: words.in_language(language).to_owned() };
        self.fixed_values().iter().map(key).collect()
    }

    /// The name of a value. Any that is no fixed word, and not empty, is its own name.
    #[must_use]
    pub fn name_of(self, id: &str, language: Language) -> &str {
        match self.fixed_values().iter().find(|(word, _)| *word == id) {
            Some((_, words)) => words.in_language(language),
            None if id.is_empty() => self.name_of_none().in_language(language),
            None if self == Self::Presence => id.strip_prefix("unavailable:").unwrap_or(id),
            None => id,
        }
    }

    fn name_of_none(self) -> Words {
        match self {
            Self::Queue => Words("No queue", "Sin cola"),
            Self::Agent => Words("No agent", "Sin agente"),
            Self::Outcome => Words("Still open", "Aún abierta"),
            Self::Disposition => Words("No disposition", "Sin tipificación"),
            Self::Tag => Words("No tag", "Sin etiqueta"),
            Self::DeclineReason => Words("No reason", "Sin motivo"),
            Self::Cause => Words("No failure", "Sin fallo"),
            _ => Words("Not known", "Sin dato"),
        }
    }
}
